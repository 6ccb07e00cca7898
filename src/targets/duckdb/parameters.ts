import {
  type DuckDBConnection,
  type DuckDBPreparedStatement,
  type DuckDBType,
  DuckDBTypeId,
  type DuckDBValue,
} from '@duckdb/node-api'
import { appendAll } from '../../core/long-lists.js'
import { hasFunction } from './library-functions.js'
import { prepareDisposable } from './prepare.js'
import { formatDuckDBType } from './type-spelling.js'

/** The type that DuckDB found for parameter `index` (from 1); undefined where it found none. */
export function getResolvedParameterType(
  prepared: DuckDBPreparedStatement,
  index: number,
): string | undefined {
  const id = prepared.parameterTypeId(index)
  if (id === DuckDBTypeId.INVALID) return undefined
  if (hasFunction('duckdb_param_logical_type'))
    return formatDuckDBType(prepared.parameterType(index))
  // DuckDB 1.1 reports only the type id, which is not enough for parameterized or nested types.
  return WITH_PARTS.has(id) ? undefined : DuckDBTypeId[id]?.replace(/_TZ$/, ' WITH TIME ZONE')
}

/** Maps the `n` of each `$n` to DuckDB's parameter index, which skips numbers that the statement does not use. */
export function mapParameterIndexes(
  prepared: DuckDBPreparedStatement,
): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>()
  for (let index = prepared.parameterCount; index >= 1; index -= 1) {
    const position = Number(prepared.parameterName(index))
    if (Number.isSafeInteger(position)) indexes.set(position, index)
  }
  return indexes
}

const WITH_PARTS = new Set([
  DuckDBTypeId.DECIMAL,
  DuckDBTypeId.ENUM,
  DuckDBTypeId.LIST,
  DuckDBTypeId.STRUCT,
  DuckDBTypeId.MAP,
  DuckDBTypeId.ARRAY,
  DuckDBTypeId.UNION,
])

export interface TypedText {
  readonly type: string
  readonly text: string | null
}

export interface TypedValue {
  readonly value: DuckDBValue
  readonly type: DuckDBType
}

/** Each cast is a result column, for which DuckDB allocates a whole vector. */
const CASTS_PER_STATEMENT_MAX = 200

/** Casts text to typed values with DuckDB, so cast errors are DuckDB's own. */
export async function castTexts(
  connection: DuckDBConnection,
  texts: readonly TypedText[],
): Promise<TypedValue[]> {
  const values: TypedValue[] = []
  for (let at = 0; at < texts.length; at += CASTS_PER_STATEMENT_MAX) {
    const part = texts.slice(at, at + CASTS_PER_STATEMENT_MAX)
    appendAll(values, await castInOneStatement(connection, part))
  }
  return values
}

async function castInOneStatement(
  connection: DuckDBConnection,
  texts: readonly TypedText[],
): Promise<TypedValue[]> {
  const casts = texts.map(({ type }, at) => buildCastExpression(`$${at + 1}::VARCHAR`, type))
  using prepared = await prepareDisposable(connection, `SELECT ${casts.join(', ')}`)
  for (const [at, { text }] of texts.entries()) {
    if (text === null) prepared.bindNull(at + 1)
    else prepared.bindVarchar(at + 1, text)
  }
  const result = await prepared.run()
  const chunk = result.getChunk(0)
  return texts.map((_, at) => ({
    value: chunk.getColumnVector(at).getItem(0) as DuckDBValue,
    type: result.columnType(at),
  }))
}

/** DuckDB parses text for JSON[] as one JSON document, so DuckDB list syntax is cast to VARCHAR[] first. */
function buildCastExpression(text: string, type: string): string {
  if (!/^JSON\[\d*\]$/.test(type)) return `CAST(${text} AS ${type})`
  const list = `CAST(CAST(${text} AS VARCHAR[]) AS ${type})`
  return `CASE WHEN json_valid(${text}) THEN CAST(${text} AS ${type}) ELSE ${list} END`
}
