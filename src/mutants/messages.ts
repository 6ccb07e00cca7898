import { appendAll } from '../core/long-lists.js'
import { statementKind } from '../sql/statement-kind.js'
import { findPgTypeByOid, OID } from '../values/types/sql-types.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { readFrontendMessage } from '../wire/server/frontend-message.js'
import {
  bindWith,
  buildCommandComplete,
  buildDataRow,
  buildErrorResponse,
  buildReadyForQuery,
  buildRowDescription,
  type DescribedColumn,
  readDataRowCells,
  readDescribedColumns,
  readTransactionStatus,
  rewriteErrorResponse,
  sqlstateOf,
} from '../wire/server/messages.js'
import {
  defineRequestMutant,
  defineResponseMutant,
  type Interceptor,
  type ProxyMutant,
} from './proxy/fault.js'
import {
  defineColumnMutant,
  defineResultMutant,
  defineTagMutant,
  mapResultCells,
} from './proxy/results.js'
import { CHANGED } from './writes.js'

const NAME_BYTES_MAX = 63

/** Mutants that corrupt protocol messages and states. */
export const MESSAGES = {
  'status-always-idle': defineResponseMutant(
    'the status byte says idle inside every transaction',
    (answer) => mapTransactionStatus(answer, () => 'I'),
  ),
  'status-after-bind-error': defineResponseMutant(
    'after an error in Bind or Execute the status byte says idle inside a transaction',
    (answer, { isSimple }) =>
      !isSimple && answer.some(isError) ? mapTransactionStatus(answer, () => 'I') : answer,
  ),
  'status-failed-after-compile-error': {
    summary: 'the status byte says failed after an error that leaves the transaction alive',
    fault: () => () => {
      let isFailed = false
      return async (request, connection) => {
        const answer = await connection.exchange(request.frames)
        // Class 42 covers syntax, name and type errors.
        isFailed ||= answer.some((one) => sqlstateOf(one)?.startsWith('42'))
        return mapTransactionStatus(answer, (status) => {
          isFailed &&= status !== 'I'
          return isFailed ? 'E' : status
        })
      }
    },
  },
  'aborted-commit-says-commit': defineTagMutant(
    'the tag of a COMMIT that rolled back is COMMIT',
    (tag, { sql }) => (tag === 'ROLLBACK' && statementKind(sql) === 'COMMIT' ? 'COMMIT' : tag),
  ),
  'tag-count-off': defineTagMutant(
    'the tag of a SELECT counts one row too many',
    (tag, { rows }) =>
      rows.length > 0 ? tag.replace(/^SELECT \d+$/, `SELECT ${rows.length + 1}`) : tag,
  ),
  'returning-not-counted': defineTagMutant(
    'the tag of a statement with RETURNING says that no row was changed',
    (tag, { columns, rows }) => (columns || rows.length > 0 ? tag.replace(CHANGED, '$1 0') : tag),
  ),
  'returning-without-rows': defineResponseMutant(
    'a simple query with RETURNING gets only its command tag',
    (answer, { isSimple, statements: [only, ...more] }) =>
      isSimple && more.length === 0 && /\bRETURNING\b/i.test(only?.sql ?? '')
        ? answer.filter(({ type }) => type !== 'T' && type !== 'D')
        : answer,
  ),
  'batch-goes-on-after-error': defineRequestMutant(
    'the statements after a failed one in a simple query are executed',
    () => () => async (request, connection) => {
      const before: WireMessage[] = []
      let answer = await connection.exchange(request.frames)
      let left = request.isSimple ? request.statements : []
      for (;;) {
        const done = countBeforeError(answer, 'CI')
        left = left.slice(done + 1)
        if (left.length === 0) return [...before, ...answer]
        appendAll(before, answer.slice(0, -1))
        answer = await connection.ask(left.map(({ sql }) => sql).join(';\n'))
      }
    },
  ),
  'batch-error-swallowed': defineResponseMutant(
    'a batch that starts with SET reports success for a statement that fails',
    (answer, { isSimple, statements: [first, ...rest] }) =>
      isSimple && rest.length > 0 && statementKind(first?.sql ?? '') === 'SET'
        ? answer.map((one) => (isError(one) ? buildCommandComplete('SET') : one))
        : answer,
  ),
  'named-describe-closes': defineRequestMutant(
    'named statements are rejected with 0A000, and their Describe closes the connection',
    () =>
      () =>
      async ({ frames, described }, connection) => {
        if (described.some((one) => one && 'name' in one && one.name !== '')) connection.hangUp()
        const isNamed = frames
          .map(readFrontendMessage)
          .some((one) => one.kind === 'parse' && one.name !== '')
        if (!isNamed) return connection.exchange(frames)
        const report = {
          severity: 'ERROR',
          sqlstate: '0A000',
          message: 'named statements are not supported',
        } as const
        return [buildErrorResponse(report), buildReadyForQuery(connection.status)]
      },
  ),
  'parameters-close': defineRequestMutant(
    'a statement with parameters closes the connection',
    () => () => (request, connection) =>
      request.statements.some(({ portal }) => portal?.parameters.length)
        ? connection.hangUp()
        : connection.exchange(request.frames),
  ),
  'long-literal-closes': defineRequestMutant(
    'a string literal of 5,000 characters closes the connection',
    () => () => (request, connection) =>
      request.statements.some(({ sql }) =>
        sql.split("'").some((part, at) => at % 2 === 1 && part.length >= 5000),
      )
        ? connection.hangUp()
        : connection.exchange(request.frames),
  ),
  'error-skips-nothing': defineRequestMutant(
    'messages between an error and the next Sync are executed',
    () => () => async (request, connection) => {
      const before: WireMessage[] = []
      let frames = request.isSimple ? [] : request.frames
      let answer = await connection.exchange(request.frames)
      for (;;) {
        frames = frames.slice(countBeforeError(answer, '123nTCsI') + 1)
        if (frames.every(({ type }) => type === 'S')) return [...before, ...answer]
        appendAll(before, answer.slice(0, -1))
        answer = await connection.exchange(frames)
      }
    },
  ),
  'parse-unconfirmed': defineOmission('Parse gets no ParseComplete', '1'),
  'bind-unconfirmed': defineOmission('Bind gets no BindComplete', '2'),
  'no-data-missing': defineOmission('Describe gets no NoData if there is no result set', 'n'),
  'parameters-undescribed': defineOmission('Describe gets no ParameterDescription', 't'),
  'empty-query-unconfirmed': defineOmission('an empty statement gets no EmptyQueryResponse', 'I'),
  'select-uncompleted': defineResponseMutant(
    'no CommandComplete follows the rows of a single SELECT',
    (answer, { statements, isFlushed }) =>
      statements.length === 1 && !isFlushed
        ? answer.filter(({ type, body }) => type !== 'C' || !body.includes('SELECT '))
        : answer,
  ),
  'bind-confirmed-twice': defineResponseMutant('Bind gets two BindComplete', (answer) =>
    answer.flatMap((one) => (one.type === '2' ? [one, one] : [one])),
  ),
  'date-told-as-timestamp': defineColumnMutant(
    'Describe reports a DATE column as a timestamp',
    (column, isDescribed) =>
      isDescribed && column.oid === OID.date ? { ...column, oid: OID.timestamp, size: 8 } : column,
  ),
  'cancel-hits-next-statement': defineRequestMutant(
    'a cancel of an idle session fails its next statement',
    () => () => async (request, connection) => {
      if (request.statements.length === 0 || !connection.wasCancelledIdle())
        return connection.exchange(request.frames)
      // Cause a real error in the client's transaction, as a canceled statement would.
      const answer = await connection.ask("SELECT CAST('x' AS INTEGER)")
      const cancelled = { sqlstate: '57014', message: 'canceling statement due to user request' }
      return answer.flatMap((one) => {
        if (one.type === 'Z') return [one]
        return isError(one) ? [rewriteErrorResponse(one, cancelled)] : []
      })
    },
  ),
  'utf16-length': defineResponseMutant(
    'the length of a text value counts UTF-16 units instead of bytes',
    (answer) => {
      let columns: readonly DescribedColumn[] = []
      return answer.map((one) => {
        if (one.type === 'T') columns = readDescribedColumns(one)
        if (one.type !== 'D') return one
        return buildDataRow(readDataRowCells(one), (cell, at) =>
          findPgTypeByOid(columns[at]?.oid ?? 0)?.kind === 'text'
            ? cell.toString().length
            : cell.length,
        )
      })
    },
  ),
  'precision-not-described': defineColumnMutant(
    'Describe reports a DECIMAL column without its precision',
    (column, isDescribed) => (isDescribed ? { ...column, modifier: -1 } : column),
  ),
  'modifier-zero': defineColumnMutant(
    'the type modifier of a column without one is 0 instead of -1',
    (column) => ({ ...column, modifier: column.modifier === -1 ? 0 : column.modifier }),
  ),
  'type-size-four': defineColumnMutant(
    'every type of a fixed size is described with 4 bytes',
    (column) => ({
      ...column,
      size: Math.min(column.size, 0) || 4,
    }),
  ),
  'names-cut': defineColumnMutant('column names are truncated to 63 bytes', (column) => ({
    ...column,
    name: Buffer.from(column.name).toString('utf8', 0, NAME_BYTES_MAX),
  })),
  'names-in-small-letters': defineColumnMutant('column names are sent in lower case', (column) => ({
    ...column,
    name: column.name.toLowerCase(),
  })),
  'backslash-n-as-null': defineResultMutant(String.raw`the text \N is sent as NULL`, (result) =>
    mapResultCells(result, (cell) => (cell.toString() === String.raw`\N` ? null : cell)),
  ),
  'binary-unasked': {
    summary: 'results are sent in binary although the client requested text',
    fault: () => () => inBinary,
  },
  'binary-told-as-text': {
    summary: 'results are sent in binary but described as text',
    fault: () => () => async (request, connection) =>
      (await inBinary(request, connection)).map((one) =>
        one.type === 'T'
          ? buildRowDescription(
              readDescribedColumns(one).map((column) => ({ ...column, format: 0 })),
            )
          : one,
      ),
  },
  'cancelled-as-complete': defineRequestMutant(
    'a canceled query returns its partial result as if it were complete',
    () => () => async (request, connection) => {
      const answer = await connection.exchange(request.frames)
      const end = answer.findIndex((one) => sqlstateOf(one) === '57014')
      if (end < 0) return answer
      const rows = answer.filter(({ type }) => type === 'D').length
      if (answer.some(({ type }) => type === 'T'))
        return answer.with(end, buildCommandComplete(`SELECT ${rows}`))
      // Some servers describe a result only once it is ready.
      const empty = await connection.ask(
        `SELECT * FROM (${request.statements[0]?.sql}) AS cancelled LIMIT 0`,
      )
      return empty.some(({ type }) => type === 'T') ? empty : answer
    },
  ),
  'one-sqlstate': defineErrorMutant('every error has the SQLSTATE P0001', (error) =>
    rewriteErrorResponse(error, { sqlstate: 'P0001' }),
  ),
  'errors-as-not-supported': defineErrorMutant(
    'every error has the SQLSTATE 0A000, which stands for a missing feature',
    (error) => rewriteErrorResponse(error, { sqlstate: '0A000' }),
  ),
} satisfies Readonly<Record<string, ProxyMutant>>

