import { RETURNED } from '../../comparisons.js'
import { pickAny, pickSome, shuffle } from '../../swarm.js'
import type { DrawnWrite, Operation, Write } from '../operation.js'
import {
  drawCondition,
  drawExpression,
  drawFilter,
  drawNumbered,
  drawPresent,
  typed,
} from '../pools/expressions.js'
import { isExact } from '../pools/types.js'
import {
  type Column,
  hasForeignKey,
  hasSequence,
  isInKey,
  listNames,
  listStored,
  MANY_ROWS,
  qualify,
  type Scene,
  selectAll,
} from '../scene.js'
import { type Part, q, words } from '../sql.js'
import { drawCell, drawColumns, drawRows, drawSet, drawSource, type Source } from './rows.js'

/** Above DuckLake's inlining limit, and around the sizes of index nodes, of batches and of DuckDB's vectors. */
const BULK_COUNTS = [11, 17, 49, 65, 101, 257, 1001, 2047, 2049]
const LAKE_COUNTS = BULK_COUNTS.slice(0, 3)

export const INSERT: Write = { name: 'insert', kind: 'insert', weight: 12, draw: drawInsert }

/** Every form of INSERT, UPDATE, DELETE and MERGE. */
export const WRITES: readonly Write[] = [
  INSERT,
  { name: 'insert-select', kind: 'insert', weight: 2, draw: drawInsertSelect },
  { name: 'write-many', kind: 'insert', weight: 1, draw: drawBulkInsert },
  { name: 'upsert', kind: 'change', weight: 8, needs: ['on-conflict'], draw: drawUpsert },
  { name: 'update', kind: 'change', weight: 12, draw: drawUpdate },
  { name: 'update-from', kind: 'change', weight: 2, draw: drawUpdateFrom },
  { name: 'key-update', kind: 'change', weight: 3, needs: ['on-conflict'], draw: drawKeyUpdate },
  { name: 'delete', kind: 'change', weight: 10, draw: drawDelete },
  { name: 'delete-using', kind: 'change', weight: 2, draw: drawDeleteUsing },
  { name: 'merge', kind: 'change', weight: 7, draw: drawMerge },
  { name: 'truncate', kind: 'change', weight: 1, draw: drawTruncate },
]

export function toOperation({ draw, ...write }: Write): Operation {
  return {
    ...write,
    run: (turn) => {
      const { sql, compare } = draw(turn) ?? {}
      if (sql) turn.send(sql, compare && { compare })
    },
  }
}

/** Adds RETURNING in some episodes. With a source, an unqualified column could be ambiguous. */
function finish(scene: Scene, clauses: readonly Part[], alias?: string): DrawnWrite {
  const { language, table, dice } = scene
  const sql = words(...clauses)
  if (!language.has('returning') || table.countRows() >= MANY_ROWS || !scene.uses('returning', 4))
    return { sql }
  const columns = pickSome(dice, table.columns)
  const list = alias
    ? listNames(qualify(alias, columns))
    : dice.chance(1, 2)
      ? selectAll(scene)
      : listNames(columns)
  const returning = q`${sql} RETURNING ${list}`
  // It looks like a query, and must write even if nothing reads its rows.
  const isInCte = language.has('write-in-cte') && scene.uses('write-in-cte')
  return {
    sql: isInCte
      ? q`WITH written AS (${returning}) SELECT ${dice.pick(['* FROM written', '1 AS one'])}`
      : returning,
    compare: RETURNED,
  }
}

function drawValues(scene: Scene, colliding?: readonly string[]): Part {
  const { table, dice, language } = scene
  const some = drawColumns(scene)
  // Rows that leave a key to its default would collide with each other, and PostgreSQL also checks the defaults of a row that collides.
  const isNeeded = ({ name, isRequired }: Column): boolean =>
    colliding !== undefined && (colliding.includes(name) || (language.isShared && !!isRequired))
  const stored = listStored(table)
  const lacksOne = stored.some((one) => isNeeded(one) && !listNames(some).includes(one.name))
  const columns = lacksOne ? stored : some
  const count = table.countRows() === 0 ? 2 + dice.below(4) : undefined
  // The order of a query's rows decides a tie, and a node may change it.
  const isQuery =
    (scene.allowsTies && colliding && dice.chance(2, 3)) ||
    (!hasSequence(table) && scene.uses('rows-from-union', 5))
  const rows = drawRows(scene, columns, { count, colliding }).map((row) =>
    row.map((value, at) => {
      const column = columns[at]
      if (isQuery) return typed(value)
      if (!column || column.allowed || colliding || dice.chance(7, 8)) return value
      return column.hasDefault && dice.chance(2, 3)
        ? 'DEFAULT'
        : drawExpression(scene, column.type, [])
    }),
  )
  const isComplete = listNames(columns).join() === listNames(stored).join()
  const hasList = !isComplete || table.isVolatile || language.isShared || dice.chance(2, 3)
  const source = isQuery
    ? words(...rows.map((row, at) => words(at > 0 && 'UNION ALL', q`SELECT ${row}`)))
    : q`VALUES ${rows.map((row) => q`(${row})`)}`
  return words(hasList && q`(${listNames(columns)})`, source)
}

