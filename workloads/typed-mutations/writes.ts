import {
  anySession,
  columnType,
  type Dice,
  drawValue,
  type ErrorClass,
  freshNumber,
  keyOf,
  literal,
  NUL_TEXT,
  plainColumns,
  reach,
  type StatementWriter,
  statementWriter,
  type TrackedColumn,
  type TrackedTable,
  transactionOf,
} from '../../src/building-blocks.js'
import { RETURNED } from '../plan-state.js'
import { readBack } from './reads.js'
import {
  columnList,
  type DrawnRow,
  drawRow,
  keyText,
  rowWithKey,
  type ViolatedConstraint,
  valuesList,
  withCounter,
} from './tables.js'
import {
  anyDelivery,
  change,
  type MutationPlanState,
  PINNED_KEY,
  type TableNeeds,
  tableFor,
} from './world.js'

export interface WriteTarget {
  readonly session: string
  readonly table: TrackedTable
  readonly dice: Dice
}

const ROWS_MAX = 4

export function writeSomething(
  write: (world: MutationPlanState, writing: WriteTarget) => void,
  needs: TableNeeds,
): (world: MutationPlanState, dice: Dice) => void {
  return (world, dice) => {
    const session = anySession(world, dice)
    if (transactionOf(world.script, session) === 'aborted' && !dice.chance(1, 4)) return
    const table = tableFor(world, session, { dice, ...needs })
    if (!table) return
    write(world, { session, table, dice })
    if (dice.chance(1, 2)) readBack(world, { session, table, dice })
  }
}

/** INSERT of one or several new rows. In a table without a key, one of them is often a duplicate. */
export function insertRows(world: MutationPlanState, { session, table, dice }: WriteTarget): void {
  const rows = Array.from({ length: 1 + dice.below(ROWS_MAX) }, () => drawRow(world, table, dice))
  if (keyOf(table) === undefined && dice.chance(2, 3)) rows.push(dice.pick(rows))
  if (rows.length > 1) reach(world, 'insert-many')
  reach(world, 'insert')
  const returning = world.language.hasReturning && dice.chance(1, 5)
  if (returning) reach(world, 'returning')
  sendInsert(world, { session, table, rows, dice, ending: returning ? 'RETURNING n' : '' })
  remember(world, table, rows)
}

interface RowInsertion {
  readonly session: string
  readonly table: TrackedTable
  readonly rows: readonly DrawnRow[]
  readonly dice: Dice
  readonly ending?: string
  readonly expect?: ErrorClass | 'ok'
}

export function sendInsert(
  world: MutationPlanState,
  { ending = '', ...insertion }: RowInsertion,
): void {
  const { table, rows, dice, expect } = insertion
  const writer = writerFor(world, dice)
  const into = `INSERT INTO ${table.name} (${columnList(table)})`
  const text = `${into} VALUES ${valuesList(rows, writer)} ${ending}`.trimEnd()
  const compare = ending.includes('RETURNING') ? RETURNED : undefined
  change(world, insertion, writer.done(text, { expect, compare }))
}

function writerFor(world: MutationPlanState, dice: Dice): StatementWriter {
  const delivery = anyDelivery(dice)
  if (delivery === 'simple') reach(world, 'literal')
  const writer = statementWriter(delivery, dice.chance(1, 2))
  return { ...writer, value: (value) => world.language.cast(writer.value(value)) }
}

export function remember(
  world: MutationPlanState,
  table: TrackedTable,
  rows: readonly DrawnRow[],
): void {
  const known = world.keys.get(table.name) ?? []
  known.push(...rows.flatMap(({ key }) => (key === undefined ? [] : [key])))
  world.keys.set(table.name, known)
}

/** INSERT of several rows, one of which violates a constraint. None of the rows may stay. */
export function insertFlawed(
  world: MutationPlanState,
  { session, table, dice }: WriteTarget,
): void {
  const rows = [drawRow(world, table, dice), drawRow(world, table, dice)]
  const flaw = world.language.hasKeys
    ? dice.pick(['duplicate-key', 'duplicate-key', 'not-null', 'check'] as const)
    : 'not-null'
  rows.splice(1, 0, flawedRow(world, table, { flaw, dice }))
  reach(world, `${flaw}-in-the-middle`)
  const state = transactionOf(world.script, session)
  const sure = state === 'idle' || state === 'open'
  sendInsert(world, { session, table, rows, dice, expect: sure ? 'constraint' : undefined })
  if (state === 'open') world.script.transactions.set(session, 'aborted')
}

interface FlawChoice {
  readonly flaw: ViolatedConstraint
  readonly dice: Dice
}

function flawedRow(
  world: MutationPlanState,
  table: TrackedTable,
  { flaw, dice }: FlawChoice,
): DrawnRow {
  if (flaw === 'duplicate-key') return rowWithKey(world, table, { key: PINNED_KEY, dice })
  return withCounter(table, drawRow(world, table, dice), flaw)
}

export function insertDefault(
  world: MutationPlanState,
  { session, table, dice }: WriteTarget,
): void {
  reach(world, 'default-value')
  const key = freshNumber(world)
  const writer = writerFor(world, dice)
  const value = writer.value(keyText(table, key))
  change(world, { session, table }, writer.done(`INSERT INTO ${table.name} (k) VALUES (${value})`))
  remember(world, table, [{ key, values: [] }])
}

