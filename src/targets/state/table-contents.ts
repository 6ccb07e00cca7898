import { findMax } from '../../core/long-lists.js'
import type { Outcome, Rows } from '../../core/outcome.js'
import type { TableRows } from '../../core/state.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { sentText } from '../../values/postgres/cell-encoding.js'
import { type CatalogEntry, splitSchemaPath } from '../catalog-query.js'
import {
  BETWEEN_COLUMNS,
  buildRowTextSql,
  NULL,
  parseRowText,
  type StoredColumn,
} from '../row-text.js'

/** Runs one of goldeneye's internal statements and returns its outcome. */
export type RunQuery = (sql: string) => Promise<Outcome>

export type StoredTable = CatalogEntry & { readonly columns: readonly StoredColumn[] }

/** A longer row is cut, and ends with its hash so that it still differs from similar rows. */
const ROW_LENGTH_MAX = 1_000
const CELL_LENGTH_MAX = 100
/** Each column of a summarized table is paired with this many of the first columns. */
const PAIRED_COLUMNS_MAX = 8

/**
 * Reads each table's index, its row count and the sum of its rows' MD5 hashes. It avoids hash(),
 * which treats 0 and -0, or 1 month and 30 days, as equal.
 */
export function readChecksums(
  scope: string,
  tables: readonly StoredTable[],
  run: RunQuery,
): Promise<Outcome> {
  // Before 0.10, DuckDB sums a UBIGINT as a DOUBLE.
  const sums = ['lower', 'upper'].map((half) => `sum(md5_number_${half}(text)::HUGEINT)`)
  const select = `count(text)::VARCHAR, concat_ws(':', ${sums.join(', ')})`
  // DuckDB plans one grouping in half the time of an aggregate for each table. The NULLs give an empty table its row.
  const empty = tables.map((_, at) => `('${at}', NULL)`).join(', ')
  const around = (rows: string): string =>
    `SELECT place, ${select} FROM (${rows}\nUNION ALL\nSELECT * FROM (VALUES ${empty}) AS empty) AS goldeneye_rows (place, text) GROUP BY place`
  return queryTables({ scope, select: 'text', around }, tables, run)
}

/** What is read of a table with too many or too long rows. */
export interface ColumnSummary {
  /** See `StateContents.columnSums`. */
  readonly sums: TableRows
  /** See `StateContents.columnBounds`. */
  readonly bounds: TableRows
}

/**
 * Summarizes each column of each table. Returns nothing if the query fails. Only a later rerun shows which
 * columns vary, so checksums of pairs of columns stand for the rows without them.
 */
export async function readColumnSummaries(
  scope: string,
  tables: readonly StoredTable[],
  run: RunQuery,
): Promise<readonly ColumnSummary[]> {
  if (tables.length === 0) return []
  const bound = (aggregate: string): string =>
    `coalesce(substr(${aggregate}(nullif(cell, ${NULL})), 1, ${CELL_LENGTH_MAX}), ${NULL})`
  const width = Math.min(PAIRED_COLUMNS_MAX, findMax(tables.map(({ columns }) => columns.length)))
  const paired = Array.from({ length: width }, (_, at) => at + 1)
  const hashes = paired.map((at) => `md5_number_lower(cells[${at}]) AS h${at}`)
  const pairs = paired.map((at) => `coalesce(sum(xor(own, h${at})::HUGEINT), 0)::VARCHAR AS p${at}`)
  // One aggregate for each column would split every row that many times.
  const from = (rows: string, { columns }: StoredTable): string =>
    `(SELECT place, sum(own::HUGEINT)::VARCHAR AS total, ${bound('min')} AS low, ${bound('max')} AS high,
CASE WHEN bool_or(cell = ${NULL}) THEN ${NULL} ELSE ${bound('min')} END AS gap, ${pairs.join(', ')}
FROM (SELECT *, md5_number_lower(cell) AS own FROM (SELECT unnest(cells) AS cell, unnest(range(${columns.length})) AS place, ${paired.map((at) => `h${at}`)}
FROM (SELECT cells, ${hashes.join(', ')} FROM (SELECT string_split(text, ${BETWEEN_COLUMNS}) AS cells FROM ${rows}))))
WHERE place IS NOT NULL GROUP BY place)`
  const select = ['low', 'high', 'gap', 'total', ...paired.map((at) => `p${at}`)]
    .map((name) => `hex(string_agg(${name}, ${BETWEEN_COLUMNS} ORDER BY place))`)
    .join(', ')
  const all = parseRows(await queryTables({ scope, select, from }, tables, run), tables)
  return all.map(({ columns, rows }) => ({
    bounds: { columns, rows: rows.slice(0, 3) },
    sums: { columns, rows: rows.slice(3) },
  }))
}

