import { drawBlock, RESULT_ROWS_MAX } from '../blocks.js'
import { drawWhere } from '../conditions.js'
import { buildSchemaScope, type Draft, type QueryTable, recordFeature } from '../draft.js'
import { drawBooleanExpression, drawTypedExpression, wrapInTry } from '../expressions.js'
import { isExact } from '../functions/types.js'
import { drawKeyedSource, SMALL_ROWS_MAX } from '../relations.js'
import { BAG, buildQuery, ONE_ROW, type Query, TOTAL } from './query.js'

/** Draws a query form that is specific to DuckDB or cannot be nested in other queries. */
export function drawSpecialFormQuery(draft: Draft): Query | undefined {
  const { dice } = draft
  const kinds = [
    drawUnnestQuery,
    drawTableSampleQuery,
    drawRowidQuery,
    drawImplicitJoinQuery,
    drawImplicitJoinQuery,
    drawStarExpressionQuery,
    drawStarExpressionQuery,
    drawDescribeOrExplainQuery,
  ]
  return dice.pick(kinds)(draft)
}

function isSmall({ rows }: { readonly rows: number }): boolean {
  return rows <= SMALL_ROWS_MAX
}

function drawUnnestQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'unnest')
  const from = drawKeyedSource(draft)
  const scope = buildSchemaScope(schema, from.columns)
  const type = dice.pick(['struct', 'i32[][]'])
  const list = wrapInTry(drawTypedExpression(type, scope, 2, dice))
  const [key] = from.keys ?? []
  const where = from.rows > RESULT_ROWS_MAX ? ` WHERE ${key} < 50` : drawWhere(draft, from, 0)
  const how = type === 'i32[][]' && dice.chance(1, 2) ? ', recursive := true' : ''
  return buildQuery(`SELECT ${key} AS x0, unnest(${list}${how}) FROM ${from.sql}${where}`, BAG)
}

/** Samples either all rows or none, so that the result is deterministic. */
function drawTableSampleQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'sample')
  const { name, columns } = dice.pick(schema.tables)
  const size = dice.pick(['100%', '0%', '5000 ROWS'])
  const method = size.endsWith('%') ? dice.pick(['bernoulli', 'system']) : 'reservoir'
  const sample = `TABLESAMPLE ${method}(${size}) REPEATABLE (${dice.below(100)})`
  const list = `count(*) AS n, count(${dice.pick(columns).sql}) AS m`
  const condition = drawBooleanExpression(buildSchemaScope(schema, columns), 2, dice)
  return buildQuery(`SELECT ${list} FROM ${name} ${sample} WHERE ${condition}`, ONE_ROW)
}

/** Row ids are nondeterministic, so these queries rely only on their being unique. */
function drawRowidQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'rowid')
  const { name, columns } = dice.pick(schema.tables)
  const condition = drawBooleanExpression(buildSchemaScope(schema, columns), 2, dice)
  const some = `SELECT rowid FROM ${name} WHERE ${condition}`
  const kinds = [
    `SELECT count(DISTINCT rowid) AS n, count(*) AS m FROM ${name} WHERE ${condition}`,
    `SELECT count(*) AS n FROM ${name} AS a JOIN (${some}) AS b ON a.rowid = b.rowid`,
    `SELECT count(*) AS n FROM ${name} WHERE rowid IN (${some})`,
  ]
  return buildQuery(dice.pick(kinds), ONE_ROW)
}

/**
 * Draws a NATURAL, USING or POSITIONAL join. The inputs are sorted for POSITIONAL, and have two
 * columns otherwise.
 */
function drawImplicitJoinQuery(draft: Draft): Query | undefined {
  const { schema, dice } = draft
  const small = schema.tables.filter(isSmall)
  if (small.length === 0) return undefined
  const [left, right] = [dice.pick(small), dice.pick(small)]
  const shared = left.columns.filter(
    (column) =>
      isExact(column) &&
      right.columns.some(({ sql, type }) => sql === column.sql && type === column.type),
  )
  const [one] = left.keys ?? []
  const [other] = right.keys ?? []
  if (one && other && dice.chance(1, 3)) {
    recordFeature(draft, 'join-positional')
    const side = (name: string) =>
      `(SELECT k, i FROM ${name} ORDER BY k LIMIT ${1 + dice.below(20)})`
    return buildQuery(
      `SELECT a.k AS x0, b.k AS x1, a.i AS x2 FROM ${side(left.name)} AS a POSITIONAL JOIN ${side(right.name)} AS b`,
      BAG,
    )
  }
  const column = shared.length > 0 ? dice.pick(shared).sql : 'i'
  const kind = dice.pick(['', 'LEFT ', 'FULL ', 'RIGHT '])
  const side = (name: string, extra: string) => `(SELECT ${column}, i AS ${extra} FROM ${name})`
  const isNatural = dice.chance(1, 2)
  recordFeature(draft, isNatural ? 'join-natural' : 'join-using')
  const join = isNatural ? `NATURAL ${kind}JOIN` : `${kind}JOIN`
  const using = isNatural ? '' : ` USING (${column})`
  return buildQuery(
    `SELECT * FROM ${side(left.name, 'p')} AS a ${join} ${side(right.name, 'q')} AS b${using}`,
    BAG,
  )
}

/** Selects columns with `* EXCLUDE`, `* REPLACE`, `* RENAME` or `COLUMNS()`. */
function drawStarExpressionQuery(draft: Draft): Query {
  const { schema, dice } = draft
  const { name, columns, rows }: QueryTable = dice.pick(schema.tables)
  const [one, other] = [dice.pick(columns), dice.pick(columns.filter(isExact))]
  const value = wrapInTry(
    drawTypedExpression(other.type, buildSchemaScope(schema, columns), 1, dice),
  )
  const [feature, list] = dice.pick([
    ['star-exclude', `* EXCLUDE (${one.sql})`],
    ['star-replace', `* REPLACE (${value} AS ${other.sql})`],
    ['star-rename', `* RENAME (${one.sql} AS renamed)`],
    ['columns-by-pattern', `COLUMNS('^i$|${one.sql}')`],
    ['columns-by-pattern', `COLUMNS(lambda c: c LIKE '%i%')`],
    ['columns-in-call', `max(COLUMNS(['i', '${other.sql}']))`],
    ['columns-in-call', `count(COLUMNS(* EXCLUDE (${one.sql})))`],
  ])
  recordFeature(draft, feature)
  const where = rows > RESULT_ROWS_MAX ? ' WHERE i % 97 = 1' : ''
  return buildQuery(`SELECT ${list} FROM ${name}${where}`, BAG)
}

/**
 * Draws DESCRIBE, SUMMARIZE or EXPLAIN for a query. A query plan is engine-specific, so only its
 * result columns are compared.
 */
function drawDescribeOrExplainQuery(draft: Draft): Query {
  const { dice } = draft
  const verb = dice.pick(['DESCRIBE', 'SUMMARIZE', 'EXPLAIN', 'EXPLAIN ANALYZE'])
  recordFeature(draft, verb.toLowerCase().replace(' ', '-'))
  const { sql } = drawBlock(draft, dice.below(2))
  return buildQuery(`${verb} ${sql}`, verb === 'DESCRIBE' ? TOTAL : undefined)
}
