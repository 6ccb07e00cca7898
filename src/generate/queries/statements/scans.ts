import { drawPredicate } from '../conditions.js'
import { type Block, type Draft, type Relation, recordFeature, selectFrom } from '../draft.js'
import { isExact } from '../functions/types.js'
import { drawLimit } from '../limits.js'
import { drawKey } from '../operands.js'
import { addAlias } from '../relations.js'
import { drawTotalOrder } from '../select.js'
import type { Query } from './query.js'
import { finishQuery } from './selects.js'

const ITEMS_MAX = 5

/**
 * Reads one table in the ways that its storage can shortcut: filters that use zone maps, dictionaries
 * and indexes, aggregates that use statistics, and top-N queries that skip row groups.
 */
export function drawScanQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'scan')
  const [one, other] = [dice.pick(schema.tables), dice.pick(schema.tables)]
  const table = one.rows > other.rows ? one : other
  const source = addAlias(draft, table.name, table)
  const tests = Array.from({ length: dice.pick([0, 0, 0, 1, 1, 1, 1, 1, 2]) }, () =>
    drawPredicate(draft, [dice.pick(source.columns)], 1),
  )
  const from =
    tests.length > 0 ? { ...source, sql: `${source.sql} WHERE ${tests.join(' AND ')}` } : source
  return finishQuery(
    draft,
    dice.chance(1, 3) ? selectStatistics(draft, from) : selectTopRows(draft, from),
  )
}

function selectStatistics(draft: Draft, from: Relation): Block {
  const { dice } = draft
  const items = Array.from({ length: 1 + dice.below(3) }, () => {
    const value = drawKey(draft, dice.pick(from.columns))
    return isExact(value) && dice.chance(2, 3)
      ? { ...value, sql: `${dice.pick(['min', 'max'])}(${value.sql})` }
      : { sql: `count(${dice.pick(['*', value.sql])})`, type: 'i64', hasEdges: false }
  })
  return { ...selectFrom(items, from.sql, 1), keys: [] }
}

function selectTopRows(draft: Draft, from: Relation): Block {
  const { dice } = draft
  const items = Array.from({ length: 1 + dice.below(ITEMS_MAX) }, () =>
    drawKey(draft, dice.pick(from.columns)),
  )
  const block = selectFrom(items, from.sql, from.rows)
  const order = dice.chance(2, 3) && drawTotalOrder(draft, from, block.columns)
  if (!order) return block
  const { sql, rows } = drawLimit(draft, from.rows)
  return { ...block, sql: `${block.sql} ${order}${sql}`, rows, isSorted: true }
}
