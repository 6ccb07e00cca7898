import { type Comparison, type Dice, type Parameter, reach } from '../../../src/building-blocks.js'
import { ROWS_MAX } from '../blocks.js'
import { buildWorldScope, createQueryDraft } from '../draft.js'
import { drawCondition, drawExpression, type Named, wrapInTry } from '../expressions.js'
import { QUERY_TYPES } from '../functions/types.js'
import { drawKeyedSource } from '../relations.js'
import { addPreparedExecution, BAG, ONE_ROW, TOTAL, type World } from '../world.js'

/** Types with an unambiguous text format, so that any client can send them as parameters. */
const TYPES = ['i32', 'text', 'date', 'dec', 'i64', 'bool']

/** Executes a new prepared query, or re-executes an earlier one whose tables may have changed since. */
export function sendPreparedQuery(world: World, dice: Dice): void {
  const known =
    world.prepared.length > 0 && dice.chance(1, 2) ? dice.pick(world.prepared) : undefined
  if (known) reach(world, 'prepared-again')
  else reach(world, 'parameters')
  const query = known ?? drawQuery(world, dice)
  if (!known) world.prepared.push(query)
  addPreparedExecution(world, query, dice)
}

function drawQuery(world: World, dice: Dice): World['prepared'][number] {
  const types = Array.from({ length: 1 + dice.below(3) }, () => dice.pick(TYPES))
  const parameters = types.map((type, at): Named => {
    return { sql: `$${at + 1}::${QUERY_TYPES.get(type)?.sql}`, type, hasEdges: false }
  })
  const draft = createQueryDraft(world, dice)
  const from = drawKeyedSource(draft)
  const [key = ''] = from.keys ?? []
  const scope = buildWorldScope(world, [...from.columns, ...parameters])
  const value = wrapInTry(drawExpression(dice.pick(TYPES), scope, 2, dice))
  const uses = parameters.map(({ sql }, at) => `${sql} AS p${at}`)
  const condition = drawCondition(scope, 1, dice)
  const [list, compare, order] = dice.pick<readonly [string, Comparison, string]>([
    [
      `${key} AS x0, ${value} AS x1, ${uses.join(', ')}`,
      TOTAL,
      ` ORDER BY ${key} LIMIT ${ROWS_MAX}`,
    ],
    [`count(*) AS n, max(${value}) AS x1, ${uses.join(', ')}`, ONE_ROW, ''],
    [`${value} AS x0, ${uses.join(', ')}`, BAG, from.rows > ROWS_MAX ? ` AND ${key} < 70` : ''],
  ])
  return {
    session: dice.pick(world.script.sessions).name,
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
