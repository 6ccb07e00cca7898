import type { Step } from '../../core/plan.js'
import type { Parameter } from '../../core/statement.js'
import { tokenize } from '../../sql/lexer.js'
import { escapePlaceholders, findPlaceholders } from '../../sql/placeholders.js'
import { mapStepTexts } from '../file-secrets.js'
import type { ScriptFile } from './psql/script-source.js'
import type { TraceRecord } from './trace/trace-record.js'

// In a user's input, text that looks like a placeholder is data. It is escaped before goldeneye adds placeholders of its own.

/** Returns the function that escapes a script's steps, chunk by chunk. */
export function createScriptEscaper({
  path,
  isMigration,
}: Pick<ScriptFile, 'path' | 'isMigration'>): (steps: readonly Step[]) => readonly Step[] {
  const escapeText = isMigration ? escapeExceptSchema : escapePlaceholders
  let isCaseFile = path.endsWith('.case.sql')
  return (steps) => {
    isCaseFile ||= !isMigration && steps.some(hasUnquotedPlaceholder)
    return isCaseFile ? steps : steps.map((step) => mapStepTexts(step, escapeText, escapeText))
  }
}

/** Flyway replaces its placeholders in strings too. */
function escapeExceptSchema(text: string): string {
  return text.split('${schema}').map(escapePlaceholders).join('${schema}')
}

/** Such a statement is not SQL, so its file was written for goldeneye. */
function hasUnquotedPlaceholder(step: Step): boolean {
  if (step.kind !== 'statement' || !step.statement.sql.includes('${')) return false
  return tokenize(step.statement.sql).some(
    ({ kind, text }) => kind === 'placeholder' && findPlaceholders(text).length > 0,
  )
}

export function escapeRecord(record: TraceRecord): TraceRecord {
  const { sql, logged, sent, bound } = record
  return {
    ...record,
    sql: escapePlaceholders(sql),
    ...(logged !== undefined && { logged: escapePlaceholders(logged) }),
    ...(sent?.params && { sent: { ...sent, params: sent.params.map(escapeParameter) } }),
    ...(bound && {
      bound: {
        ...bound,
        sql: escapePlaceholders(bound.sql),
        params: bound.params.map(escapeParameter),
      },
    }),
  }
}

function escapeParameter(one: Parameter): Parameter {
  return one.text === null ? one : { ...one, text: escapePlaceholders(one.text) }
}
