import {
  columnType,
  type Dice,
  drawValue,
  freshNumber,
  keyOf,
  reach,
  type StatementWriter,
  statement,
  type TrackedColumn,
  type TrackedTable,
  type TypedText,
  withTable,
} from '../../src/building-blocks.js'
import type { Language } from './language.js'
import { type MutationPlanState, say } from './world.js'

const KEY_TYPES = ['INTEGER', 'INTEGER', 'BIGINT', 'VARCHAR', 'UUID', 'DATE', 'DECIMAL(18,2)']
const PLAIN_MIN = 4
const PLAIN_MAX = 8

export function drawTable(
  world: MutationPlanState,
  name: string,
  choice: TableChoice,
): TrackedTable {
  const { dice, keyed } = choice
  const key: TrackedColumn = { name: 'k', type: dice.pick(KEY_TYPES), role: 'key' }
  const unique: TrackedColumn = { name: 'u', type: 'VARCHAR', role: 'unique' }
  const constrained = !keyed ? [] : dice.chance(1, 2) ? [key, unique] : [key]
  const counter: TrackedColumn = { name: 'n', type: 'INTEGER', role: 'counter' }
  const count = PLAIN_MIN + dice.below(PLAIN_MAX - PLAIN_MIN + 1)
  const plain = Array.from({ length: count }, () => drawColumn(world, dice))
  return { name, columns: [...constrained, counter, ...plain] }
}

interface TableChoice {
  readonly dice: Dice
  readonly keyed: boolean
}

export function drawColumn(world: MutationPlanState, dice: Dice): TrackedColumn {
  const type = dice.pick(world.language.types)
  reach(world, type.feature)
  return { name: `c${freshNumber(world)}`, type: type.name, role: 'plain' }
}

/** CREATE TABLE. If the session has a transaction open, other sessions see the table after COMMIT only. */
export function createTable(world: MutationPlanState, table: TrackedTable, by: TableCreator): void {
  const columns = table.columns.map((column) => definition(column, world.language)).join(', ')
  say(world, by.session, statement(`CREATE TABLE ${table.name} (${columns})`, { expect: 'ok' }))
  world.catalog = withTable(world.catalog, table, by.inTransaction ? by.session : undefined)
  world.keys.set(table.name, [])
}

interface TableCreator {
  readonly session: string
  readonly inTransaction: boolean
}

/** The CHECK of the counter column allows values below this. */
const COUNTER_LIMIT = 1_000_000

function definition(
  { name, role, ...column }: TrackedColumn,
  { inColumn, hasKeys }: Language,
): string {
  const type = inColumn(column.type)
  const constraint = (text: string) => (hasKeys ? ` ${text}` : '')
  switch (role) {
    case 'key':
      return `${name} ${type}${constraint('PRIMARY KEY')}`
    case 'unique':
      return `${name} ${type}${constraint('UNIQUE')}`
    case 'counter':
      return `${name} ${type} NOT NULL DEFAULT 7${constraint(`CHECK (${name} < ${COUNTER_LIMIT})`)}`
    case 'plain':
      return `${name} ${type}`
  }
}

/** Key number `n` in the key's type. Different numbers give different keys, in the same order for numbers below 10^6. */
export function keyText(table: TrackedTable, n: number): { type: string; text: string } {
  const type = keyOf(table)?.type ?? 'INTEGER'
  return { type, text: keySpelling(type, n) }
}

function keySpelling(type: string, n: number): string {
  switch (columnType(type).name) {
    case 'VARCHAR':
      return `key ${String(n).padStart(6, '0')}`
    case 'UUID':
      return `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`
    case 'DATE':
      return new Date(Date.UTC(2000, 0, 1 + n)).toISOString().slice(0, 10)
    case 'DECIMAL(18,2)':
      return `${n}.25`
    default:
      return String(n)
  }
}

/** A row for a table; `key` is undefined if the table has none. */
export interface DrawnRow {
  readonly key: number | undefined
  readonly values: readonly TypedText[]
}

export type ViolatedConstraint = 'duplicate-key' | 'not-null' | 'check'

export function drawRow(world: MutationPlanState, table: TrackedTable, dice: Dice): DrawnRow {
  const key = keyOf(table) === undefined ? undefined : freshNumber(world)
  return rowWithKey(world, table, { key, dice })
}

/** A row with this key. The value of the UNIQUE column is derived from the key. */
export function rowWithKey(
  world: MutationPlanState,
  table: TrackedTable,
  { key, dice }: KeyChoice,
): DrawnRow {
  const values = table.columns.map((column) => valueFor(world, column, { table, key, dice }))
  return { key, values }
}

interface KeyChoice {
  readonly key: number | undefined
  readonly dice: Dice
}

function valueFor(
  { language }: MutationPlanState,
  column: TrackedColumn,
  { table, key, dice }: KeyChoice & { readonly table: TrackedTable },
): TypedText {
  switch (column.role) {
    case 'key':
      return keyText(table, key ?? 0)
    case 'unique':
      return { type: 'VARCHAR', text: `u${key ?? 0}` }
    case 'counter':
      return { type: column.type, text: String(dice.below(5)) }
    case 'plain':
      return drawValue(language.typeNamed(column.type), dice)
  }
}

export function withCounter(
  table: TrackedTable,
  row: DrawnRow,
  flaw: 'not-null' | 'check',
): DrawnRow {
  const text = flaw === 'check' ? String(COUNTER_LIMIT) : null
  const broken = { type: 'INTEGER', text }
  const values = row.values.map((value, index) =>
    table.columns[index]?.role === 'counter' ? broken : value,
  )
  return { ...row, values }
}

export function columnList(table: TrackedTable): string {
  return table.columns.map(({ name }) => name).join(', ')
}

/** The rows after VALUES: `($1::INTEGER, ...), (...)`. */
export function valuesList(rows: readonly DrawnRow[], writer: StatementWriter): string {
  return rows
    .map(({ values }) => `(${values.map((value) => writer.value(value)).join(', ')})`)
    .join(', ')
}
