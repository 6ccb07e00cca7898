import type { Statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import { createQueryGenerator } from '../queries/given-tables.js'
import { pickAny } from '../swarm.js'
import { createWriteGenerator, type GivenTable } from '../walk/given-tables.js'
import { chooseSqlDialect } from '../walk/language.js'
import { createRow } from './patterns/pattern.js'
import { RowBuilder, type RowContext } from './rows/row-builder.js'
import { buildInsert } from './rows/row-store.js'
import { printNthValue } from './rows/values.js'
import type { CatalogTable, TableRow } from './schema.js'

const ROUNDS = 16
const GENERATED_ROWS = 40
const LINKED_ROWS = 5
/** The number of keys that have parents but no row yet, for later inserts. */
const SPARE_KEYS = 10

/** Fills some tables and their parents, then draws writes and queries for them. */
export function drawGeneratedStatements(
  tables: readonly CatalogTable[],
  rows: RowContext,
  context: WorkloadContext,
): readonly Statement[] {
  const { store, dice } = rows
  const parents = new Set(store.tables.flatMap((one) => one.foreignKeys.map((key) => key.parent)))
  const linked = tables.filter(
    ({ name, foreignKeys }) => foreignKeys.length > 0 || parents.has(name),
  )
  const plain = tables.filter((table) => !linked.includes(table))
  const createGenerator = (given: readonly GivenTable[]) =>
    createWriteGenerator(
      given.map((table) => limitForPostgres(table, context)),
      context,
      dice,
    )
  const ofPlain = createGenerator(plain)
  const ofLinked = createGenerator(linked.map((table) => fillLinkedTable(table, rows)))
  const orphans = linked.flatMap((table) => drawOrphanInsert(table, rows) ?? [])
  const statements = [...store.takeInserts(), ...ofPlain.fill(), ...orphans]
  const drawQuery = createQueryGenerator(context, dice)
  const readable = store.tables.map((table) => ({
    name: table.name,
    columns: table.columns.map(({ name, queryType }) => ({ name, type: queryType })),
    rows: table.rowCount + store.list(table).length + GENERATED_ROWS,
  }))
  for (let round = 0; round < ROUNDS; round += 1) {
    const write = (dice.chance(linked.length, tables.length) ? ofLinked : ofPlain).next()
    if (write) statements.push(write)
    if (context.supports('duckdb-types') && dice.chance(1, 3))
      statements.push(drawQuery(readable, dice))
  }
  return statements
}

/**
 * PostgreSQL enforces the lengths of texts, which DuckDB's catalog omits, so it gets only ordinary values.
 * It does not accept DuckDB's text for enums and arrays, so those keep their defaults.
 */
function limitForPostgres(table: GivenTable, context: WorkloadContext): GivenTable {
  const { isShared, types } = chooseSqlDialect(context)
  if (!isShared) return table
  const columns = table.columns
    .filter(({ type }) => /^DECIMAL\(.*\)$/.test(type) || types.some(({ name }) => name === type))
    .map((column) => ({
      allowed: Array.from(
        { length: LINKED_ROWS + SPARE_KEYS },
        (_, at) => printNthValue(column.type, at) ?? [],
      ).flat(),
      ...column,
    }))
  const isKept = (name: string): boolean => columns.some((column) => column.name === name)
  return { ...table, columns, keys: table.keys?.filter((key) => key.every(isKept)) }
}

/** Draws a row and inserts its parents. A spare row is not inserted itself. */
function drawRow(table: CatalogTable, context: RowContext, isSpare: boolean): TableRow {
  const row = createRow(table)
  return new RowBuilder([], context).place(isSpare ? { ...row, writtenBy: 'insert' } : row)
}

/** Inserts rows, and restricts the write generator to keys that have parents. */
function fillLinkedTable(table: CatalogTable, context: RowContext): GivenTable {
  const rows = Array.from({ length: LINKED_ROWS + SPARE_KEYS }, (_, at) =>
    drawRow(table, context, at >= LINKED_ROWS),
  )
  const keyed = [...table.keys, ...table.foreignKeys.map(({ columns }) => columns)].flat()
  const columns = table.columns.map((column) =>
    keyed.includes(column.name)
      ? { ...column, allowed: rows.flatMap((row) => row[column.name] ?? []) }
      : column,
  )
  return { ...table, columns }
}

/** A row that is valid except for one foreign key. */
function drawOrphanInsert(table: CatalogTable, context: RowContext): Statement | undefined {
  const key = pickAny(context.dice, table.foreignKeys)
  const column = table.columns.find(({ name }) => name === key?.columns.at(-1))
  if (!column) return undefined
  const missing = printNthValue(column.type, context.store.takeNumber())
  return buildInsert(table, [{ ...drawRow(table, context, true), [column.name]: missing }])
}
