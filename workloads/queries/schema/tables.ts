import {
  type Dice,
  drawSome,
  formatCastLiteral,
  type Operand,
  QUERY_TYPES,
  type QueryType,
  reach,
} from '../../../src/building-blocks.js'
import { sendChange, type World } from '../world.js'

/** Servers often lack these types. A separate table keeps the other queries running. */
const NEWER_TYPES = new Set(['variant', 'geometry', 'timens', 'bignum'])
/** Types that every case has, because most functions take them. */
const COMMON_TYPES = ['i32', 'text', 'f64', 'bool', 'date', 'dec', 'i64', 'ts']
const INDEXED = new Set(['i32', 'text', 'date', 'i64', 'dec', 'ts'])

const ROWS_MAX = 30
const DENSE_ROWS_MAX = 8
/** More than one vector of DuckDB, which holds 2048 rows. */
const LARGE_MIN = 2100
const LARGE_SPREAD = 1500
const COLUMNS_MIN = 3
const COLUMNS_SPREAD = 6

interface DrawnColumn extends Operand {
  readonly definition: string
  readonly isNullable: boolean
  readonly values: readonly string[]
}

/** Creates and fills tables: mostly small ones, some empty, some larger than a vector. */
export function createTables(world: World, dice: Dice): void {
  const available = world.swarm.vocabulary.types.map(({ key }) => key)
  const layouts = (world.swarm.isDense ? drawDenseLayouts : drawWideLayouts)(available, dice)
  for (const [index, types] of layouts.entries())
    createTable(world, { index, types, hasKey: index === 0 || dice.chance(1, 2) }, dice)
  world.tables.sort((a, b) => Number(b.keys !== undefined) - Number(a.keys !== undefined))
}

/** All tables have the same few types, so that any two can be joined. */
function drawDenseLayouts(available: readonly string[], dice: Dice): readonly string[][] {
  const old = available.filter((key) => !NEWER_TYPES.has(key))
  const types = drawSome(
    dice.chance(2, 3) ? [...COMMON_TYPES, 'text'] : old,
    1 + dice.below(3),
    dice,
  )
  return Array.from({ length: 2 + dice.below(2) }, () => [...types])
}

function drawWideLayouts(available: readonly string[], dice: Dice): readonly string[][] {
  const old = available.filter((key) => !NEWER_TYPES.has(key))
  const young = available.filter((key) => NEWER_TYPES.has(key))
  const count = 2 + dice.below(2)
  const layouts = Array.from({ length: count }, (_, index) => [
    ...COMMON_TYPES.filter((_, at) => at % count === index),
    ...drawSome(old, COLUMNS_MIN + dice.below(COLUMNS_SPREAD), dice),
  ])
  return dice.chance(1, 2) ? [...layouts, [...drawSome(young, 1, dice), dice.pick(old)]] : layouts
}

/** Keeps up to four values, and makes none, some, most or all rows NULL. */
function shrinkDomain(column: DrawnColumn, dice: Dice): DrawnColumn {
  const present = drawSome(
    column.values.filter((value) => value !== 'NULL'),
    dice.pick([1, 2, 3, 3, 4]),
    dice,
  )
  if (!column.isNullable) return { ...column, values: present }
  if (dice.chance(1, 12)) return { ...column, values: ['NULL'] }
  return { ...column, values: [...present, ...Array<string>(dice.pick([0, 1, 1, 5])).fill('NULL')] }
}

interface TableLayout {
  readonly index: number
  /** The column types, in addition to the INTEGER column that every table has. */
  readonly types: readonly string[]
  readonly hasKey: boolean
}

