import type { Dice } from '../../../src/building-blocks.js'
import { drawAggregate } from '../aggregates.js'
import { drawBlock, ROWS_MAX } from '../blocks.js'
import { covers, type Draft, newDraft, type Relation, withTables } from '../draft.js'
import { drawCondition, drawExpression, safely, scopeOf } from '../expressions.js'
import { isExact } from '../functions/types.js'
import { aliased, drawFrom, drawWhere, keyedSource, SMALL_ROWS_MAX } from '../relations.js'
import { drawWindow } from '../window-calls.js'
import { ask, BAG, ONE_ROW, type Table, TOTAL, type World } from '../world.js'
import { askBlock } from './selects.js'

/** Shapes of queries that only DuckDB has, or that stand alone because they cannot be part of every other query. */
export function shapes(world: World, dice: Dice): void {
  const kinds = [
    lateral,
    lateral,
    unnested,
    pivoted,
    unpivoted,
    qualified,
    qualified,
    recursive,
    sampled,
    byRowid,
    numbered,
    items,
    starred,
    starred,
    described,
  ]
  dice.pick(kinds)(newDraft(world, dice))
}

function isSmall({ rows }: { readonly rows: number }): boolean {
  return rows <= SMALL_ROWS_MAX
}

function lateral(draft: Draft): void {
  const { world, dice } = draft
  const outer = drawFrom(draft, 1)
  const small = world.tables.filter(isSmall)
  if (small.length === 0 || outer.rows > ROWS_MAX) return
  covers(draft, 'join-lateral')
  const table = dice.pick(small)
  const inner = aliased(draft, table.name, table)
  const both = scopeOf([...outer.columns, ...inner.columns])
  const where = ` WHERE ${drawCondition(both, 2, dice)}`
  const isAggregate = dice.chance(1, 2)
  const value = isAggregate
    ? drawAggregate(draft, inner, true).sql
    : safely(drawExpression('text', both, 2, dice))
  const join = dice.pick([', LATERAL', ' CROSS JOIN LATERAL', ' LEFT JOIN LATERAL'])
  const on = join.includes('LEFT') ? ' ON true' : ''
  const sql = `SELECT ${dice.pick(outer.columns).sql} AS x0, z.x AS x1 FROM ${outer.sql}${join} (SELECT ${value} AS x FROM ${inner.sql}${where}) AS z${on}`
  ask(
    world,
    dice,
    isAggregate ? sql : `SELECT count(*) AS n, min(x1) AS low, max(x1) AS high FROM (${sql}) AS y`,
    BAG,
  )
}

function unnested(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'unnest')
  const from = keyedSource(draft)
  const scope = scopeOf(from.columns)
  const type = dice.pick(['i32[]', 'text[]', 'date[]', 'i64[]', 'struct', 'i32[][]'])
  const list = safely(drawExpression(type, scope, 2, dice))
  const [key] = from.keys ?? []
  const where = from.rows > ROWS_MAX ? ` WHERE ${key} < 50` : drawWhere(draft, from, 0)
  const how = type === 'i32[][]' && dice.chance(1, 2) ? ', recursive := true' : ''
  ask(world, dice, `SELECT ${key} AS x0, unnest(${list}${how}) FROM ${from.sql}${where}`, BAG)
}

function pivoted(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'pivot')
  const from = keyedSource(draft)
  const exact = from.columns.filter(isExact)
  const [on, by] = [dice.pick(exact), dice.pick(exact)]
  const call = dice.pick(['count(*)', 'sum(i)', 'max(i)', 'min(k)'])
  const values = dice.pick(["'a', 'b', 'duck'", "'A', '10'"])
  const source = `(SELECT ${by.sql} AS g, ${on.sql}::VARCHAR AS p, k, i FROM ${from.sql})`
  const sql = dice.chance(1, 2)
    ? `PIVOT ${source} ON p IN (${values}) USING ${call} GROUP BY g`
    : `SELECT * FROM ${source} PIVOT (${call} FOR p IN (${values}) GROUP BY g)`
  ask(world, dice, `SELECT * FROM (${sql}) AS q`, BAG)
}

function unpivoted(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'unpivot')
  const from = keyedSource(draft)
  const scope = scopeOf(from.columns)
  const type = dice.pick(['i32', 'text', 'date'])
  const values = ['p', 'q', 'r'].map(
    (name) => `${safely(drawExpression(type, scope, 1, dice))} AS ${name}`,
  )
  const [key] = from.keys ?? []
  const where = from.rows > ROWS_MAX ? ` WHERE ${key} <= 40` : ''
  const source = `(SELECT ${key} AS k, ${values.join(', ')} FROM ${from.sql}${where})`
  const nulls = dice.pick(['', ' INCLUDE NULLS'])
  const sql = dice.chance(1, 2)
    ? `SELECT * FROM ${source} UNPIVOT${nulls} (v FOR name IN (p, q, r))`
    : `UNPIVOT ${source} ON p, q, r INTO NAME name VALUE v`
  ask(world, dice, sql, BAG)
}

function qualified(draft: Draft): void {
  const { dice } = draft
  const from = drawFrom(draft, 1)
  const keys = from.keys ?? []
  if (keys.length === 0) return
  covers(draft, 'window-qualify')
  const exact = from.columns.filter(isExact)
  const partition = exact.length > 0 ? `PARTITION BY ${dice.pick(exact).sql} ` : ''
  const window = drawWindow(draft, from)
  const list = [...keys, dice.pick(from.columns).sql, window.sql].map(
    (sql, at) => `${sql} AS x${at}`,
  )
  const rank = `row_number() OVER (${partition}ORDER BY ${keys.join(', ')})`
  const sql = `SELECT ${list.join(', ')} FROM ${from.sql}${drawWhere(draft, from, 0)}${window.clause} QUALIFY ${rank} <= ${1 + dice.below(3)}`
  askBlock(draft, { sql, columns: [], keys: keys.map((_, at) => `x${at}`), rows: from.rows })
}

