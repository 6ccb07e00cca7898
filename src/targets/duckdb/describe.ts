import {
  type DuckDBConnection,
  type DuckDBPreparedStatement,
  DuckDBTypeId,
  StatementType,
} from '@duckdb/node-api'
import { readLeadingWords, tokenize } from '../../sql/lexer.js'
import { isQuery, statementKind } from '../../sql/statement-kind.js'
import { describeByQuery } from './describe-by-query.js'
import { hasFunction } from './library-functions.js'
import { getResolvedParameterType, mapParameterIndexes } from './parameters.js'
import { NOT_PREPARED, prepareStatement } from './prepare.js'
import { type ResultColumn, readResultColumns } from './result-columns.js'

/** The parameter types and result columns of a statement, obtained without executing it. */
export interface Description {
  /** DuckDB types of $1, $2, ...; `UNKNOWN` where DuckDB cannot tell. */
  readonly parameters: readonly string[]
  /** Undefined for a statement that returns no rows. */
  readonly columns: readonly ResultColumn[] | undefined
}

/** Describes a statement. If DuckDB cannot resolve the columns, retries with casts around the parameters. */
export async function describeStatement(
  connection: DuckDBConnection,
  sql: string,
  declared: readonly (string | undefined)[],
): Promise<Description> {
  const prepared = await prepareStatement(connection, sql)
  if (!prepared) return { parameters: [], columns: inferUnpreparedColumns(sql) }
  try {
    const types = resolveParameterTypes(prepared, declared)
    const parameters = types.map((type) => type ?? 'UNKNOWN')
    if (!hasFunction('duckdb_prepared_statement_column_count')) {
      const columns = mayReturnRows(sql, prepared)
        ? await describeWithGuessedTypes(connection, sql, types)
        : undefined
      return { parameters, columns }
    }
    if (!returnsRows(sql, prepared)) return { parameters, columns: undefined }
    if (isResolved(prepared)) return { parameters, columns: readResultColumns(prepared) }
    return { parameters, columns: await describeWithGuessedTypes(connection, sql, types) }
  } finally {
    prepared.destroySync()
  }
}

/** Statement types that return rows even if their only column is named `Count` or `Success`. */
const ALWAYS_ROWS = new Set<StatementType>([
  StatementType.SELECT,
  StatementType.EXPLAIN,
  StatementType.CALL,
  StatementType.PRAGMA,
  StatementType.RELATION,
  StatementType.LOGICAL_PLAN,
])

const ROWS_IF_RETURNING = new Set<StatementType>([
  StatementType.INSERT,
  StatementType.UPDATE,
  StatementType.DELETE,
  StatementType.MERGE_INTO,
])

/** DuckDB describes a statement that returns no rows by one column, `Count` or `Success`. */
function returnsRows(sql: string, prepared: DuckDBPreparedStatement): boolean {
  const type = prepared.statementType
  // DuckDB 2.0 reports one unresolved column for what it expands into several statements: some ALTERs, PIVOT and COPY FROM DATABASE.
  const mayExpand = type === StatementType.MULTI || statementKind(sql) === 'COPY'
  if (mayExpand && !isResolved(prepared)) return isQuery(sql)
  if (ALWAYS_ROWS.has(type)) return true
  // If a parameter has no type, DuckDB names that column `unknown`.
  if (ROWS_IF_RETURNING.has(type)) return isQuery(sql)
  if (prepared.columnCount !== 1) return prepared.columnCount > 1
  return !['Count', 'Success'].includes(prepared.columnName(0))
}

/**
 * For DuckDB versions that do not report the columns of a prepared statement. Throws if only
 * execution would reveal them.
 */
function mayReturnRows(sql: string, { statementType: type }: DuckDBPreparedStatement): boolean {
  if (type === StatementType.SELECT || type === StatementType.EXPLAIN) return true
  const isOther = ALWAYS_ROWS.has(type) || (ROWS_IF_RETURNING.has(type) && isQuery(sql))
  if (isOther)
    throw new Error(
      'Not implemented Error: DuckDB before 1.4 tells the columns of this statement only when it is executed',
    )
  return false
}

/** A statement that cannot be prepared is either a write, which has no columns, or the EXPLAIN of a write. */
function inferUnpreparedColumns(sql: string): Description['columns'] {
  if (readLeadingWords(sql, 1)[0] !== 'EXPLAIN') return undefined
  return ['explain_key', 'explain_value'].map((name) => ({ name, type: 'VARCHAR' }))
}

function resolveParameterTypes(
  prepared: DuckDBPreparedStatement,
  declared: readonly (string | undefined)[],
): readonly (string | undefined)[] {
  const indexes = mapParameterIndexes(prepared)
  const count = [...indexes.keys()].reduce((max, one) => Math.max(max, one), declared.length)
  return Array.from({ length: count }, (_, at) => {
    const index = indexes.get(at + 1)
    return (
      declared[at] ?? (index === undefined ? undefined : getResolvedParameterType(prepared, index))
    )
  })
}

function isResolved(prepared: DuckDBPreparedStatement): boolean {
  return Array.from({ length: prepared.columnCount }, (_, index) => index).every(
    (index) => prepared.columnTypeId(index) !== DuckDBTypeId.INVALID,
  )
}

/** `CAST($1 AS "DATE")`, as DuckDB writes it in the name of a column. */
const CAST_PARAMETER = /CAST\((\$\d+) AS (?:"[^"]*(?:""[^"]*)*"|[^()]*(?:\([^()]*\)[^()]*)?)\)/g

/** Treats untyped parameters as VARCHAR, or as INTEGER if that fails, as the lab does when it executes. */
async function describeWithGuessedTypes(
  connection: DuckDBConnection,
  sql: string,
  types: readonly (string | undefined)[],
): Promise<readonly ResultColumn[]> {
  const guess = (type: string) => types.map((known) => known ?? type)
  try {
    return await describeWithCastParameters(connection, sql, guess('VARCHAR'))
  } catch (error) {
    if (types.every((type) => type !== undefined)) throw error
    return describeWithCastParameters(connection, sql, guess('INTEGER'))
  }
}

/** Removes the casts from the names of the columns, so that these are the names of the original statement. */
async function describeWithCastParameters(
  connection: DuckDBConnection,
  sql: string,
  types: readonly string[],
): Promise<readonly ResultColumn[]> {
  const castOf = (parameter: string, type: string) => `CAST(${parameter} AS ${type})`
  const typeOf = (parameter: string) => types[Number(parameter.slice(1)) - 1] ?? 'VARCHAR'
  const cast = tokenize(sql)
    .map(({ kind, text }) => (kind === 'parameter' ? castOf(text, typeOf(text)) : text))
    .join('')
  const plain = ({ name, type }: ResultColumn) => ({
    name: name.replace(CAST_PARAMETER, '$1'),
    type,
  })
  if (!hasFunction('duckdb_prepared_statement_column_count'))
    return (await describeByQuery(connection, cast)).map(plain)
  const prepared = await prepareStatement(connection, cast)
  if (!prepared) throw new Error(NOT_PREPARED)
  try {
    // With COLLATE, DuckDB does not resolve the columns even if every parameter has a type.
    const columns = isResolved(prepared)
      ? readResultColumns(prepared)
      : await describeByQuery(connection, cast)
    return columns.map(plain)
  } finally {
    prepared.destroySync()
  }
}
