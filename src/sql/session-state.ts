import { statementKind } from './statement-kind.js'

/**
 * Statement kinds that normally leave no session state. `SESSION_STATE_WORD` finds the exceptions,
 * such as CREATE TEMP TABLE.
 */
const WITHOUT_STATE =
  /^(?:SELECT|SHOW|DESCRIBE|SUMMARIZE|INSERT|UPDATE|DELETE|COMMIT|ROLLBACK|(?:CREATE|DROP|ALTER) (?:TABLE|VIEW|SCHEMA|INDEX|SEQUENCE|TYPE|MACRO))$/
const SESSION_STATE_WORD = /\b(?:temp|temporary|setseed|set_config)\b/i

export function leavesSessionState(sql: string): boolean {
  return !WITHOUT_STATE.test(statementKind(sql)) || SESSION_STATE_WORD.test(sql)
}