/** Reads the rows of each table, or nothing if the query fails. They travel as hex, which no encoding bug alters. */
export async function readRows(
  scope: string,
  tables: readonly StoredTable[],
  run: RunQuery,
): Promise<readonly TableRows[]> {
  if (tables.length === 0) return []
  const select = `hex(CASE WHEN length(text) > ${ROW_LENGTH_MAX} THEN concat(substr(text, 1, ${ROW_LENGTH_MAX}), '... md5 ', md5(text)) ELSE text END)`
  return parseRows(await queryTables({ scope, select }, tables, run), tables)
}

/** Like `readRows`, but replaces each long cell with its length and hash, so that every row keeps all its columns. */
export async function readShortCells(
  scope: string,
  tables: readonly StoredTable[],
  run: RunQuery,
): Promise<readonly TableRows[]> {
  const cell = `CASE WHEN length(cell) > ${CELL_LENGTH_MAX} THEN concat(length(cell), ' characters, md5 ', md5(cell)) ELSE cell END`
  const select = `hex(array_to_string([${cell} FOR cell IN string_split(text, ${BETWEEN_COLUMNS})], ${BETWEEN_COLUMNS}))`
  return parseRows(await queryTables({ scope, select }, tables, run), tables)
}

export function hasCutRow({ rows }: TableRows): boolean {
  return rows.some((row) => /\.\.\. md5 \w{32}$/.test(row.at(-1) ?? ''))
}

function parseRows(found: Outcome, tables: readonly StoredTable[]): readonly TableRows[] {
  if (found.kind !== 'rows') return []
  const all = tables.map(({ columns }) => ({
    columns: columns.map(({ name }) => name),
    rows: [] as (string | null)[][],
  }))
  for (const [index, ...texts] of decodeRowsAsText(found))
    for (const hex of texts)
      all[Number(index)]?.rows.push(parseRowText(Buffer.from(hex ?? '', 'hex').toString()))
  return all
}

interface RowTextQuery {
  readonly scope: string
  /** The expressions to select. `text` is a whole row. */
  readonly select: string
  /** Wraps the subquery that returns `text`. */
  readonly from?: (rows: string, table: StoredTable) => string
  /** Wraps the union of all tables. */
  readonly around?: (union: string) => string
}

/** The scope's name is masked in rows, because it differs between runs. */
function buildQuery(
  { scope, select, from, around }: RowTextQuery,
  tables: readonly StoredTable[],
): string {
  const union = tables
    .map((table, i) => {
      const { database, schema, name, columns } = table
      const rows = `(SELECT replace(${buildRowTextSql('goldeneye_row', columns)}, ${quoteString(scope)}, 'goldeneye_scope') AS text
  FROM ${[database, ...splitSchemaPath(schema), name].filter(Boolean).map(quoteIdentifier).join('.')} AS goldeneye_row)`
      return `SELECT '${i}', ${select}\nFROM ${from?.(rows, table) ?? rows}`
    })
    .join('\nUNION ALL\n')
  return around?.(union) ?? union
}

/**
 * Some servers do not accept the name that their catalog reports for the default database. The retry
 * omits that name, and still qualifies the databases that the case attached.
 */
async function queryTables(
  query: RowTextQuery,
  tables: readonly StoredTable[],
  run: RunQuery,
): Promise<Outcome> {
  const qualified = await run(buildQuery(query, tables))
  const isAttached = ({ database }: StoredTable) => database.startsWith(`${query.scope}_`)
  const others = new Set(
    tables.filter((table) => !isAttached(table)).map(({ database }) => database),
  )
  if (qualified.kind !== 'error' || others.size !== 1) return qualified
  const unqualified = tables.map((table) =>
    isAttached(table) ? table : { ...table, database: '' },
  )
  return run(buildQuery(query, unqualified))
}

/** Decodes every cell as text, whatever type the endpoint declares. */
export function decodeRowsAsText({ columns, rows }: Rows): Rows['rows'] {
  return rows.map((row) =>
    columns.map(({ type }, at) => (row[at] ? sentText(row[at], type) : (row[at] ?? null))),
  )
}
