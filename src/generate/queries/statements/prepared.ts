import type { Comparison, Parameter } from '../../../model/statement.js'
import type { Dice } from '../../dice.js'
import { RESULT_ROWS_MAX } from '../blocks.js'
import { buildSchemaScope, type Draft } from '../draft.js'
import {
  drawBooleanExpression,
  drawTypedExpression,
  type Operand,
  wrapInTry,
} from '../expressions.js'
import { QUERY_TYPES } from '../functions/types.js'
import { drawKeyedSource } from '../relations.js'
import { BAG, ONE_ROW, type Query, TOTAL } from './query.js'

/** Types with an unambiguous text format, so that any client can send them as parameters. */
const TYPES = ['i32', 'text', 'date', 'dec', 'i64', 'bool']

export interface ParameterizedQuery extends Query {
  readonly values: (dice: Dice) => readonly Parameter[]
}

export function drawParameterizedQuery(draft: Draft): ParameterizedQuery {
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
  const condition = drawBooleanExpression(scope, 1, dice)
  const [list, compare, order] = dice.pick<readonly [string, Comparison, string]>([
    [
      `${key} AS x0, ${value} AS x1, ${uses.join(', ')}`,
      TOTAL,
      ` ORDER BY ${key} LIMIT ${RESULT_ROWS_MAX}`,
    ],
    [`count(*) AS n, max(${value}) AS x1, ${uses.join(', ')}`, ONE_ROW, ''],
    [
      `${value} AS x0, ${uses.join(', ')}`,
      BAG,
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
