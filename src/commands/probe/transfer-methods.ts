import type { Column, Outcome, Row } from '../../core/outcome.js'
import type { Delivery, Parameter, Statement, WireForm } from '../../core/statement.js'
import type { ProbeSession } from './session.js'

/** A column of the matrix: how a value is sent. */
export interface TransferMethod {
  readonly name: string
  readonly of: 'result' | 'parameter'
  readonly format: 'text' | 'binary'
  readonly delivery: Extract<Delivery, 'simple' | 'extended' | 'prepared'>
  readonly impossible?: string
}

export const TRANSFER_METHODS: readonly TransferMethod[] = (
  ['result', 'parameter'] as const
).flatMap((of) =>
  (['text', 'binary'] as const).flatMap((format) =>
    (['simple', 'extended', 'prepared'] as const).map((delivery) => {
      const name = `${of} ${format} ${delivery === 'prepared' ? 'named' : delivery}`
      const isPossible = delivery !== 'simple' || (of === 'result' && format === 'text')
      const lacks = of === 'parameter' ? 'parameters' : 'binary results'
      const impossible = isPossible ? undefined : `a simple query has no ${lacks}`
      return { name, of, format, delivery, impossible }
    }),
  ),
)

export const SIMPLE = TRANSFER_METHODS[0] as TransferMethod

export interface ProbeExpression {
  readonly sql: string
  readonly parameter?: Parameter
}

export type ValueAnswer =
  | { readonly kind: 'value'; readonly cells: Row; readonly column: Column }
  | Exclude<Outcome, { kind: 'rows' | 'done' }>

/**
 * Queries all items in one statement, and bisects on failure to find the failing value. `more` adds
 * columns computed from the value `v`.
 */
export async function queryValues(
  session: ProbeSession,
  way: TransferMethod,
  items: readonly ProbeExpression[],
  more: readonly string[] = [],
): Promise<readonly ValueAnswer[]> {
  if (items.length === 0) return []
  const outcome = await session.ask(buildValuesQuery(items, way, more))
  const column = outcome.kind === 'rows' && outcome.columns[1]
  if (column && outcome.rows.length === items.length)
    return outcome.rows.map((row) => ({ kind: 'value', cells: row.slice(1), column }))
  const isLate = outcome.kind === 'unknown' && outcome.reason === 'timeout'
  if (items.length > 1 && !isLate) {
    const half = items.length >> 1
    const left = await queryValues(session, way, items.slice(0, half), more)
    return [...left, ...(await queryValues(session, way, items.slice(half), more))]
  }
  if (outcome.kind !== 'rows' && outcome.kind !== 'done') return items.map(() => outcome)
  const what = 'a single-value query did not return exactly one value'
  return items.map(() => ({ kind: 'violation', what, hex: '' }))
}

function buildValuesQuery(
  items: readonly ProbeExpression[],
  way: TransferMethod,
  more: readonly string[],
): Statement {
  const rows = items.map(({ sql, parameter }, i) => {
    const numbered = parameter === undefined ? sql : sql.replace('$1', () => `$${i + 1}`)
    return `(${i}, ${numbered})`
  })
  const columns = ['i', 'v', ...more].join(', ')
  return {
    sql: `SELECT ${columns} FROM (VALUES ${rows.join(', ')}) AS t(i, v) ORDER BY i`,
    params: items.flatMap(({ parameter }) => parameter ?? []),
    delivery: way.delivery,
    wire: buildWireOptions(way),
  }
}

/** The wire options that differ from plain text. When parameters are tested, results are returned as text. */
function buildWireOptions({ of, format }: TransferMethod): WireForm | undefined {
  if (format === 'text') return undefined
  return of === 'result' ? { results: 'binary' } : { parameters: 'binary' }
}

export function printProbeQuery({ sql, parameter }: ProbeExpression): string {
  const text = parameter?.text === null ? 'NULL' : `'${parameter?.text.replaceAll("'", "''")}'`
  return `SELECT ${sql} AS v;${parameter === undefined ? '' : ` -- $1 = ${text}`}`
}