export function upsert(world: MutationPlanState, { session, table, dice }: WriteTarget): void {
  const key = dice.pick([PINNED_KEY, ...(world.keys.get(table.name) ?? [])])
  const old = rowWithKey(world, table, { key, dice })
  const rows = [old, drawRow(world, table, dice)]
  const nothing = dice.chance(1, 3)
  reach(world, nothing ? 'on-conflict-nothing' : 'on-conflict-update')
  const returning = world.language.hasReturning && dice.chance(1, 3) ? ' RETURNING k, n' : ''
  if (returning) reach(world, 'returning')
  const action = nothing ? 'DO NOTHING' : `(k) DO UPDATE SET ${conflictAction(table, dice)}`
  sendInsert(world, { session, table, rows, dice, ending: `ON CONFLICT ${action}${returning}` })
  remember(world, table, rows.slice(1))
  doubt(world, session)
}

function conflictAction(table: TrackedTable, dice: Dice): string {
  const columns = settable(table)
  const counter = `n = ${table.name}.n + excluded.n + 1`
  if (columns.length === 0) return counter
  const { name } = dice.pick(columns)
  return dice.pick([
    counter,
    `${name} = excluded.${name}`,
    `${counter}, ${name} = excluded.${name}`,
  ])
}

/** Not nested ones in a table with an index: DuckDB updates them by DELETE and INSERT, which violates the key. */
function settable(table: TrackedTable): readonly TrackedColumn[] {
  const plain = plainColumns(table)
  return keyOf(table) ? plain.filter(({ type }) => !columnType(type).nested) : plain
}

export function update(world: MutationPlanState, { session, table, dice }: WriteTarget): void {
  reach(world, 'update')
  const writer = writerFor(world, dice)
  const sets = ['n = n + 1']
  const columns = settable(table)
  if (columns.length > 0 && dice.chance(2, 3)) {
    const { name, type } = dice.pick(columns)
    sets.push(`${name} = ${writer.value(updateValue(world, { type, writer, dice }))}`)
  }
  const where = condition(world, { table, writer, dice })
  const returning = world.language.hasReturning && dice.chance(1, 5) ? ' RETURNING n' : ''
  if (returning) reach(world, 'returning')
  const text = `UPDATE ${table.name} SET ${sets.join(', ')}${where}${returning}`
  change(
    world,
    { session, table },
    writer.done(text, { compare: returning ? RETURNED : undefined }),
  )
  doubt(world, session)
}

interface WriteContext {
  readonly writer: StatementWriter
  readonly dice: Dice
}

function updateValue(
  world: MutationPlanState,
  { type, writer, dice }: WriteContext & { readonly type: string },
) {
  const { language } = world
  const carriesNul = type === 'VARCHAR' && dice.chance(2, 3) && writer.delivery !== 'simple'
  // PostgreSQL refuses texts with that byte.
  if (!carriesNul || language.isShared) return drawValue(language.typeNamed(type), dice)
  reach(world, 'nul-byte')
  return NUL_TEXT
}

function condition(
  world: MutationPlanState,
  { table, writer, dice }: WriteContext & { readonly table: TrackedTable },
): string {
  const keys = world.keys.get(table.name) ?? []
  if (keyOf(table) && dice.chance(2, 3)) {
    return ` WHERE k = ${writer.value(keyText(table, dice.pick([PINNED_KEY, ...keys])))}`
  }
  const plain = plainColumns(table)
  if (plain.length > 0 && dice.chance(1, 2)) return ` WHERE ${dice.pick(plain).name} IS NULL`
  return dice.chance(1, 2) ? '' : ` WHERE n < ${writer.value({ type: 'INTEGER', text: '3' })}`
}

export function moveKey(world: MutationPlanState, { session, table, dice }: WriteTarget): void {
  const keys = world.keys.get(table.name) ?? []
  const to = freshNumber(world)
  const from = keys.length === 0 ? to : dice.pick(keys)
  reach(world, 'key-update')
  const writer = writerFor(world, dice)
  const [after, before] = [writer.value(keyText(table, to)), writer.value(keyText(table, from))]
  const sql = `UPDATE ${table.name} SET k = ${after} WHERE k = ${before}`
  change(world, { session, table }, writer.done(sql))
  remember(world, table, [{ key: to, values: [] }])
  doubt(world, session)
}

/** DELETE of one row or of some, but never of the row with PINNED_KEY. */
export function remove(world: MutationPlanState, { session, table, dice }: WriteTarget): void {
  reach(world, 'delete')
  const keys = world.keys.get(table.name) ?? []
  const spared = keyOf(table) ? ` AND k <> ${literal(keyText(table, PINNED_KEY))}` : ''
  const writer = writerFor(world, dice)
  const hit = dice.chance(2, 3) && keyOf(table) && keys.length > 0
  const where = hit
    ? `k = ${writer.value(keyText(table, dice.pick(keys)))}`
    : `n = ${writer.value({ type: 'INTEGER', text: String(dice.below(4)) })}`
  const returning = world.language.hasReturning && dice.chance(1, 5) ? ' RETURNING n' : ''
  if (returning) reach(world, 'returning')
  const text = `DELETE FROM ${table.name} WHERE ${where}${spared}${returning}`
  change(
    world,
    { session, table },
    writer.done(text, { compare: returning ? RETURNED : undefined }),
  )
  doubt(world, session)
}

/** A write to rows that others may have written can abort the transaction, and the plan does not know whether it did. */
function doubt({ script, language }: MutationPlanState, session: string): void {
  const { transactions } = script
  if (transactions.get(session) === 'open' && !language.isShared)
    transactions.set(session, 'unsure')
}
