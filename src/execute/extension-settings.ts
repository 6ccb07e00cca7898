import { isInternalError, type Outcome, type Reply } from '../core/outcome.js'
import { type Statement, statement } from '../core/statement.js'
import { IDLE_SETTINGS } from '../sql/setting.js'
import { statementKind } from '../sql/statement-kind.js'

/**
 * Sends a statement that changes an extension's setting, such as `duckdb.force_execution`. DuckDB
 * has none, so as the reference it gets a statement of the same kind without effect. No server has
 * to accept one, so a rejection counts as a skipped statement.
 */
export async function sendExtensionSetting(
  one: Statement,
  send: (one: Statement) => Promise<Reply>,
  isIgnored = false,
): Promise<Reply> {
  if (isIgnored) return send(statementKind(one.sql) === 'SET' ? SET_NOTHING : RESET_NOTHING)
  const reply = await send(one)
  return { ...reply, outcomes: reply.outcomes.map(toSkipped) }
}

const SET_NOTHING = statement(IDLE_SETTINGS.SET)
const RESET_NOTHING = statement(IDLE_SETTINGS.RESET)

function toSkipped(outcome: Outcome): Outcome {
  if (outcome.kind !== 'error' || outcome.errorClass === 'not-sent' || isInternalError(outcome))
    return outcome
  const message = `the server rejects the setting: ${outcome.message.split('\n', 1)[0]}`
  return { kind: 'error', errorClass: 'not-sent', message }
}
