import type { DuckDBConnection, DuckDBPreparedStatement } from '@duckdb/node-api'
import { canBind } from '../../targets/duckdb/bind-parameters.js'
import {
  castTexts,
  getResolvedParameterType,
  mapParameterIndexes,
  type TypedText,
  type TypedValue,
} from '../../targets/duckdb/parameters.js'
import type { EngineParameter } from '../engine.js'

/** Binds text parameters. DuckDB casts them, so conversion errors are DuckDB's own. */
export async function bindParameters(
  connection: DuckDBConnection,
  prepared: DuckDBPreparedStatement,
  parameters: readonly EngineParameter[],
): Promise<void> {
  const indexes = mapParameterIndexes(prepared)
  const casts: Cast[] = []
  for (const [at, { type, text }] of parameters.entries()) {
    const index = indexes.get(at + 1)
    if (index === undefined) continue
    const wanted = type ?? getResolvedParameterType(prepared, index) ?? 'VARCHAR'
    if (text === null) prepared.bindNull(index)
    else if (wanted === 'VARCHAR' || TEXT_BOUND_TYPES.test(wanted))
      prepared.bindVarchar(index, text)
    else if (!bindPlainInteger(prepared, { index, type: wanted, text })) {
      casts.push({ index, type: wanted, text })
    }
  }
  if (casts.length === 0) return
  const values = await castTexts(connection, casts)
  for (const [at, { index, text }] of casts.entries()) {
    const { value, type } = values[at] as TypedValue
    if (canBind({ value, type })) prepared.bindValue(index, value, type)
    else prepared.bindVarchar(index, text)
  }
}

/**
 * node-api cannot construct every value of these types. They are bound as text, and the statement
 * casts them.
 */
const TEXT_BOUND_TYPES = /\b(?:UNION|GEOMETRY|VARIANT)\b/

interface Cast extends TypedText {
  readonly index: number
  readonly text: string
}

/** Binds a plain integer directly, because it needs no cast. Returns false for anything else. */
function bindPlainInteger(prepared: DuckDBPreparedStatement, { index, type, text }: Cast): boolean {
  if (type === 'INTEGER' && /^-?\d{1,9}$/.test(text)) {
    prepared.bindInteger(index, Number(text))
    return true
  }
  if (type === 'BIGINT' && /^-?\d{1,18}$/.test(text)) {
    prepared.bindBigInt(index, BigInt(text))
    return true
  }
  return false
}

/**
 * Infers numeric types for untyped parameters (`a + $1`), as DuckDB does for a bare '1'. Undefined
 * if there are none.
 */
export function inferNumericTypes(
  prepared: DuckDBPreparedStatement,
  parameters: readonly EngineParameter[],
): readonly EngineParameter[] | undefined {
  const indexes = mapParameterIndexes(prepared)
  let changed = false
  const typed = parameters.map((parameter, at) => {
    const index = indexes.get(at + 1)
    const known = parameter.type ?? (index && getResolvedParameterType(prepared, index))
    const type = known === undefined ? inferNumberType(parameter.text) : undefined
    if (type === undefined) return parameter
    changed = true
    return { ...parameter, type }
  })
  return changed ? typed : undefined
}

function inferNumberType(text: string | null): string | undefined {
  if (text === null) return undefined
  if (/^[+-]?\d{1,9}$/.test(text)) return 'INTEGER'
  if (/^[+-]?\d{1,18}$/.test(text)) return 'BIGINT'
  return /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text) ? 'DOUBLE' : undefined
}
