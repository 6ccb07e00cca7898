import { ANY_ORDER, ONE_ROW, ORDERED } from '../../comparisons.js'
import { pickSome, shuffle } from '../../swarm.js'
import { drawBlock, RESULT_ROWS_MAX } from '../blocks.js'
import { drawPredicate, drawWhere } from '../conditions.js'
import {
  buildSchemaScope,
  type Draft,
  drawOrder,
  type QueryTable,
  recordFeature,
  selectFrom,
} from '../draft.js'
import { drawBooleanExpression, drawTypedExpression, wrapInTry } from '../expressions.js'
import { isExact } from '../functions/types.js'
import { addAlias, drawKeyedSource } from '../relations.js'
import { buildQuery, type Query } from './query.js'
import { finishQuery } from './selects.js'

/** Draws a query form that is specific to DuckDB or cannot be nested in other queries. */
export function drawSpecialFormQuery(draft: Draft): Query | undefined {
  const { dice } = draft
  const kinds = [
    drawUnnestQuery,
    drawTableSampleQuery,
    drawRowidQuery,
    drawPositionalJoinQuery,
    drawStarExpressionQuery,
    drawStarExpressionQuery,
    drawDescribeOrExplainQuery,
  ]
  return dice.pick(kinds)(draft)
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
  return buildQuery(
    `SELECT ${key} AS x0, unnest(${list}${how}) FROM ${from.sql}${where}`,
    ANY_ORDER,
  )
}

/** Samples either all rows or none, so that the result is deterministic. */
function drawTableSampleQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'sample')
  const { name, columns } = dice.pick(schema.tables.filter(({ isFile }) => !isFile))
  const size = dice.pick(['100%', '0%', '100000 ROWS'])
  const method = size.endsWith('%') ? dice.pick(['bernoulli', 'system']) : 'reservoir'
  const sample = `${method}(${size}) REPEATABLE (${dice.below(100)})`
  const list = `count(*) AS n, count(${dice.pick(columns).sql}) AS m`
  const condition = drawBooleanExpression(buildSchemaScope(schema, columns), 2, dice)
  return buildQuery(
    `SELECT ${list} FROM ${name} ${dice.pick([`TABLESAMPLE ${sample} WHERE ${condition}`, `WHERE ${condition} USING SAMPLE ${sample}`])}`,
    ONE_ROW,
  )
}

/** Row ids are nondeterministic, so these queries rely only on their being unique. */
function drawRowidQuery(draft: Draft): Query {
  const { schema, dice } = draft
  recordFeature(draft, 'rowid')
  const { name, columns } = dice.pick(schema.tables.filter(({ isFile }) => !isFile))
  const condition = drawBooleanExpression(buildSchemaScope(schema, columns), 2, dice)
  const some = `SELECT rowid FROM ${name} WHERE ${condition}`
  const kinds = [
    `SELECT count(DISTINCT rowid) AS n, count(*) AS m FROM ${name} WHERE ${condition}`,
    `SELECT count(*) AS n FROM ${name} AS a JOIN (${some}) AS b ON a.rowid = b.rowid`,
    `SELECT count(*) AS n FROM ${name} WHERE rowid IN (${some})`,
  ]
  return buildQuery(dice.pick(kinds), ONE_ROW)
}

/** Both inputs are sorted, so that each row has a defined partner. */
function drawPositionalJoinQuery(draft: Draft): Query {
  const { dice } = draft
  recordFeature(draft, 'join-positional')
  const side = () => {
    const { sql, columns, keys = [] } = drawKeyedSource(draft)
    const rows = 1 + dice.below(20)
    const block = selectFrom(
      pickSome(dice, columns, 2),
      `${sql} ${drawOrder(keys, dice)} LIMIT ${rows}`,
      rows,
    )
    return addAlias(draft, `(${block.sql})`, block)
  }
  const [left, right] = [side(), side()]
  const columns = [...left.columns, ...right.columns]
  const where = dice.chance(1, 2) ? ` WHERE ${drawPredicate(draft, columns)}` : ''
  return finishQuery(
    draft,
    selectFrom(columns, `${left.sql} POSITIONAL JOIN ${right.sql}${where}`, left.rows + right.rows),
  )
}

/** Selects columns with `* EXCLUDE`, `* REPLACE`, `* RENAME` or `COLUMNS()`. */
function drawStarExpressionQuery(draft: Draft): Query {
  const { schema, dice } = draft
  const { name, columns, keys, rows }: QueryTable = dice.pick(schema.tables)
  const [one, other] = [dice.pick(columns), dice.pick(columns.filter(isExact))]
  const value = wrapInTry(
    drawTypedExpression(other.type, buildSchemaScope(schema, columns), 1, dice),
  )
  const [excluded, renamed] = shuffle(
    dice,
    columns.filter((column) => column !== other),
  )
  const modifiers = [
    excluded && `EXCLUDE (${excluded.sql})`,
    `REPLACE (${value} AS ${other.sql})`,
    renamed && `RENAME (${renamed.sql} AS renamed)`,
  ]
  const star = (needed: number) =>
    ['*', ...modifiers.filter((sql, at) => sql && (at === needed || dice.chance(1, 3)))].join(' ')
  const [feature, list] = dice.pick([
    ['star-exclude', star(0)],
    ['star-replace', star(1)],
    ['star-rename', star(2)],
    ['columns-by-pattern', `COLUMNS('^i$|${one.sql}')`],
    ['columns-by-pattern', `COLUMNS(lambda c: c LIKE '%i%')`],
    ['columns-in-call', `max(COLUMNS(['i', '${other.sql}']))`],
    ['columns-in-call', `count(COLUMNS(* EXCLUDE (${one.sql})))`],
  ])
  recordFeature(draft, feature)
  const where = rows > RESULT_ROWS_MAX ? ` WHERE ${keys?.[0] ?? 'i'} % 97 = 1` : ''
  return buildQuery(
    `${shuffle(dice, [`SELECT ${list}`, `FROM ${name}`]).join(' ')}${where}`,
    ANY_ORDER,
  )
}

/**
 * Draws DESCRIBE, SUMMARIZE or EXPLAIN for a query. A query plan is engine-specific, so only its
 * result columns are compared.
 */
function drawDescribeOrExplainQuery(draft: Draft): Query {
  const { dice } = draft
  const verb = dice.pick(['DESCRIBE', 'SUMMARIZE', 'EXPLAIN', 'EXPLAIN ANALYZE'])
  recordFeature(draft, verb.toLowerCase().replace(' ', '-'))
  // A server may replicate EXPLAIN like a write, and other nodes lack the file.
  const tables = draft.schema.tables.filter(({ isFile }) => !isFile)
  const { sql } = drawBlock({ ...draft, schema: { ...draft.schema, tables } }, dice.below(2))
  return buildQuery(`${verb} ${sql}`, verb === 'DESCRIBE' ? ORDERED : undefined)
}