function createTable(world: World, { index, types, hasKey }: TableLayout, dice: Dice): void {
  const name = `t${index}`
  const draw = (key: string) => drawColumn(QUERY_TYPES.get(key) as QueryType, dice)
  const drawn = [{ ...draw('i32'), sql: 'i' }, ...[...new Set(types)].map(draw)]
  const columns = world.swarm.isDense ? drawn.map((column) => shrinkDomain(column, dice)) : drawn
  const definitions = [
    ...(hasKey ? [dice.chance(1, 2) ? 'k INTEGER PRIMARY KEY' : 'k INTEGER UNIQUE NOT NULL'] : []),
    ...columns.map(({ sql, definition }) => `${sql} ${definition}`),
  ]
  const kind = world.isTemporary ? 'TEMP TABLE' : 'TABLE'
  sendChange(world, `CREATE ${kind} ${name} (${definitions.join(', ')})`)
  const rows = fillTable(world, { name, columns, hasKey, index }, dice)
  const key: Operand = { sql: 'k', type: 'i32', hasEdges: false }
  world.tables.push({
    name,
    columns: [
      ...(hasKey ? [key] : []),
      ...columns.map(({ sql, type, hasEdges }) => ({ sql, type, hasEdges })),
    ],
    keys: hasKey ? ['k'] : undefined,
    rows,
    changeable: columns.filter(({ isNullable }) => isNullable).map(({ sql }) => sql),
  })
  const indexed = dice.pick(columns)
  if (INDEXED.has(indexed.type) && dice.chance(2, 3)) {
    reach(world, 'index')
    sendChange(world, `CREATE INDEX ${name}_${indexed.sql} ON ${name} (${indexed.sql})`)
  }
}

/** Names a column after its type, so that NATURAL JOIN and USING find matching columns across tables. */
function deriveColumnName({ key }: QueryType): string {
  return key === 'i32' ? 'j' : `c_${key.replaceAll('[]', 's').replaceAll(/\W/g, '_')}`
}

function drawColumn(type: QueryType, dice: Dice): DrawnColumn {
  const sql = deriveColumnName(type)
  const hasEdges = type.edges.length > 0 && dice.chance(1, 4)
  const isNullable = dice.chance(4, 5)
  const values = listColumnLiterals(type, hasEdges, isNullable)
  const constraint = isNullable ? '' : ' NOT NULL'
  return {
    sql,
    type: type.key,
    hasEdges,
    isNullable,
    values,
    definition: `${type.sql}${constraint}`,
  }
}

/** Types whose literals need no cast, even in a list with literals that have one. */
const PLAIN = /^(?:bool|i32|i64|f64|dec|text|blob|uuid|date|ts|tstz|time|i32\[\]|text\[\])$/

const known = new Map<string, readonly string[]>()

function listColumnLiterals(
  type: QueryType,
  hasEdges: boolean,
  isNullable: boolean,
): readonly string[] {
  const key = `${type.key} ${hasEdges} ${isNullable}`
  const usual = type.usual.map((one) => (PLAIN.test(type.key) ? one : formatCastLiteral(type, one)))
  const edges = hasEdges ? type.edges.map((one) => formatCastLiteral(type, one)) : []
  const all = [...usual, ...edges]
  const values = known.get(key) ?? [...all, ...(isNullable ? ['NULL'] : [])]
  known.set(key, values)
  return values
}

interface TableToFill extends Omit<TableLayout, 'types'> {
  readonly name: string
  readonly columns: readonly DrawnColumn[]
}

function fillTable(
  world: World,
  { name, columns, hasKey, index }: TableToFill,
  dice: Dice,
): number {
  if (index > 0 && dice.chance(1, 10)) {
    reach(world, 'empty-table')
    return 0
  }
  if (hasKey && dice.chance(1, world.swarm.isDense ? 16 : 5)) {
    reach(world, 'large-table')
    const rows = LARGE_MIN + dice.below(LARGE_SPREAD)
    const values = columns.map(({ type, values }, at) => {
      const list = `[${values.join(', ')}]::${QUERY_TYPES.get(type)?.sql}[]`
      return `(${list})[1 + (r.i * ${at + 2} + r.i // ${at + 3}) % ${values.length}]`
    })
    sendChange(
      world,
      `INSERT INTO ${name} SELECT ${['r.i', ...values].join(', ')} FROM range(${rows}) AS r(i)`,
    )
    return rows
  }
  const rows = world.swarm.isDense ? 1 + dice.below(DENSE_ROWS_MAX) : 3 + dice.below(ROWS_MAX - 2)
  const tuples = Array.from({ length: rows }, (_, row) => {
    const values = columns.map(({ values }) => dice.pick(values))
    return `(${[...(hasKey ? [String(row + 1)] : []), ...values].join(', ')})`
  })
  sendChange(world, `INSERT INTO ${name} VALUES ${tuples.join(', ')}`)
  return rows
}
