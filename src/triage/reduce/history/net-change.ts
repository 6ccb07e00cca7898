import { diffRows } from '../../../compare/rows/row-diff.js'
import type { Cell, Column, Row } from '../../../core/outcome.js'
import type { Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { duckdbTextOf } from '../../../values/duckdb/canonical-to-duckdb.js'
import { parseDuckType } from '../../../values/types/duck-type.js'
import { isDefinition, type TableWrite } from './stretches.js'

export interface TableRows {
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
}

/** The reference's tables at one point, by key. A table that does not exist there has no entry. */
export type Snapshot = ReadonlyMap<string, TableRows>

/** Builds the few steps that leave the same tables as these writes, which turned `before` into `after`. */
export function buildNetChange(
  writes: readonly TableWrite[],
  before: Snapshot,
  after: Snapshot,
): readonly Step[] {
  const tables = [...Map.groupBy(writes, ({ key }) => key)].map(([key, own]) =>
    changeTable(own, before.get(key), after.get(key)),
  )
  // A foreign key's parent is usually written first, so it is filled first and emptied last.
  return [
    ...tables.flatMap(({ definitions }) => definitions),
    ...tables.flatMap(({ deletes }) => deletes).reverse(),
    ...tables.flatMap(({ inserts }) => inserts),
  ]
}

function changeTable(
  writes: readonly TableWrite[],
  before: TableRows | undefined,
  after: TableRows | undefined,
) {
  const { table, step: first } = writes[0] as TableWrite
  const send = (sql: string): Step => ({
    kind: 'statement',
    session: first.session,
    statement: statement(sql),
  })
  const all = writes.filter(({ kind }) => isDefinition(kind))
  const drop = before && all.find(({ kind }) => kind === 'DROP TABLE')
  const create = after && all.findLast(({ kind }) => kind === 'CREATE TABLE')
  const definitions = [drop, create].flatMap((one) => one?.step ?? [])
  if (!after) return { definitions, deletes: [], inserts: [] }
  // A CREATE TABLE AS fills its table from the rows that the other tables have now.
  const { condition, added } =
    create || !before ? { condition: '', added: after.rows } : compareRows(before, after)
  const values = added.map(
    (row) => `(${row.map((cell, at) => format(cell, after, at)).join(', ')})`,
  )
  return {
    definitions,
    deletes: condition === undefined ? [] : [send(`DELETE FROM ${table}${condition}`)],
    inserts: values.length === 0 ? [] : [send(`INSERT INTO ${table} VALUES ${values.join(', ')}`)],
  }
}

interface RowChange {
  /** Selects the rows to delete: all of them if it is empty, and none if it is undefined. */
  readonly condition: string | undefined
  readonly added: readonly Row[]
}

/** Leaves the unchanged rows alone if it can, because a bug may need rows that are older than an ALTER. */
function compareRows(before: TableRows, after: TableRows): RowChange {
  const diff = diffRows(before.rows, after.rows, false)
  const [gone, added] = diff.kind === 'content' ? [diff.onlyReference, diff.onlySubject] : [[], []]
  if (gone.length === 0) return { condition: undefined, added }
  const at = before.columns.findIndex((_, index) => isKey(before, index))
  const key = before.columns[at]
  if (!key || gone.length === before.rows.length) return { condition: '', added: after.rows }
  const keys = gone.map((row) => format(row[at] ?? null, before, at))
  return { condition: ` WHERE ${quoteIdentifier(key.name)} IN (${keys.join(', ')})`, added }
}

function isKey(table: TableRows, at: number): boolean {
  const values = new Set(table.rows.map((row) => row[at]))
  const isExact = /^(?:\w*INT(?:EGER)?|VARCHAR|UUID)$/.test(getTypeName(table, at))
  return isExact && values.size === table.rows.length && !values.has(null)
}

/** A string without a cast takes the type of its column, in DuckDB and in PostgreSQL. */
function format(cell: Cell, table: TableRows, at: number): string {
  const type = getTypeName(table, at)
  const text = duckdbTextOf(cell, parseDuckType(type))
  if (text === null) return 'NULL'
  return /^(?:(?:TINY|SMALL|BIG)INT|INTEGER|BOOLEAN)$/.test(type) ? text : quoteString(text)
}

function getTypeName({ columns }: TableRows, at: number): string {
  const type = columns[at]?.type
  return type?.kind === 'duckdb' ? type.name : 'VARCHAR'
}
