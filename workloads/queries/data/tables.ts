import {
  type Dice,
  drawSome,
  type Operand,
  pickSome,
  reach,
  shuffle,
} from '../../../src/building-blocks.js'
import type { Domain } from '../world.js'
import { sendChange, type World } from '../world.js'
import { drawCells, drawDistribution, getDomain } from './domains.js'

/** Servers often lack these types. A separate table keeps the other queries running. */
const NEWER_TYPES = new Set(['variant', 'geometry', 'timens', 'bignum'])
/** Types that every case has, because most functions take them. */
const COMMON_TYPES = ['i32', 'text', 'f64', 'bool', 'date', 'dec', 'i64', 'ts']
/** Types for which most operators have separate code. */
const SPECIAL_TYPES = ['text', 'text', 'struct', 'deep', 'i32[]', 'struct[]', 'nocase', 'tstz']
const INDEXED = new Set(['i32', 'text', 'date', 'i64', 'dec', 'ts'])

const ROWS_MAX = 20
const DENSE_ROWS_MAX = 12
/** More than one vector of DuckDB, which holds 2048 rows. */
const LARGE_COUNTS = [2049, 2100, 3000, 4096, 4500]
/** More than a word of a validity mask, and too many for DuckDB's nested-loop joins. */
const MEDIUM_COUNTS = [65, 70, 100]
const COLUMNS_MIN = 3
const COLUMNS_SPREAD = 6

interface DrawnColumn {
  readonly name: string
  readonly domain: Domain
  readonly isNullable: boolean
  readonly cells: readonly string[]
}

/**
 * Chooses the types and rows that the queries need: tables are mostly small, some empty, some larger
 * than a vector.
 */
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
  const types = Array.from({ length: 2 + dice.below(2) }, () =>
    dice.pick(dice.pick([COMMON_TYPES, COMMON_TYPES, SPECIAL_TYPES, old])),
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

interface TableLayout {
  readonly index: number
  /** The column types, in addition to the INTEGER column that every table has. */
  readonly types: readonly string[]
  readonly hasKey: boolean
}

const KEY: Operand = { sql: 'k', type: 'i32', hasEdges: false, values: ['1', '2', '3', '4'] }

function createTable(world: World, { index, types, hasKey }: TableLayout, dice: Dice): void {
  const name = `t${index}`
  const columns = ['i32', ...new Set(types)].map((key, at): DrawnColumn => {
    const [domain, isNullable] = [getDomain(world, key, dice), dice.chance(4, 5)]
    return {
      name: at === 0 ? 'i' : deriveColumnName(key),
      domain,
      isNullable,
      cells: drawCells(domain, isNullable, dice),
    }
  })
  const isPrimary = hasKey && dice.chance(1, 2)
  const definitions = [
    ...(hasKey ? [`k INTEGER ${isPrimary ? 'PRIMARY KEY' : 'NOT NULL UNIQUE'}`] : []),
    ...columns.map(
      (one) => `${one.name} ${one.domain.type.sql}${one.isNullable ? '' : ' NOT NULL'}`,
    ),
  ]
  sendChange(
    world,
    `CREATE ${world.isTemporary ? 'TEMP ' : ''}TABLE ${name} (${definitions.join(', ')})`,
  )
  const rows = drawRowCount(world, index, dice)
  if (rows > 0)
    sendChange(world, `INSERT INTO ${name} ${drawContents(columns, { hasKey, rows }, dice)}`)
  const indexed = dice.chance(1, 3)
    ? pickSome(
        dice,
        columns.filter(({ domain }) => INDEXED.has(domain.type.key)),
        dice.pick([1, 2]),
      )
    : []
  const key =
    rows > ROWS_MAX
      ? { ...KEY, values: [1, 2, rows >> 1, 2047 % rows, 2048 % rows, rows - 1].map(String) }
      : KEY
  world.tables.push({
    name,
    columns: [
      ...(hasKey ? [key] : []),
      ...columns.map((column) => toOperand(column.name, column.domain)),
    ],
    keys: hasKey ? ['k'] : undefined,
    rows,
    changeable: columns.filter(({ isNullable }) => isNullable).map((column) => column.name),
    hasIndex: indexed.length > 0,
  })
  if (indexed.length === 0) return
  reach(world, 'index')
  sendChange(
    world,
    `CREATE INDEX ${name}_index ON ${name} (${indexed.map((one) => one.name).join(', ')})`,
  )
}

export function toOperand(sql: string, { type, hasEdges, values }: Domain): Operand {
  return { sql, type: type.key, hasEdges, values }
}

/** Names a column after its type, which makes findings easier to read. */
function deriveColumnName(key: string): string {
  return key === 'i32' ? 'j' : `c_${key.replaceAll('[]', 's').replaceAll(/\W/g, '_')}`
}

function drawRowCount(world: World, index: number, dice: Dice): number {
  if (index > 0 && dice.chance(1, 30)) {
    reach(world, 'empty-table')
    return 0
  }
  if (index === 0 && dice.chance(1, 5)) {
    reach(world, 'large-table')
    return dice.pick(LARGE_COUNTS)
  }
  if (dice.chance(1, 10)) return dice.pick(MEDIUM_COUNTS)
  if (index > 0 && dice.chance(1, 10)) return 1 + dice.below(3)
  return 5 + dice.below((world.swarm.isDense ? DENSE_ROWS_MAX : ROWS_MAX) - 4)
}

function drawContents(
  columns: readonly DrawnColumn[],
  { hasKey, rows }: { readonly hasKey: boolean; readonly rows: number },
  dice: Dice,
): string {
  if (rows > ROWS_MAX) {
    const values = columns.map(({ domain, cells }) =>
      drawDistribution(domain, cells, { rows, dice }),
    )
    const key = dice.pick(['r.i', 'r.i', `${rows - 1} - r.i`])
    return `SELECT ${[...(hasKey ? [key] : []), ...values].join(', ')} FROM range(${rows}) AS r(i)`
  }
  const tuples = Array.from({ length: rows }, (_, row) => {
    const values = columns.map(({ cells }) => dice.pick(cells))
    return `(${[...(hasKey ? [String(row + 1)] : []), ...values].join(', ')})`
  })
  return `VALUES ${shuffle(dice, tuples).join(', ')}`
}
