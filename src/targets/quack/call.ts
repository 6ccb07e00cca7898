import type { Failure, Outcome } from '../../core/outcome.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { quoteString } from '../../sql/identifiers.js'
import { isQuery, statementKind } from '../../sql/statement-kind.js'

/**
 * Builds the client call that executes a statement on the server. Dollar quoting leaves the
 * statement and its placeholders unchanged.
 */
export function buildQuackCall(connection: string, sql: string): string {
  let quote = '$quack$'
  while (`${sql}$`.includes(quote)) quote = quote.replace('k', 'kk')
  return `FROM quack_query_by_name(${quoteString(connection)}, ${quote}${sql}${quote})`
}

/** The prefix that the client adds to every server error, regardless of its class. */
const SERVER_ERROR_PREFIX = /^Invalid Input Error: /
/** The client's excerpt of its own call, which follows the excerpt of the statement. */
const CALL = /(?<!\n)\n+LINE \d+: FROM quack_query_by_name\([\s\S]*$/
/** Only internal errors have a stack trace. */
const STACK = /(?<!\n)\n+Stack Trace:[\s\S]*$/
const LOST = /^IO Error: Failed to send message|^Invalid Input Error: Invalid connection id/

/** Recovers the server's outcome for a statement from the outcome of the client's call. */
export function unwrapQuackOutcome(sql: string, outcome: Outcome): Outcome {
  if (outcome.kind === 'error') return translateCallFailure(outcome)
  if (outcome.kind !== 'rows') return outcome
  const { columns, rows } = outcome // Drop the command tag, which belongs to the call.
  const [column, ...others] = columns
  const isDone =
    column?.name === 'Success' ? statementKind(sql) !== 'SELECT' : column?.name === 'Count'
  if (others.length > 0 || !isDone || (column?.name === 'Count' && isQuery(sql)))
    return { kind: 'rows', columns, rows }
  const [count] = rows[0] ?? []
  return { kind: 'done', affected: count && column?.name === 'Count' ? Number(count) : undefined }
}

function translateCallFailure({ errorClass, message }: Failure): Outcome {
  const text = message.replace(CALL, '')
  if (LOST.test(text)) return { kind: 'unknown', reason: 'connection-lost', detail: text }
  if (!SERVER_ERROR_PREFIX.test(text)) return { kind: 'error', errorClass, message: text }
  const cleaned = text
    .replace(SERVER_ERROR_PREFIX, STACK.test(text) ? 'INTERNAL Error: ' : '')
    .replace(STACK, '')
  return { kind: 'error', errorClass: classifyDuckDBError(cleaned), message: cleaned }
}
