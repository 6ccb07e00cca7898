import type { Cell } from '../../../core/outcome.js'
import type { CopyFromStdin } from '../../../sql/copy-from-stdin.js'
import { identifierName, quoteIdentifier } from '../../../sql/identifiers.js'
import type { ResultColumn } from '../result-columns.js'
import { CopyDataError } from './copy-data-error.js'
import { parseCsvRows, parseTextFormatRows } from './field-rows.js'

/** A COPY FROM STDIN and the columns that its rows fill. */
export interface CopyTarget {
  readonly copy: CopyFromStdin
  readonly columns: readonly ResultColumn[]
}

/** The columns that get values: those named, or all that are not generated. `describe` executes nothing. */
export async function resolveCopyColumns(
  { table, columns }: CopyFromStdin,
  describe: (sql: string) => Promise<readonly ResultColumn[]>,
): Promise<readonly ResultColumn[]> {
  const list = columns.length === 0 ? '*' : columns.join(', ')
  const found = await describe(`SELECT ${list} FROM ${table}`)
  const isTaken = (insert: string) =>
    describe(insert).then(
      () => true,
      () => false,
    )
  const whole = `INSERT INTO ${table} SELECT * FROM ${table}`
  if (columns.length > 0 || (await isTaken(whole))) return found
  const stored: ResultColumn[] = []
  for (const column of found) {
    const one = `INSERT INTO ${table} (${quoteIdentifier(column.name)}) SELECT NULL`
    if (await isTaken(one)) stored.push(column)
  }
  return stored.length === 0 ? found : stored
}

/** The rows of text or CSV data, without the header. Throws CopyDataError. */
export function parseTextOrCsvRows(
  data: Buffer,
  { copy, columns }: CopyTarget,
): readonly (readonly Cell[])[] {
  const bytes = data.toString('latin1')
  const names = columns.map(({ name }) => name.toLowerCase())
  const rows =
    copy.format === 'csv' ? parseCsvRows(bytes, copy, names) : parseTextFormatRows(bytes, copy)
  if (copy.header === 'no') return rows
  const [header = [], ...others] = rows
  const isNamed = header.every((name, at) => name === identifierName(columns[at]?.name ?? ''))
  if (copy.header === 'match' && (!isNamed || header.length !== columns.length))
    throw new CopyDataError('column name mismatch in header line')
  return others
}

/** Throws CopyDataError for a row with too few or too many fields. */
export function checkCount(row: readonly unknown[], columns: CopyTarget['columns']): void {
  if (row.length < columns.length)
    throw new CopyDataError(`missing data for column "${columns[row.length]?.name}"`)
  if (row.length > columns.length) throw new CopyDataError('extra data after last expected column')
}

/**
 * Builds one INSERT for many rows. `rows` holds a JSON array per row, which DuckDB reads ten times
 * faster than VALUES.
 */
export function insertStatement({ copy, columns }: CopyTarget, rows: string): string {
  const names = columns.map(({ name }) => quoteIdentifier(name)).join(', ')
  const values = columns.map((_, index) => `j->>${index}`).join(', ')
  return (
    `INSERT INTO ${copy.table} (${names}) ` +
    `SELECT ${values} FROM (SELECT unnest(from_json(${rows}, '["JSON"]')) AS j)`
  )
}
