import { copyString } from '../../../core/files/copy-string.js'
import { quoteString } from '../../../sql/identifiers.js'
import { splitStatements } from '../../../sql/split.js'
import type { SkipCount } from '../skips.js'
import { readCsv } from './csv.js'
import type { LogEntry } from './entries.js'
import { readMessage } from './message.js'

const AUDIT = /^ *AUDIT: +(?=(?:SESSION|OBJECT),)/
const NOT_LOGGED = /^<(?:none|not logged|previously logged|long param suppressed)>$/
const SESSIONS_MAX = 2_000

interface SessionState {
  /** The last text that `log_statement` wrote. Its audit entries follow it. */
  logged?: string
  /** The last audited text. An entry of `log_min_duration_statement` may follow it. */
  audited?: string
  statementId?: string
  /** Older versions repeat a whole batch for each of its statements. */
  repeatsLeft: number
}

/** Rewrites pgAudit entries as the entries that `log_statement` would have written, once for each statement. */
export class AuditEntries {
  private readonly sessions = new Map<string, SessionState>()

  constructor(private readonly skips: SkipCount) {}

  /** Returns other entries unchanged, and undefined for an entry that is skipped. */
  convert(entry: LogEntry): LogEntry | undefined {
    const state = this.findSession(entry.session)
    if (AUDIT.test(entry.message)) return this.convertAudit(entry, state)
    const message = readMessage(entry.message)
    if (message?.what === undefined) return entry
    const isFinished = message.durationMs !== undefined
    const isRepeat = isFinished && containsStatement(message.sql, state.audited)
    state.audited = undefined
    state.logged = isFinished ? undefined : copyString(message.sql)
    return isRepeat ? this.skipRepeat(entry) : entry
  }

  private convertAudit(entry: LogEntry, state: SessionState): LogEntry | undefined {
    const [, id, , , command, , , text, parameters = '<none>'] = readFields(
      entry.message.replace(AUDIT, ''),
    )
    // There is an entry for each table, and for each statement that a function or trigger runs.
    if (id !== undefined && id === state.statementId) return this.skipRepeat(entry)
    state.statementId = id
    if (text === undefined || NOT_LOGGED.test(text)) {
      this.skips.add('is a pgAudit entry without a readable statement', '', entry)
      return undefined
    }
    // EXECUTE is audited with the text of its PREPARE.
    const sql = command === 'PREPARE' ? text : text.replace(/^\s*PREPARE\s.*?\bAS\s+/is, '')
    const isExecuteLogged = sql !== text && /^\s*EXECUTE\b/i.test(state.logged ?? '')
    if (isExecuteLogged || containsStatement(state.logged, sql)) return this.skipRepeat(entry)
    if (sql === state.audited && state.repeatsLeft-- > 0) return this.skipRepeat(entry)
    const hasParameters = /\$\d/.test(sql) && parameters !== '<none>'
    state.logged = undefined
    // If the values are missing here, a later entry with a duration may have them.
    state.audited = hasParameters && NOT_LOGGED.test(parameters) ? undefined : sql
    state.repeatsLeft = splitStatements(sql).length - 1
    const message = `${hasParameters ? 'execute <unnamed>' : 'statement'}: ${sql}`
    return { ...entry, severity: 'LOG', message, detail: formatParameters(parameters) }
  }

  private skipRepeat({ line }: LogEntry): undefined {
    this.skips.add('is another log entry for the same statement', '', { line, unit: 'line' })
  }

  /** Keeps only the most recently active sessions, because a long log has millions. */
  private findSession(session: string): SessionState {
    const state = this.sessions.get(session) ?? { repeatsLeft: 0 }
    this.sessions.delete(session)
    this.sessions.set(copyString(session), state)
    if (this.sessions.size > SESSIONS_MAX)
      this.sessions.delete(this.sessions.keys().next().value ?? '')
    return state
  }
}

function readFields(text: string): readonly string[] {
  const { records } = readCsv(text)
  return records.length === 1 ? (records[0]?.fields ?? []) : []
}

function containsStatement(batch: string | undefined, sql: string | undefined): boolean {
  if (batch === undefined || sql === undefined) return false
  const first = splitStatements(sql)[0]?.text
  return splitStatements(batch).some(({ text }) => text === first)
}

/** pgAudit writes NULL and the empty string alike, so an empty value counts as missing. */
function formatParameters(list: string): string {
  const values = readFields(list).flatMap((value, index) =>
    value === '' || NOT_LOGGED.test(value) ? [] : `$${index + 1} = ${quoteString(value)}`,
  )
  return `parameters: ${values.join(', ')}`
}
