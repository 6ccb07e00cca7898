import type { Dice } from '../../../src/building-blocks.js'
import { drawBlock, ROWS_MAX } from '../blocks.js'
import { drawWhere } from '../conditions.js'
import { covers, type Draft, newDraft, scopeIn } from '../draft.js'
import { drawCondition, drawExpression, safely } from '../expressions.js'
import { isExact } from '../functions/types.js'
import { keyedSource, SMALL_ROWS_MAX } from '../relations.js'
import { ask, BAG, ONE_ROW, type Table, TOTAL, type World } from '../world.js'

/** Sends a query form that is specific to DuckDB or cannot be nested in other queries. */
export function shapes(world: World, dice: Dice): void {
  const kinds = [unnested, sampled, byRowid, numbered, numbered, starred, starred, described]
  dice.pick(kinds)(newDraft(world, dice))
}

function isSmall({ rows }: { readonly rows: number }): boolean {
  return rows <= SMALL_ROWS_MAX
}

function unnested(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'unnest')
  const from = keyedSource(draft)
  const scope = scopeIn(world, from.columns)
  const type = dice.pick(['struct', 'i32[][]'])
  const list = safely(drawExpression(type, scope, 2, dice))
  const [key] = from.keys ?? []
  const where = from.rows > ROWS_MAX ? ` WHERE ${key} < 50` : drawWhere(draft, from, 0)
  const how = type === 'i32[][]' && dice.chance(1, 2) ? ', recursive := true' : ''
  ask(world, dice, `SELECT ${key} AS x0, unnest(${list}${how}) FROM ${from.sql}${where}`, BAG)
}

/** Samples either all rows or none, so that the result is deterministic. */
function sampled(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'sample')
  const { name, columns } = dice.pick(world.tables)
  const size = dice.pick(['100%', '0%', '5000 ROWS'])
  const method = size.endsWith('%') ? dice.pick(['bernoulli', 'system']) : 'reservoir'
  const sample = `TABLESAMPLE ${method}(${size}) REPEATABLE (${dice.below(100)})`
  const list = `count(*) AS n, count(${dice.pick(columns).sql}) AS m`
  const condition = drawCondition(scopeIn(world, columns), 2, dice)
  ask(world, dice, `SELECT ${list} FROM ${name} ${sample} WHERE ${condition}`, ONE_ROW)
}

/** Row ids are nondeterministic, so these queries rely only on their being unique. */
function byRowid(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'rowid')
  const { name, columns } = dice.pick(world.tables)
  const condition = drawCondition(scopeIn(world, columns), 2, dice)
  const some = `SELECT rowid FROM ${name} WHERE ${condition}`
  const kinds = [
    `SELECT count(DISTINCT rowid) AS n, count(*) AS m FROM ${name} WHERE ${condition}`,
    `SELECT count(*) AS n FROM ${name} AS a JOIN (${some}) AS b ON a.rowid = b.rowid`,
    `SELECT count(*) AS n FROM ${name} WHERE rowid IN (${some})`,
  ]
  ask(world, dice, dice.pick(kinds), ONE_ROW)
}

/**
 * Sends a NATURAL, USING or POSITIONAL join. The inputs are sorted for POSITIONAL, and have two
 * columns otherwise.
 */
function numbered(draft: Draft): void {
  const { world, dice } = draft
  const small = world.tables.filter(isSmall)
  if (small.length === 0) return
  const [left, right] = [dice.pick(small), dice.pick(small)]
  const shared = left.columns.filter(
    (column) =>
      isExact(column) &&
      right.columns.some(({ sql, type }) => sql === column.sql && type === column.type),
  )
  const [one] = left.keys ?? []
  const [other] = right.keys ?? []
  if (one && other && dice.chance(1, 3)) {
    covers(draft, 'join-positional')
    const side = (name: string) =>
      `(SELECT k, i FROM ${name} ORDER BY k LIMIT ${1 + dice.below(20)})`
    ask(
      world,
      dice,
      `SELECT a.k AS x0, b.k AS x1, a.i AS x2 FROM ${side(left.name)} AS a POSITIONAL JOIN ${side(right.name)} AS b`,
      BAG,
    )
    return
  }
  const column = shared.length > 0 ? dice.pick(shared).sql : 'i'
  const kind = dice.pick(['', 'LEFT ', 'FULL ', 'RIGHT '])
  const side = (name: string, extra: string) => `(SELECT ${column}, i AS ${extra} FROM ${name})`
  const isNatural = dice.chance(1, 2)
  covers(draft, isNatural ? 'join-natural' : 'join-using')
  const join = isNatural ? `NATURAL ${kind}JOIN` : `${kind}JOIN`
  const using = isNatural ? '' : ` USING (${column})`
  ask(
    world,
    dice,
    `SELECT * FROM ${side(left.name, 'p')} AS a ${join} ${side(right.name, 'q')} AS b${using}`,
    BAG,
  )
}

/** Selects columns with `* EXCLUDE`, `* REPLACE`, `* RENAME` or `COLUMNS()`. */
function starred(draft: Draft): void {
  const { world, dice } = draft
  const { name, columns, rows }: Table = dice.pick(world.tables)
  const [one, other] = [dice.pick(columns), dice.pick(columns.filter(isExact))]
  const value = safely(drawExpression(other.type, scopeIn(world, columns), 1, dice))
  const [feature, list] = dice.pick([
    ['star-exclude', `* EXCLUDE (${one.sql})`],
    ['star-replace', `* REPLACE (${value} AS ${other.sql})`],
    ['star-rename', `* RENAME (${one.sql} AS renamed)`],
    ['columns-by-pattern', `COLUMNS('^i$|${one.sql}')`],
    ['columns-by-pattern', `COLUMNS(lambda c: c LIKE '%i%')`],
    ['columns-in-call', `max(COLUMNS(['i', '${other.sql}']))`],
    ['columns-in-call', `count(COLUMNS(* EXCLUDE (${one.sql})))`],
  ])
  covers(draft, feature)
  const where = rows > ROWS_MAX ? ' WHERE i % 97 = 1' : ''
  ask(world, dice, `SELECT ${list} FROM ${name}${where}`, BAG)
}

/**
 * Sends DESCRIBE, SUMMARIZE or EXPLAIN for a query. A query plan is engine-specific, so only its
 * result columns are compared.
 */
function described(draft: Draft): void {
  const { world, dice } = draft
  const verb = dice.pick(['DESCRIBE', 'SUMMARIZE', 'EXPLAIN', 'EXPLAIN ANALYZE'])
  covers(draft, verb.toLowerCase().replace(' ', '-'))
  const { sql } = drawBlock(draft, dice.below(2))
  ask(world, dice, `${verb} ${sql}`, verb === 'DESCRIBE' ? TOTAL : undefined)
}
