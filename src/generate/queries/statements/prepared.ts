import type { Comparison, Parameter } from '../../../core/statement.js'
import { ANY_ORDER, ONE_ROW, ORDERED } from '../../comparisons.js'
import type { Dice } from '../../dice.js'
import { RESULT_ROWS_MAX } from '../blocks.js'
import { drawPredicate } from '../conditions.js'
import { buildSchemaScope, type Draft } from '../draft.js'
import { drawTypedExpression, type Operand, wrapInTry } from '../expressions.js'
import { QUERY_TYPES } from '../functions/types.js'
import { drawKeyedSource } from '../relations.js'
import type { Query } from './query.js'
import { drawScanQuery } from './scans.js'
import { drawRandomQuery } from './selects.js'

/** Types with an unambiguous text format, so that any client can send them as parameters. */
const TYPES = ['i32', 'text', 'date', 'dec', 'i64', 'bool']

export interface ParameterizedQuery extends Query {
  readonly values: (dice: Dice) => readonly Parameter[]
}

export function drawParameterizedQuery(draft: Draft): ParameterizedQuery {
  return (
    (draft.dice.chance(2, 3) && drawParameterizedFilters(draft)) || drawParameterizedItems(draft)
  )
}

/** Draws any query, with a parameter in place of the constants of one type. */
function drawParameterizedFilters(draft: Draft): ParameterizedQuery | undefined {
  const { schema, dice } = draft
  const { type } = dice.pick(dice.pick(schema.tables).columns)
  if (!TYPES.includes(type)) return undefined
  const values = [`$1::${QUERY_TYPES.get(type)?.sql}`]
  const tables = schema.tables.map((table) => ({
    ...table,
    columns: table.columns.map((column) => (column.type === type ? { ...column, values } : column)),
  }))
  const query = dice.pick([drawRandomQuery, drawScanQuery])({
    ...draft,
    schema: { ...schema, tables },
  })
  return query.sql.includes('$1')
    ? { ...query, values: (again) => [drawParameter(type, again)] }
    : undefined
}

function drawParameterizedItems(draft: Draft): ParameterizedQuery {
  const { schema, dice } = draft
  const types = Array.from({ length: 1 + dice.below(3) }, () => dice.pick(TYPES))
  const parameters = types.map((type, at): Operand => {
    return { sql: `$${at + 1}::${QUERY_TYPES.get(type)?.sql}`, type, hasEdges: false }
  })

  const from = drawKeyedSource(draft)
  const [key = ''] = from.keys ?? []
  const scope = buildSchemaScope(schema, [...from.columns, ...parameters])
  const value = wrapInTry(drawTypedExpression(dice.pick(TYPES), scope, 2, dice))
  const uses = parameters.map(({ sql }, at) => `${sql} AS p${at}`)
  const condition = drawPredicate(draft, from.columns, 1)
  const [list, compare, order] = dice.pick<readonly [string, Comparison, string]>([
    [
      `${key} AS x0, ${value} AS x1, ${uses.join(', ')}`,
      ORDERED,
      ` ORDER BY ${key} LIMIT ${RESULT_ROWS_MAX}`,
    ],
    [`count(*) AS n, max(${value}) AS x1, ${uses.join(', ')}`, ONE_ROW, ''],
    [
      `${value} AS x0, ${uses.join(', ')}`,
      ANY_ORDER,
      from.rows > RESULT_ROWS_MAX ? ` AND ${key} < 70` : '',
    ],
  ])
  return {
    sql: `SELECT ${list} FROM ${from.sql} WHERE ${condition}${order}`,
    compare,
    values: (again) => types.map((type) => drawParameter(type, again)),
  }
}

function drawParameter(type: string, dice: Dice): Parameter {
  const known = QUERY_TYPES.get(type)
  const value = dice.chance(1, 8) ? null : dice.pick(known?.usual ?? [])
  const text = value?.startsWith("'") ? value.slice(1, -1).replaceAll("''", "'") : value
  return { type: known?.sql ?? 'VARCHAR', text }
}
