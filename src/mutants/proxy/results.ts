import type { WireMessage } from '../../wire/server/frame-reader.js'
import {
  buildCommandComplete,
  buildDataRow,
  buildEmptyMessage,
  buildRowDescription,
  type Cell,
  type DescribedColumn,
  type Row,
  readCommandTag,
  readDataRowCells,
  readDescribedColumns,
} from '../../wire/server/messages.js'
import { defineResponseMutant, type ProxyMutant } from './fault.js'
import type { BoundPortal, ClientRequest } from './requests.js'

/** The server's result for one statement, or one page of it. */
export interface StatementResult {
  readonly sql: string
  /** Undefined if the client did not request a description. */
  readonly columns: readonly DescribedColumn[] | undefined
  readonly rows: readonly Row[]
  /** The command tag, or undefined if the portal has more rows. */
  readonly tag: string | undefined
  /** Undefined for a simple query. */
  readonly portal: BoundPortal | undefined
}

export type ResultChange = (result: StatementResult) => StatementResult

/** Defines a mutant that changes the results that clients receive. The stored data stays correct. */
export function defineResultMutant(summary: string, change: ResultChange): ProxyMutant {
  return defineResponseMutant(summary, (answer, request) =>
    mapStatementResults(answer, request, change),
  )
}

/** Like `defineResultMutant`, for a mutant that keeps state per server or per connection. */
export function defineStatefulResultMutant(
  summary: string,
  fault: () => () => ResultChange,
): ProxyMutant {
  return {
    summary,
    fault: () => {
      const connected = fault()
      return () => {
        const change = connected()
        return async (request, connection) =>
          mapStatementResults(await connection.exchange(request.frames), request, change)
      }
    },
  }
}

/**
 * Groups the response's messages into results with their statement and columns, and applies
 * `change` to each.
 */
function mapStatementResults(
  answer: readonly WireMessage[],
  { isSimple, ...request }: ClientRequest,
  change: ResultChange,
): readonly WireMessage[] {
  const statements = [...request.statements]
  const described = [...request.described]
  let columns: readonly DescribedColumn[] | undefined
  let rows: WireMessage[] = []
  return answer.flatMap((frame) => {
    if (frame.type === 'D') {
      rows.push(frame)
      return []
    }
    if (frame.type === 'T') columns = readDescribedColumns(frame)
    if (!isSimple && (frame.type === 'T' || frame.type === 'n')) {
      const what = described.shift()
      if (what) what.columns = columns
    }
    if (frame.type === 'I') statements.shift()
    if (frame.type === 'E') return [...rows.splice(0), frame]
    if (frame.type !== 'C' && frame.type !== 's') return [frame]
    const { sql = '', portal } = statements.shift() ?? {}
    const known = portal ? getPortalColumns(portal) : columns
    const right = {
      sql,
      columns: known,
      rows: rows.map(readDataRowCells),
      tag: readCommandTag(frame),
      portal,
    }
    const result = change(right)
    if (portal) portal.pages += 1
    rows = []
    columns = undefined
    return [
      ...result.rows.map((row) => buildDataRow(row)),
      result.tag === undefined ? buildEmptyMessage('s') : buildCommandComplete(result.tag),
    ]
  })
}

/** A statement's description lacks the result formats, so they are taken from the Bind. */
function getPortalColumns(portal: BoundPortal): readonly DescribedColumn[] | undefined {
  const { statement, formats } = portal
  const format = (at: number) => (formats.length === 1 ? formats[0] : formats[at]) ?? 0
  const ofStatement = statement.columns?.map((one, at) => ({ ...one, format: format(at) }))
  return portal.columns ?? ofStatement
}

const READ = /^SELECT \d+$/

/** Replaces a result's rows and updates the count in its SELECT tag. */
export function replaceResultRows(result: StatementResult, rows: readonly Row[]): StatementResult {
  return { ...result, rows, tag: result.tag?.replace(READ, `SELECT ${rows.length}`) }
}

/** Defines a mutant that changes command tags. */
export function defineTagMutant(
  summary: string,
  change: (tag: string, result: StatementResult) => string,
): ProxyMutant {
  return defineResultMutant(summary, (result) =>
    result.tag === undefined ? result : { ...result, tag: change(result.tag, result) },
  )
}

/** Applies `change` to every non-NULL cell whose column is known. */
export function mapResultCells(
  result: StatementResult,
  change: (cell: Buffer, column: DescribedColumn) => Cell,
): StatementResult {
  const { columns, rows } = result
  const changed = (cell: Cell, at: number) => {
    const column = columns?.[at]
    return cell && column ? change(cell, column) : cell
  }
  return columns ? { ...result, rows: rows.map((row) => row.map(changed)) } : result
}

/** Defines a mutant that changes column descriptions but not the values. */
export function defineColumnMutant(
  summary: string,
  change: (column: DescribedColumn, isDescribed: boolean) => DescribedColumn,
): ProxyMutant {
  return defineResponseMutant(summary, (answer, { isSimple }) =>
    answer.map((frame) =>
      frame.type === 'T'
        ? buildRowDescription(
            readDescribedColumns(frame).map((column) => change(column, !isSimple)),
          )
        : frame,
    ),
  )
}
