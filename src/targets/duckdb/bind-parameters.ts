import {
  type DuckDBConnection,
  type DuckDBListType,
  type DuckDBMapType,
  type DuckDBPreparedStatement,
  type DuckDBStructType,
  type DuckDBType,
  DuckDBTypeId,
  type DuckDBUnionType,
} from '@duckdb/node-api'
import type { Parameter } from '../../core/statement.js'
import { hasFunction } from './library-functions.js'
import { castTexts, type TypedValue } from './parameters.js'

/**
 * Converts text parameters to typed values with DuckDB's own casts, on a connection outside the
 * session's transaction.
 */
export class ParameterBinder {
  private last: Promise<unknown> = Promise.resolve()
  /** Cache of cast results. Plans use the same few values repeatedly. */
  private readonly made = new Map<string, TypedValue>()
  private keeps = true

  constructor(private readonly connection: DuckDBConnection) {}

  /** Disables the cache. Call it when settings may have changed, because they affect how text is cast. */
  keepNothing(): void {
    this.keeps = false
    this.made.clear()
  }

  async bind(prepared: DuckDBPreparedStatement, parameters: readonly Parameter[]): Promise<void> {
    const typed = await this.runSerially(() => this.typed(parameters))
    for (const [i, { text }] of parameters.entries()) {
      const known = typed[i]
      if (known && bindTyped(prepared, i + 1, known)) continue
      if (text === null) prepared.bindNull(i + 1)
      else prepared.bindVarchar(i + 1, text)
    }
  }

  /** Serializes casts, because all sessions share one connection for them. */
  private runSerially<T>(work: () => Promise<T>): Promise<T> {
    const next = this.last.then(work)
    this.last = next.catch(() => undefined)
    return next
  }

  private async typed(parameters: readonly Parameter[]): Promise<(TypedValue | undefined)[]> {
    const others = parameters.filter(
      (one) => one.type !== 'VARCHAR' && !this.made.has(buildParameterKey(one)),
    )
    const values =
      others.length === 0 ? [] : ((await this.cast(others)) ?? (await this.castEach(others)))
    const typed = parameters.map((one) =>
      one.type === 'VARCHAR'
        ? undefined
        : (this.made.get(buildParameterKey(one)) ?? values.shift()),
    )
    for (const [at, value] of typed.entries()) this.keep(parameters[at] as Parameter, value)
    return typed
  }

  private keep(parameter: Parameter, value: TypedValue | undefined): void {
    if (!this.keeps || !value || !isCacheable(parameter)) return
    if (this.made.size >= KEPT_MAX) this.made.clear()
    this.made.set(buildParameterKey(parameter), value)
  }

  /** Fallback for when casting all parameters in one statement fails. */
  private async castEach(parameters: readonly Parameter[]): Promise<(TypedValue | undefined)[]> {
    const values: (TypedValue | undefined)[] = []
    for (const parameter of parameters) values.push((await this.cast([parameter]))?.[0])
    return values
  }

  /** Returns undefined if a cast fails; the session then reports the error. */
  private cast(parameters: readonly Parameter[]): Promise<TypedValue[] | undefined> {
    return castTexts(this.connection, parameters).catch(() => undefined)
  }
}

const KEPT_MAX = 5000
const KEPT_LENGTH_MAX = 200

/**
 * Whether a cast result can be cached. Requiring a digit excludes time-dependent values such as
 * `now` and `today`.
 */
function isCacheable({ text }: Parameter): boolean {
  return text === null || (text.length <= KEPT_LENGTH_MAX && /\d|^(?:true|false)$/.test(text))
}

function buildParameterKey({ type, text }: Parameter): string {
  return text === null ? type : `${type}\n${text}`
}

/**
 * Returns false if node-api cannot create the value (GEOMETRY, UNION) or an older DuckDB lacks the
 * C function for it.
 */
function bindTyped(prepared: DuckDBPreparedStatement, at: number, typed: TypedValue): boolean {
  if (!canBind(typed)) return false
  try {
    prepared.bindValue(at, typed.value, typed.type)
    return true
  } catch {
    return false
  }
}

/** node-api makes a BIGNUM zero without any bytes, which DuckDB stores and then cannot print. */
export function canBind({ type, value }: TypedValue): boolean {
  return canMake(type) && !(type.typeId === DuckDBTypeId.BIGNUM && value === 0n)
}

/** The C functions that create values and were added after DuckDB 1.1, by type. */
const MAKERS: ReadonlyMap<DuckDBTypeId, string> = new Map([
  [DuckDBTypeId.DECIMAL, 'duckdb_create_decimal'],
  [DuckDBTypeId.TIMESTAMP_S, 'duckdb_create_timestamp_s'],
  [DuckDBTypeId.TIMESTAMP_MS, 'duckdb_create_timestamp_ms'],
  [DuckDBTypeId.TIMESTAMP_NS, 'duckdb_create_timestamp_ns'],
  [DuckDBTypeId.TIMESTAMP_TZ, 'duckdb_create_timestamp_tz'],
  [DuckDBTypeId.TIME_NS, 'duckdb_create_time_ns'],
  [DuckDBTypeId.ENUM, 'duckdb_create_enum_value'],
  [DuckDBTypeId.MAP, 'duckdb_create_map_value'],
  [DuckDBTypeId.UNION, 'duckdb_create_union_value'],
  [DuckDBTypeId.UUID, 'duckdb_create_uuid'],
  [DuckDBTypeId.BIT, 'duckdb_create_bit'],
  [DuckDBTypeId.BIGNUM, 'duckdb_create_bignum'],
])

/**
 * Whether this DuckDB can create values of a type and its nested types. It must also be able to
 * create NULL, which any value may contain.
 */
function canMake(type: DuckDBType): boolean {
  const makers = ['duckdb_create_null_value', MAKERS.get(type.typeId)]
  return (
    makers.every((name) => name === undefined || hasFunction(name)) &&
    listNestedTypes(type).every(canMake)
  )
}

function listNestedTypes(type: DuckDBType): readonly DuckDBType[] {
  switch (type.typeId) {
    case DuckDBTypeId.LIST:
    case DuckDBTypeId.ARRAY:
      return [(type as DuckDBListType).valueType]
    case DuckDBTypeId.MAP:
      return [(type as DuckDBMapType).keyType, (type as DuckDBMapType).valueType]
    case DuckDBTypeId.STRUCT:
      return (type as DuckDBStructType).entryTypes
    case DuckDBTypeId.UNION:
      return (type as DuckDBUnionType).memberTypes
    default:
      return []
  }
}
