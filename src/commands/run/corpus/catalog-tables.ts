import { isList } from '../../../generate/corpus/rows/values.js'
import type { CatalogColumn, CatalogTable, TableRow } from '../../../generate/corpus/schema.js'
import { toLowerName } from '../../../generate/corpus/tables.js'
import { findClosingBracket, splitAtCommas } from '../../../sql/brackets.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { significantTokens, wordOf } from '../../../sql/lexer.js'
import type { RunStep } from '../../../targets/duckdb/private-database.js'
import { type Catalog, formatEntryName, queryRows, type TableEntry } from './catalog.js'
import { toPortableSql } from './portable-sql.js'
import { findValidValues } from './valid-values.js'

export interface DescribedTable extends CatalogTable {
  readonly entry: TableEntry
}

interface TableContext {
  readonly run: RunStep
  readonly catalog: Catalog
  readonly movesSession: boolean
}

const SEED_ROWS_MAX = 5_000

/** Describes a table to the generators, without its foreign keys. */
export async function describeTable(
  entry: TableEntry,
  context: TableContext,
): Promise<DescribedTable> {
  const name = formatEntryName(entry, context.movesSession)
  const columns: CatalogColumn[] = []
  for (const column of entry.columns) columns.push(await describeColumn(column, entry, context))
  const keys = entry.constraints
    .filter(({ type }) => /^(?:PRIMARY KEY|UNIQUE|INDEX)$/.test(type))
    .map((key) =>
      key.columns
        .map(quoteIdentifier)
        .filter((one) => columns.some((column) => column.name === one)),
    )
    .filter((key) => key.length > 0)
  const texts = columns.map(
    (one) =>
      `${isList(one.type) ? `to_json(${one.name}::VARCHAR[])` : one.name}::VARCHAR AS ${quoteIdentifier(one.name)}`,
  )
  const query = `SELECT ${texts.join(', ')} FROM ${name} LIMIT ${SEED_ROWS_MAX}`
  return {
    entry,
    name,
    bareName: entry.name.toLowerCase(),
    columns,
    keys,
    foreignKeys: [],
    checks: listChecks(entry, (read) => read.size > 1),
    rowCount: entry.rowCount,
    rows: entry.rowCount > 0 ? await queryRows<TableRow>(context.run, query) : [],
  }
}

async function describeColumn(
  column: TableEntry['columns'][number],
  entry: TableEntry,
  { run, catalog }: TableContext,
): Promise<CatalogColumn> {
  const words = listDefinitionWords(entry.sql, column.name)
  const collation = words.includes('COLLATE')
    ? ` COLLATE ${words[words.indexOf('COLLATE') + 1]}`
    : ''
  const described = {
    ...column,
    name: quoteIdentifier(column.name),
    queryType: column.type + collation,
    castType: toPortableSql(column.type, catalog),
    isGenerated: words.includes('GENERATED'),
    checks: listChecks(entry, (read) => read.size === 1 && read.has(column.name)),
  }
  const [, width, scale] = /^DECIMAL\((\d+),(\d+)\)$/.exec(column.type) ?? []
  const isRestricted = described.checks.length > 0 || Number(width) - Number(scale) < 2
  return isRestricted ? { ...described, allowed: await findValidValues(described, run) } : described
}

function listChecks(
  entry: TableEntry,
  fits: (columns: ReadonlySet<string>) => boolean,
): readonly string[] {
  return entry.constraints.flatMap(
    ({ columns, expression }) => (fits(new Set(columns)) && expression) || [],
  )
}

/** The catalog has generated columns and collations only in the table's SQL. */
function listDefinitionWords(sql: string, column: string): readonly string[] {
  const tokens = significantTokens(sql)
  const open = tokens.findIndex(({ text }) => text === '(')
  const definition = splitAtCommas(tokens.slice(open + 1, findClosingBracket(tokens, open))).find(
    ([name]) => name && toLowerName(name) === column.toLowerCase(),
  )
  return definition?.slice(1).map(wordOf) ?? []
}