function recursive(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'cte-recursive')
  const start = safely(drawExpression('text', new Map(), 1, dice))
  const scope = scopeOf([
    { sql: 'x', type: 'text', hasEdges: false },
    { sql: 'n', type: 'i32', hasEdges: false },
  ])
  const next = safely(drawExpression('text', scope, 1, dice))
  const table = dice.pick(world.tables)
  const walk = `SELECT r.n + 1, left(a.i::VARCHAR || r.x, 9) FROM r JOIN ${table.name} AS a ON a.i = r.n`
  const step =
    dice.chance(1, 2) || !isSmall(table)
      ? `UNION ALL SELECT n + 1, left(${next}, 40) FROM r`
      : `UNION ${walk}`
  const body = `SELECT 1 AS n, ${start} AS x ${step} WHERE r.n < ${3 + dice.below(9)}`
  ask(world, dice, `WITH RECURSIVE r(n, x) AS (${body}) SELECT n, x FROM r`, BAG)
}

/** A sample of all rows has all rows, and one of 0 % has none. */
function sampled(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'sample')
  const { name, columns } = dice.pick(world.tables)
  const size = dice.pick(['100%', '0%', '5000 ROWS'])
  const method = size.endsWith('%') ? dice.pick(['bernoulli', 'system']) : 'reservoir'
  const sample = `TABLESAMPLE ${method}(${size}) REPEATABLE (${dice.below(100)})`
  const list = `count(*) AS n, count(${dice.pick(columns).sql}) AS m`
  const condition = drawCondition(scopeOf(columns), 2, dice)
  ask(world, dice, `SELECT ${list} FROM ${name} ${sample} WHERE ${condition}`, ONE_ROW)
}

/** Where a row is stored is not determined, but each row has a place of its own. */
function byRowid(draft: Draft): void {
  const { world, dice } = draft
  covers(draft, 'rowid')
  const { name, columns } = dice.pick(world.tables)
  const condition = drawCondition(scopeOf(columns), 2, dice)
  const some = `SELECT rowid FROM ${name} WHERE ${condition}`
  const kinds = [
    `SELECT count(DISTINCT rowid) AS n, count(*) AS m FROM ${name} WHERE ${condition}`,
    `SELECT count(*) AS n FROM ${name} AS a JOIN (${some}) AS b ON a.rowid = b.rowid`,
    `SELECT count(*) AS n FROM ${name} WHERE rowid IN (${some})`,
  ]
  ask(world, dice, dice.pick(kinds), ONE_ROW)
}

/** NATURAL, USING and POSITIONAL joins, whose sides are sorted or have few columns. */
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

function items(draft: Draft): void {
  const { world, dice } = draft
  const small = world.tables.filter(isSmall)
  const outer: Relation = drawFrom(draft, 1)
  if (small.length === 0 || outer.rows > ROWS_MAX) return
  covers(draft, 'subquery-as-value')
  const list = Array.from({ length: 1 + dice.below(2) }, () => {
    const table = dice.pick(small)
    const inner = aliased(draft, table.name, table)
    const both = scopeOf([...outer.columns, ...inner.columns])
    const value = drawAggregate(draft, inner, true).sql
    return `(SELECT ${value} FROM ${inner.sql} WHERE ${drawCondition(both, 2, dice)})`
  })
  const all = [dice.pick(outer.columns).sql, ...list].map((sql, at) => `${sql} AS x${at}`)
  ask(world, dice, withTables(draft, `SELECT ${all.join(', ')} FROM ${outer.sql}`), BAG)
}

/** Columns that are chosen by a pattern, or by which ones are left out. */
function starred(draft: Draft): void {
  const { world, dice } = draft
  const { name, columns, rows }: Table = dice.pick(world.tables)
  const [one, other] = [dice.pick(columns), dice.pick(columns.filter(isExact))]
  const value = safely(drawExpression(other.type, scopeOf(columns), 1, dice))
  const [feature, list] = dice.pick([
    ['star-exclude', `* EXCLUDE (${one.sql})`],
    ['star-replace', `* REPLACE (${value} AS ${other.sql})`],
    ['star-rename', `* RENAME (${one.sql} AS renamed)`],
    ['columns-by-pattern', `COLUMNS('^i$|${one.sql}')`],
    ['columns-by-pattern', `COLUMNS(c -> c LIKE '%i%')`],
    ['columns-in-call', `max(COLUMNS(['i', '${other.sql}']))`],
    ['columns-in-call', `count(COLUMNS(* EXCLUDE (${one.sql})))`],
  ])
  covers(draft, feature)
  const where = rows > ROWS_MAX ? ' WHERE i % 97 = 1' : ''
  ask(world, dice, `SELECT ${list} FROM ${name}${where}`, BAG)
}

/** What is said about a query. Its plan is told in the words of the engine, so only the columns are compared. */
function described(draft: Draft): void {
  const { world, dice } = draft
  const verb = dice.pick(['DESCRIBE', 'SUMMARIZE', 'EXPLAIN', 'EXPLAIN ANALYZE'])
  covers(draft, verb.toLowerCase().replace(' ', '-'))
  const { sql } = drawBlock(draft, dice.below(2))
  ask(world, dice, `${verb} ${withTables(draft, sql)}`, verb === 'DESCRIBE' ? TOTAL : undefined)
}
