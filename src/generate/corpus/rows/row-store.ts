import { type Statement, statement } from '../../../core/statement.js'
import { type CatalogTable, type ForeignKey, findParent, type TableRow } from '../schema.js'
import { printValue } from './values.js'

/** Sequences and the write generator count from zero, so new keys start above theirs. */
const FIRST_NUMBER = 100

/** The rows that a case is assumed to have, and the INSERT statements that are still to be sent. */
export class RowStore {
  private readonly rows = new Map<CatalogTable, TableRow[]>()
  private readonly byKey = new Map<string, TableRow>()
  /** DuckDB needs a parent in the same table to come from an earlier statement, so each has a depth. */
  private readonly pending = new Map<TableRow, { table: CatalogTable; depth: number }>()
  private lastNumber: number

  constructor(readonly tables: readonly CatalogTable[]) {
    this.lastNumber = FIRST_NUMBER + Math.max(0, ...tables.map(({ rows }) => rows.length))
  }

  /** Returns a number that no earlier call has returned. */
  takeNumber(): number {
    this.lastNumber += 1
    return this.lastNumber
  }

  list(table: CatalogTable): readonly TableRow[] {
    return this.rows.get(table) ?? []
  }

  /** Finds the row that has the same values in one of the table's keys. */
  find(table: CatalogTable, row: TableRow): TableRow | undefined {
    return listKeyTexts(table, row)
      .map((text) => this.byKey.get(text))
      .find(Boolean)
  }

  findReferenced(row: TableRow, key: ForeignKey): TableRow | undefined {
    const values = key.parentColumns.map((name, at) => [name, row[key.columns[at] ?? '']])
    return this.find(findParent(this.tables, key), Object.fromEntries(values))
  }

  /** Records a row that some other statement inserts. */
  remember(table: CatalogTable, row: TableRow): void {
    for (const text of listKeyTexts(table, row)) this.byKey.set(text, row)
  }

  insert(table: CatalogTable, row: TableRow): void {
    const depths = table.foreignKeys
      .filter(({ parent }) => parent === table.name)
      .map((key) => this.pending.get(this.findReferenced(row, key) ?? row)?.depth ?? -1)
    this.pending.set(row, { table, depth: Math.max(-1, ...depths) + 1 })
    this.remember(table, row)
    const rows = this.rows.getOrInsert(table, [])
    rows.push(row)
  }

  /** Stops offering a table's rows as parents, because a statement may have deleted them. */
  retire(bareName: string): void {
    for (const table of this.tables) if (table.bareName === bareName) this.rows.delete(table)
  }

  /** Returns the statements for the rows that were inserted since the last call, parents first. */
  takeInserts(): readonly Statement[] {
    const pending = [...this.pending].map(([row, place]) => ({ row, ...place }))
    this.pending.clear()
    return this.tables.flatMap((table) => {
      const own = pending.filter((one) => one.table === table)
      return [...Map.groupBy(own, ({ depth }) => depth).values()].map((level) =>
        buildInsert(
          table,
          level.map(({ row }) => row),
        ),
      )
    })
  }
}

function listKeyTexts({ name, keys }: CatalogTable, row: TableRow): readonly string[] {
  return keys
    .filter((key) => key.every((column) => typeof row[column] === 'string'))
    .map((key) => JSON.stringify([name, key, key.map((column) => row[column])]))
}

export function buildInsert(table: CatalogTable, rows: readonly TableRow[]): Statement {
  const columns = table.columns.filter(({ isGenerated }) => !isGenerated)
  const print = (isPostgres: boolean): string => {
    const tuples = rows.map((row) =>
      columns.map((one) => printValue(one, row[one.name] ?? null, isPostgres)).join(', '),
    )
    const names = columns.map(({ name }) => name).join(', ')
    return `INSERT INTO ${table.name} (${names}) VALUES (${tuples.join('), (')})`
  }
  const [sql, postgres] = [print(false), print(true)]
  return statement(sql, sql === postgres ? {} : { postgres })
}
