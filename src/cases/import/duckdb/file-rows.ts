import { readFileSync, statSync } from 'node:fs'
import { TEXT_LENGTH_MAX } from '../../../core/limits.js'
import { isSuccess, type Outcome, type Row } from '../../../core/outcome.js'
import { type Statement, statement } from '../../../core/statement.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { getFirstCell } from '../../../targets/first-cell.js'
import { quoteEndMarkers } from '../../copy-data.js'

/** The parts of `COPY table (columns) FROM 'file' options`. All but the file are SQL text. */
export interface FileLoad {
  readonly table: string
  readonly columns: string | undefined
  readonly file: string
  readonly options: string
}

/** Runs SQL on a private DuckDB that has the table. */
type Query = (sql: string) => Promise<Outcome | undefined>

/** The most text that one file adds to a case as INSERT statements, which are slow to parse. */
const INSERTED_LENGTH_MAX = 4 * 1024 * 1024
const ROWS_PER_INSERT = 500
const AS_TEXT = 'SELECT COLUMNS(*)::VARCHAR FROM goldeneye_rows'

/**
 * Converts a load to INSERT statements, which every server supports. If that is not possible, a CSV
 * file is sent through the protocol, and any other is read like the files of a script.
 */
export async function convertFileLoad(load: FileLoad, query: Query): Promise<readonly Statement[]> {
  const { table, file, options } = load
  const columns = load.columns ?? (await listStoredColumns(table, query))
  const target = columns === undefined ? table : `${table} (${columns})`
  const { size } = statSync(file)
  const rows = size <= INSERTED_LENGTH_MAX ? await readRows({ ...load, columns }, query) : undefined
  if (rows?.length === 0)
    return [statement(`INSERT INTO ${target} SELECT ${columns ?? '*'} FROM ${table} LIMIT 0`)]
  if (rows) return buildInserts(target, rows)
  if (!/\.csv$/i.test(file) || /\bcompression\b/i.test(options) || size > TEXT_LENGTH_MAX)
    return [statement(`COPY ${target} FROM ${quoteString(file)}${options}`)]
  const sql = `COPY ${target} FROM STDIN${options}`
  return [statement(sql, { copyData: quoteEndMarkers(sql, { text: readFileSync(file, 'utf8') }) })]
}

/** The column list of a table that has generated columns, which a file omits. The catalog does not mark them. */
async function listStoredColumns(table: string, query: Query): Promise<string | undefined> {
  if (isSuccess(await query(`EXPLAIN INSERT INTO ${table} FROM ${table}`))) return undefined
  const described = await query(`DESCRIBE ${table}`)
  const all = described?.kind === 'rows' ? described.rows : []
  const stored: string[] = []
  for (const [name] of all) {
    const column = quoteIdentifier(name ?? '')
    if (isSuccess(await query(`EXPLAIN INSERT INTO ${table} (${column}) VALUES (NULL)`)))
      stored.push(column)
  }
  return stored.length < all.length ? stored.join(', ') : undefined
}

/** Returns the values as text, provided that DuckDB casts each text back to the same value. */
async function readRows(
  { table, columns = '*', file, options }: FileLoad,
  query: Query,
): Promise<readonly Row[] | undefined> {
  const isFaithful = await query(`
    CREATE OR REPLACE TEMP TABLE goldeneye_rows AS SELECT ${columns} FROM ${table} LIMIT 0;
    CREATE OR REPLACE TEMP TABLE goldeneye_cast AS FROM goldeneye_rows;
    COPY goldeneye_rows FROM ${quoteString(file)}${options};
    INSERT INTO goldeneye_cast ${AS_TEXT};
    SELECT coalesce(sum(size), 0) <= ${INSERTED_LENGTH_MAX}
      AND NOT EXISTS (FROM goldeneye_rows EXCEPT ALL FROM goldeneye_cast)
    FROM (SELECT strlen(concat_ws(',', *COLUMNS(*))) AS size FROM (${AS_TEXT}))`)
  if (!isFaithful || !isSuccess(isFaithful) || getFirstCell(isFaithful) !== 'true') return undefined
  const read = await query(AS_TEXT)
  return read?.kind === 'rows' ? read.rows : undefined
}

function buildInserts(target: string, rows: readonly Row[]): readonly Statement[] {
  const values = rows.map((row) => `(${row.map(printValue).join(', ')})`)
  return Array.from({ length: Math.ceil(rows.length / ROWS_PER_INSERT) }, (_, at) =>
    statement(
      `INSERT INTO ${target} VALUES ${values.slice(at * ROWS_PER_INSERT, (at + 1) * ROWS_PER_INSERT).join(', ')}`,
    ),
  )
}

/** SQL cannot contain NUL, and `${` would start a placeholder. */
function printValue(text: string | null): string {
  if (text === null) return 'NULL'
  return quoteString(text)
    .replaceAll('\0', "' || chr(0) || '")
    .replaceAll('${', () => "$' || '{")
}
