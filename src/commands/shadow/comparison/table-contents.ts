import type { Rows } from '../../../core/outcome.js'
import { formatCount, pluralize } from '../../../report/numbers.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import type { Doubts } from './doubts.js'
import { type Ask, listUserTables, qualifiedTableName, type UserTable } from './user-tables.js'

export interface BothServers {
  readonly production: Ask
  readonly candidate: Ask
  /** False if one is PostgreSQL and the other DuckDB, which print many types differently. */
  readonly isSameEngine: boolean
}

export type TableComparison = { readonly table: UserTable } & (
  | { readonly kind: 'equal' }
  | { readonly kind: 'unreadable'; readonly detail: string }
  | {
      readonly kind: 'different'
      readonly detail: string
      readonly sql: string
      readonly production: Rows
      readonly candidate: Rows
    }
)

const PORTABLE_TYPE =
  /^(?:smallint|integer|bigint|text|character varying|varchar|boolean|date|uuid)$/i
const DEFAULT_SCHEMA = /^(?:public|main)$/

/** Compares all tables before any traffic is forwarded. Marks each that differs as doubtful, and describes it. */
export async function compareAtStart(
  servers: BothServers,
  doubts: Doubts,
): Promise<readonly string[]> {
  const details: string[] = []
  for (const result of await compareTables(servers, await listUserTables(servers.production))) {
    if (result.kind === 'equal') continue
    doubts.addTable(result.table.name, `it already differed at the start: ${result.detail}`)
    details.push(`${result.table.name}: ${result.detail}`)
  }
  return details
}

/** Compares row counts and checksums. Of the `generated` columns (`table.column`), only NULL or not NULL counts. */
export async function compareTables(
  servers: BothServers,
  tables: readonly UserTable[],
  generated: readonly string[] = [],
): Promise<readonly TableComparison[]> {
  const copies = await listUserTables(servers.candidate)
  const results: TableComparison[] = []
  for (const table of tables) {
    const named = copies.filter(({ name }) => name === table.name)
    const copy =
      named.find(({ schema }) => schema === table.schema) ??
      named.find(({ schema }) => DEFAULT_SCHEMA.test(schema) && DEFAULT_SCHEMA.test(table.schema))
    results.push(
      copy
        ? await compareTable(servers, [table, copy], generated)
        : { table, kind: 'unreadable', detail: 'the candidate does not have it' },
    )
  }
  return results
}

async function compareTable(
  servers: BothServers,
  [table, copy]: readonly [UserTable, UserTable],
  generated: readonly string[],
): Promise<TableComparison> {
  const unreadable = {
    table,
    kind: 'unreadable',
    detail: 'it could not be read on both servers, or not in time',
  } as const
  const columns = await servers.production(
    `SELECT column_name, data_type FROM information_schema.columns WHERE table_schema = ${quoteString(table.schema)} AND table_name = ${quoteString(table.name)} ORDER BY ordinal_position`,
  )
  if (columns.kind !== 'rows') return unreadable
  const cells = columns.rows.map(([name, type]) => {
    const column = quoteIdentifier(name ?? '')
    const isComparable = servers.isSameEngine || PORTABLE_TYPE.test(type ?? '')
    if (!isComparable || generated.includes(`${table.name}.${name}`.toLowerCase()))
      return `${column} IS NULL`
    // The servers may have different time zones.
    return /^timestamp with time zone$/i.test(type ?? '') ? `${column} AT TIME ZONE 'UTC'` : column
  })
  const sql = buildChecksumQuery(table, cells)
  const [production, candidate] = await Promise.all([
    servers.production(sql),
    servers.candidate(buildChecksumQuery(copy, cells)),
  ])
  if (production.kind !== 'rows' || candidate.kind !== 'rows') return unreadable
  const [[count, sum] = [], [otherCount, otherSum] = []] = [production.rows[0], candidate.rows[0]]
  if (count === otherCount && sum === otherSum) return { table, kind: 'equal' }
  const detail =
    count === otherCount
      ? 'some rows have different values'
      : `${pluralize(Number(count), 'row')}, and ${formatCount(Number(otherCount))} on the candidate`
  return { table, kind: 'different', detail, sql, production, candidate }
}

/** PostgreSQL and DuckDB compute the same checksum, whatever the row order. OFFSET 0 makes them hash each row once. */
function buildChecksumQuery(table: UserTable, cells: readonly string[]): string {
  const row = ["''", ...cells.map((cell) => `coalesce('|' || CAST(${cell} AS VARCHAR), '~')`)].join(
    ' || ',
  )
  const sum = [1, 2, 3, 4, 5, 6]
    .map((at) => `ascii(substr(h, ${at}, 1))::BIGINT * ${61 ** at}`)
    .join(' + ')
  return `SELECT count(*) AS row_count, CAST(sum(${sum}) AS VARCHAR) AS checksum FROM (SELECT md5(${row}) AS h FROM ${qualifiedTableName(table)} OFFSET 0) AS d`
}