function drawInsert(scene: Scene): DrawnWrite {
  const body =
    scene.table.countRows() > 0 && scene.uses('default-values', 12)
      ? 'DEFAULT VALUES'
      : drawValues(scene)
  return finish(scene, ['INSERT INTO', scene.table.name, body])
}

function drawInsertSelect(scene: Scene): DrawnWrite | undefined {
  const { table, tables, dice, language } = scene
  const other = dice.pick(tables)
  const columns = drawColumns(scene, false)
  if (other.countRows() >= MANY_ROWS) return undefined
  const items = columns.map((one) => {
    // A value without a cast gets the type of its column.
    const isValue = one.allowed || dice.chance(1, 3)
    return q`${isValue ? drawCell(scene, one) : drawExpression(scene, one.type, other.columns, dice.below(2))} AS ${one.name}`
  })
  const target =
    !language.isShared && scene.uses('insert-by-name') ? 'BY NAME' : q`(${listNames(columns)})`
  const filter = dice.chance(2, 3) && q`WHERE ${drawCondition(scene, other.columns)}`
  return finish(scene, [
    'INSERT INTO',
    table.name,
    target,
    q`SELECT ${items} FROM ${other.name}`,
    filter,
  ])
}

function drawBulkInsert(scene: Scene): DrawnWrite | undefined {
  const { table, dice, language } = scene
  const columns = drawColumns(scene, false)
  const items = columns.map((one) => {
    const drawConstant = (): Part => typed(drawCell(scene, one))
    const numbered = !one.allowed && drawNumbered(scene, one.type)
    if (isInKey(table, one) || (numbered && dice.chance(1, 2))) return numbered
    // CASE does not support fixed-size arrays.
    if (/\[\d/.test(one.type) || dice.chance(1, 3)) return drawConstant()
    return q`CASE WHEN i % ${String(dice.pick([2, 3, 97]))} = 1 THEN ${drawConstant()} ELSE ${drawConstant()} END`
  })
  if (table.countRows() >= MANY_ROWS || !items.every(Boolean)) return undefined
  const count = dice.pick(language.isLake ? LAKE_COUNTS : BULK_COUNTS)
  return {
    sql: q`INSERT INTO ${table.name} (${listNames(columns)}) SELECT ${items} FROM generate_series(1, ${String(count)}) AS r(i)`,
  }
}

function drawUpsert(scene: Scene): DrawnWrite | undefined {
  const { table, dice, language } = scene
  const key = pickAny(dice, table.keys)
  // PostgreSQL also checks the rows that an upsert skips.
  if (!key || (language.isShared && table.definition.includes('CHECK'))) return undefined
  const values = drawValues(scene, key)
  if (!language.isShared && dice.chance(1, 3))
    return finish(scene, [
      'INSERT OR',
      dice.pick(['REPLACE', 'REPLACE', 'IGNORE']),
      'INTO',
      table.name,
      values,
    ])
  const scope = ['excluded', 'x'].flatMap((alias) => qualify(alias, listStored(table)))
  const set = dice.chance(3, 4) && drawSet(scene, scope)
  const needsTarget = set && (language.isShared || table.keys.length > 1)
  const target = (needsTarget || dice.chance(1, 2)) && q`(${shuffle(dice, key)})`
  if (!set)
    return finish(scene, ['INSERT INTO', table.name, values, 'ON CONFLICT', target, 'DO NOTHING'])
  const filter = dice.chance(1, 4) && q`WHERE ${drawCondition(scene, scope)}`
  return {
    sql: words(
      'INSERT INTO',
      table.name,
      'AS x',
      values,
      'ON CONFLICT',
      target,
      'DO UPDATE',
      set,
      filter,
    ),
  }
}

function drawUpdate(scene: Scene): DrawnWrite | undefined {
  const { table, dice } = scene
  const set = drawSet(scene, table.columns)
  const filter = dice.chance(3, 4) && q`WHERE ${drawFilter(scene)}`
  return set ? finish(scene, ['UPDATE', table.name, set, filter]) : undefined
}

/** Changes one key, or swaps two, which only DuckDB can. */
function drawKeyUpdate(scene: Scene): DrawnWrite | undefined {
  const { table, dice, language } = scene
  const column = pickAny(
    dice,
    listStored(table).filter((one) => isInKey(table, one) && isExact(one.type)),
  )
  if (!column) return undefined
  const { name } = column
  const [first, second] = [drawPresent(scene, column), drawPresent(scene, column)]
  const change =
    !language.isShared && dice.chance(1, 4)
      ? q`CASE WHEN ${name} = ${first} THEN ${typed(second)} ELSE ${typed(first)} END WHERE ${name} IN (${[first, second]})`
      : q`${drawCell(scene, column)} WHERE ${name} = ${first}`
  return finish(scene, [`UPDATE ${table.name} SET ${name} =`, change])
}

function drawDelete(scene: Scene): DrawnWrite {
  return finish(scene, [
    'DELETE FROM',
    scene.table.name,
    scene.dice.chance(15, 16) && q`WHERE ${drawFilter(scene)}`,
  ])
}

function drawTruncate({ table, tables, dice, language }: Scene): DrawnWrite | undefined {
  // PostgreSQL rejects it for a parent, even if no row is referenced.
  if (language.isShared && tables.some(hasForeignKey)) return undefined
  return { sql: words('TRUNCATE', dice.chance(1, 3) && 'TABLE', table.name) }
}

/** The WITH clause, if the source is in one, and the relation to join. */
function placeSource(scene: Scene, { query }: Source): readonly [Part, Part] {
  return scene.uses('write-with-cte')
    ? [q`WITH s AS (${query})`, 's']
    : [undefined, q`(${query}) AS s`]
}

function printJoin({ key, joined }: Source): string {
  return `x.${key.name} = ${joined}`
}

function drawJoin(scene: Scene, source: Source): Part {
  return words(
    printJoin(source),
    scene.dice.chance(1, 2) && q`AND ${drawCondition(scene, source.columns)}`,
  )
}

function drawUpdateFrom(scene: Scene): DrawnWrite | undefined {
  const source = drawSource(scene)
  const set = source && drawSet(scene, source.columns)
  if (!source || !set) return undefined
  const [cte, relation] = placeSource(scene, source)
  return finish(
    scene,
    [
      cte,
      `UPDATE ${scene.table.name} AS x`,
      set,
      'FROM',
      relation,
      'WHERE',
      drawJoin(scene, source),
    ],
    'x',
  )
}

function drawDeleteUsing(scene: Scene): DrawnWrite | undefined {
  const source = drawSource(scene)
  if (!source) return undefined
  const [cte, relation] = placeSource(scene, source)
  return finish(
    scene,
    [cte, `DELETE FROM ${scene.table.name} AS x USING`, relation, 'WHERE', drawJoin(scene, source)],
    'x',
  )
}

function drawMerge(scene: Scene): DrawnWrite | undefined {
  const { table, dice, language } = scene
  const { isShared, isLake } = language
  const isShort = !isShared && !table.isVolatile && scene.uses('merge-shorthand')
  const source = drawSource(scene, isShort)
  // In PostgreSQL, the order of the rows decides whether one branch frees a key for another.
  if (!source || (isShared && table.keys.some((key) => !key.includes(source.key.name))))
    return undefined
  const own = qualify('x', table.columns)
  const drawChange = (scope: Source['columns']): Part => {
    const set = dice.chance(2, 3) && drawSet(scene, scope)
    return set ? q`UPDATE ${set}` : 'DELETE'
  }
  const drawInsertion = (): Part => {
    const columns = isShared ? listStored(table) : drawColumns(scene, false)
    const items = columns.map((one) => {
      if (one.name === source.key.name) return source.joined
      return source.isAligned ? `s.${one.name}` : drawExpression(scene, one.type, source.columns, 0)
    })
    return isShort
      ? dice.pick(['INSERT', 'INSERT *', 'INSERT BY NAME'])
      : q`INSERT (${listNames(columns)}) VALUES (${items})`
  }
  // PostgreSQL 15 has no BY SOURCE. DuckLake allows only one UPDATE or DELETE.
  const isBySource = !isShared && scene.uses('merge-by-source', 4)
  const both = [...source.columns, ...own]
  const matched = isShort
    ? dice.pick(['UPDATE', 'UPDATE SET *', 'UPDATE BY NAME'])
    : drawChange(both)
  const branches = [
    !isLake &&
      dice.chance(1, 3) &&
      q`WHEN MATCHED AND ${drawCondition(scene, both)} THEN ${dice.chance(1, 4) ? 'DO NOTHING' : drawChange(both)}`,
    !(isLake && isBySource) && q`WHEN MATCHED THEN ${matched}`,
    dice.chance(3, 4) && q`WHEN NOT MATCHED THEN ${drawInsertion()}`,
    isBySource &&
      q`WHEN NOT MATCHED BY SOURCE AND ${drawCondition(scene, own)} THEN ${drawChange(own)}`,
  ]
  const [cte, relation] = placeSource(scene, source)
  const merge = words(
    cte,
    `MERGE INTO ${table.name} AS x USING`,
    relation,
    'ON',
    printJoin(source),
    ...branches,
  )
  // After an update BY SOURCE, RETURNING shows uninitialized memory: https://github.com/duckdb/duckdb/issues/24666
  const returns =
    !isShared && !isBySource && language.has('returning') && scene.uses('returning', 4)
  return returns
    ? { sql: q`${merge} RETURNING merge_action, ${listNames(table.columns)}`, compare: RETURNED }
    : { sql: merge }
}