const isError = ({ type }: WireMessage) => type === 'E'

function defineOmission(summary: string, type: string): ProxyMutant {
  return defineResponseMutant(summary, (answer) => answer.filter((one) => one.type !== type))
}

function mapTransactionStatus(
  answer: readonly WireMessage[],
  change: (
    status: ReturnType<typeof readTransactionStatus>,
  ) => ReturnType<typeof readTransactionStatus>,
): readonly WireMessage[] {
  return answer.map((one) =>
    one.type === 'Z' ? buildReadyForQuery(change(readTransactionStatus(one))) : one,
  )
}

/** Counts the messages of these types before the first error. Infinity if there is no error. */
function countBeforeError(answer: readonly WireMessage[], types: string): number {
  const end = answer.findIndex(isError)
  return end < 0 ? Infinity : answer.slice(0, end).filter(({ type }) => types.includes(type)).length
}

export function defineErrorMutant(
  summary: string,
  change: (error: WireMessage, sqlstate: string) => WireMessage,
): ProxyMutant {
  return defineResponseMutant(summary, (answer) =>
    answer.map((one) => (isError(one) ? change(one, sqlstateOf(one) ?? '') : one)),
  )
}

/** Requests binary results from the server whenever the client asks for text. */
const inBinary: Interceptor = (request, connection) =>
  connection.exchange(
    request.frames.map((one) => {
      const message = readFrontendMessage(one)
      if (message.kind !== 'bind' || message.resultFormats.includes(1)) return one
      return bindWith({ ...message, resultFormats: [1] })
    }),
  )
