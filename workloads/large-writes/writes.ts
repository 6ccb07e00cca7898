import { type Dice, freshNumber, reach, type Statement } from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'
import { addWriteStatement, readSums, readText } from './world.js'

const ROWS = 100_000
/** Enough to span three DuckDB row groups of 122,880 rows. */
const ROWS_OF_GROUPS = 260_000
const GROUP_ENDS = [122_880, 245_760]

function addPopulatedTable(
  world: PlanState,
  rows: number,
  columns = '(k INTEGER, v INTEGER)',
): string {
  const table = `t${freshNumber(world)}`
  addWriteStatement(world, `CREATE TABLE ${table} ${columns}`)
  addWriteStatement(
    world,
    `INSERT INTO ${table} SELECT i, i % 10 FROM generate_series(1, ${rows}::BIGINT) AS r(i)`,
  )
  return table
}

export function updateMany(world: PlanState, dice: Dice): void {
  reach(world, 'update-100000')
  const isKeyed = dice.chance(1, 2)
  const table = addPopulatedTable(
    world,
    ROWS,
    isKeyed ? '(k INTEGER PRIMARY KEY, v INTEGER)' : undefined,
  )
  addWriteStatement(world, `UPDATE ${table} SET v = v + k % 7`)
  readSums(world, table, dice)
  addWriteStatement(world, `UPDATE ${table} SET v = -v WHERE k % ${2 + dice.below(9)} = 1`)
  readSums(world, table, dice)
}

export function deleteAcrossGroups(world: PlanState, dice: Dice): void {
  reach(world, 'delete-across-groups')
  const table = addPopulatedTable(world, ROWS_OF_GROUPS)
  const end = dice.pick(GROUP_ENDS)
  const deletions = [
    `k BETWEEN ${end - dice.below(3000)} AND ${end + dice.below(3000)}`,
    `k > ${GROUP_ENDS[0]} AND k <= ${GROUP_ENDS[1]}`,
    `k % ${2 + dice.below(50)} = 0`,
  ]
  addWriteStatement(world, `DELETE FROM ${table} WHERE ${dice.pick(deletions)}`)
  readSums(world, table, dice)
  addWriteStatement(world, `INSERT INTO ${table} VALUES (0, 1)`)
  addWriteStatement(world, `DELETE FROM ${table} WHERE ${dice.pick(deletions)}`)
  readSums(world, table, dice)
}

const TIMES = 1000

export function updateAgain(world: PlanState, dice: Dice): void {
  const table = addPopulatedTable(world, 20)
  const one = `UPDATE ${table} SET v = v + 1 WHERE k < ${2 + dice.below(8)}`
  const ways: readonly (readonly [feature: string, how: Partial<Statement>])[] = [
    ['update-1000-times', {}],
    ['update-1000-times-pipeline', { delivery: 'pipeline' }],
    ['update-1000-times-syncs', { delivery: 'pipeline', wire: { sync: 'each' } }],
  ]
  const [feature, how] = dice.pick(ways)
  reach(world, feature)
  addWriteStatement(world, Array.from({ length: TIMES }, () => one).join('; '), how)
  readSums(world, table, dice)
}

const MEGABYTE = 1_048_576

export function writeLongText(world: PlanState, dice: Dice): void {
  const table = `t${freshNumber(world)}`
  addWriteStatement(world, `CREATE TABLE ${table} (k INTEGER, w VARCHAR)`)
  const length = MEGABYTE - 1 + dice.below(3)
  const text = generateLongText(length, dice)
  const insert = `INSERT INTO ${table} VALUES`
  const params = [{ type: 'VARCHAR', text }]
  if (dice.chance(1, 3)) {
    reach(world, 'literal-1-mib')
    addWriteStatement(world, `${insert} (1, '${text}')`)
  } else {
    const isBinary = world.context.supports('binary-parameters') && dice.chance(1, 2)
    reach(world, isBinary ? 'parameter-1-mib-binary' : 'parameter-1-mib')
    const delivery = dice.pick(['extended', 'prepared'] as const)
    const wire = isBinary ? ({ parameters: 'binary' } as const) : undefined
    addWriteStatement(world, `${insert} (1, $1::VARCHAR)`, { params, delivery, wire })
  }
  addWriteStatement(world, `${insert} (2, 'short')`)
  addWriteStatement(world, `UPDATE ${table} SET w = w || 'ä' || k`)
  readText(world, table)
}

/** Builds a text of consecutive numbers, so that every part of it is distinct. */
function generateLongText(length: number, dice: Dice): string {
  const parts: string[] = []
  for (let at = 0, next = dice.below(1000); at < length; next += 1) {
    const part = `${next} `
    parts.push(part)
    at += part.length
  }
  return parts.join('').slice(0, length)
}
