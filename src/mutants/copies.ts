import { COPY_ESCAPES, copyBytes } from '../sql/copy-data.js'
import { type CopyFromStdin, knownCopyFromStdin } from '../sql/copy-from-stdin.js'
import { findPgTypeByOid } from '../values/types/sql-types.js'
import { type CopyPieces, splitCopyData } from '../wire/client/copy-pieces.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import {
  buildCommandComplete,
  buildWireMessage,
  type DescribedColumn,
  isError,
  readCommandTag,
  readDescribedColumns,
} from '../wire/server/messages.js'
import { defineResponseMutant, type Interceptor, type ProxyMutant } from './proxy/fault.js'
import type { ClientRequest } from './proxy/requests.js'

export const COPIES = {
  'copy-out-unescaped': defineResponseMutant(
    'COPY TO STDOUT escapes neither tabs nor newlines nor backslashes',
    (answer) =>
      answer.map((one) => {
        if (one.type !== 'd') return one
        const line = one.body.toString('latin1')
        const plain = line.replace(/\\([^N])/g, (_, letter) => COPY_ESCAPES[letter] ?? letter)
        return { ...one, body: Buffer.from(plain, 'latin1') }
      }),
  ),
  'copy-out-without-data': defineResponseMutant(
    'COPY TO STDOUT is acknowledged but sends no data',
    (answer) => answer.filter(({ type }) => !'Hdc'.includes(type)),
  ),
  'copy-in-last-row-lost': copyRowsMutant(
    'COPY FROM STDIN does not store the last row',
    // The first line of a CSV may be a header.
    (rows, { header }) => (rows.length > (header === 'no' ? 0 : 1) ? rows.slice(0, -1) : rows),
  ),
  'copy-in-null-is-n': copyFieldsMutant(
    String.raw`COPY FROM STDIN in text stores \N as the letter N`,
    (field, { format }) => (format === 'text' && field === '\\N' ? 'N' : field),
  ),
  'copy-in-binary-null-is-zero': copyFieldsMutant(
    'COPY FROM STDIN in binary stores a NULL number as 0',
    (field, { format }, column) => {
      const isNumber = column && NUMBERS.has(findPgTypeByOid(column.oid)?.kind ?? '')
      if (format !== 'binary' || field !== BINARY_NULL || !isNumber) return field
      // A numeric without digits has only its header.
      const zero = Buffer.alloc(4 + (column.size < 0 ? 8 : column.size))
      zero.writeInt32BE(zero.length - 4)
      return zero.toString('hex')
    },
  ),
  'copy-in-empty-is-null': copyFieldsMutant(
    'COPY FROM STDIN stores an empty string as NULL',
    (field, { format, quote, nullText }) => {
      if (format === 'binary') return field === '00000000' ? BINARY_NULL : field
      return field === (format === 'csv' ? quote + quote : '') ? nullText : field
    },
  ),
  'copy-in-keeps-rows-before-error': {
    summary: 'a COPY FROM STDIN that fails leaves the rows before the failing one',
    fault: () => () => async (request, connection) => {
      const { status } = connection
      const answer = await connection.exchange(request.frames)
      const { rows = [], join, sql } = parseCopyRequest(request) ?? {}
      if (!join || !sql || status !== 'I' || !answer.some(isError)) return answer
      for (const row of rows) {
        await connection.ask(sql)
        const data = { type: 'd', body: copyBytes(join([row])) }
        if ((await connection.exchange([data, buildWireMessage('c')])).some(isError)) break
      }
      return answer
    },
  },
  'copy-fail-ignored': {
    summary: 'a COPY FROM STDIN that the client abandons with CopyFail stores its rows',
    fault: () => () => (request, connection) =>
      connection.exchange(
        request.frames.map((one) => (one.type === 'f' ? buildWireMessage('c') : one)),
      ),
  },
  'copy-in-splits-letters': {
    summary: 'COPY FROM STDIN corrupts a character that is split across two messages',
    fault: () => () => (request, connection) =>
      connection.exchange(
        request.frames.map((one) =>
          one.type === 'd' ? { ...one, body: Buffer.from(one.body.toString()) } : one,
        ),
      ),
  },
} satisfies Readonly<Record<string, ProxyMutant>>

/** A binary field begins with its length, which is -1 for NULL. */
const BINARY_NULL = 'ffffffff'
const NUMBERS: ReadonlySet<string> = new Set([
  ...['int2', 'int4', 'int8', 'float4', 'float8', 'numeric'],
])

interface CopiedRows extends CopyPieces {
  readonly sql: string
  readonly copy: CopyFromStdin
}

/**
 * Parses the rows that a client sends for a COPY. Undefined if they are malformed, which the server
 * then rejects.
 */
function parseCopyRequest({ frames, statements }: ClientRequest): CopiedRows | undefined {
  const [{ sql } = { sql: '' }] = statements
  const copy = frames.some(({ type }) => type === 'c') ? knownCopyFromStdin(sql) : undefined
  const data = frames.filter(({ type }) => type === 'd').map(({ body }) => body)
  const pieces = copy && splitCopyData({ hex: Buffer.concat(data).toString('hex') }, copy)
  return pieces && { ...pieces, sql, copy }
}

/** Defines a mutant that changes the rows that a COPY stores. The command tag still counts lost rows. */
function copyRowsMutant(
  summary: string,
  change: (
    rows: CopyPieces['rows'],
    copy: CopyFromStdin,
    columns: readonly DescribedColumn[],
  ) => CopyPieces['rows'],
): ProxyMutant {
  const fault = (): Interceptor => {
    let columns: readonly DescribedColumn[] = []
    return async (request, connection) => {
      const copied = parseCopyRequest(request)
      const copy = copied ? undefined : knownCopyFromStdin(request.statements.at(-1)?.sql ?? '')
      if (copy) {
        const names = copy.columns.join() || '*'
        const described = await connection.ask(`SELECT ${names} FROM ${copy.table} LIMIT 0`)
        columns = described.filter(({ type }) => type === 'T').flatMap(readDescribedColumns)
      }
      if (!copied) return connection.exchange(request.frames)
      const rows = change(copied.rows, copied.copy, columns)
      const data: WireMessage = { type: 'd', body: copyBytes(copied.join(rows)) }
      const answer = await connection.exchange([
        data,
        ...request.frames.filter(({ type }) => type !== 'd'),
      ])
      const lost = copied.rows.length - rows.length
      return answer.map((one) => {
        const [, count] = /^COPY (\d+)$/.exec(readCommandTag(one) ?? '') ?? []
        return count === undefined ? one : buildCommandComplete(`COPY ${Number(count) + lost}`)
      })
    }
  }
  return { summary, fault: () => fault }
}

function copyFieldsMutant(
  summary: string,
  change: (field: string, copy: CopyFromStdin, column: DescribedColumn | undefined) => string,
): ProxyMutant {
  return copyRowsMutant(summary, (rows, copy, columns) =>
    rows.map((row) => row.map((field, at) => change(field, copy, columns[at]))),
  )
}
