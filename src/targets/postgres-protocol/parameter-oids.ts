import type { Parameter, Statement } from '../../core/statement.js'
import { significantTokens } from '../../sql/lexer.js'
import { readDuckBlob } from '../../values/postgres/scalar-readers.js'
import { encodePgBinaryParameter } from '../../values/postgres/to-pg-binary.js'
import { mapNamesToOids } from '../../values/types/sql-types.js'

/** Types whose text is the same in DuckDB and in the protocol's text format. */
const OIDS = {
  ...mapNamesToOids('BOOLEAN', 'SMALLINT', 'INTEGER', 'BIGINT', 'FLOAT', 'DOUBLE'),
  ...mapNamesToOids('VARCHAR', 'UUID', 'BLOB'),
}

/** A bound parameter: its type OID (0 lets the server infer the type) and its value. */
export interface WireParameter {
  readonly oid: number
  readonly text: string | null
  /** The value in binary format. If set, it is sent instead of the text. */
  readonly bytes?: Buffer
  /** The DuckDB type, for a client that serializes values itself. */
  readonly type?: string
}

export interface ParameterBinding {
  readonly format: 'text' | 'binary'
  /** The 1-based numbers of the parameters that the statement casts. */
  readonly cast: ReadonlySet<number>
}

/**
 * Encodes parameter `n` (1-based). A binary format wider than the type (int2 for TINYINT) is used
 * only if the statement casts the parameter.
 */
export function encodeWireParameter(
  parameter: Parameter,
  n: number,
  { format, cast }: ParameterBinding,
): WireParameter {
  const { type, text } = parameter
  const binary = format === 'binary' ? encodePgBinaryParameter(type, text) : undefined
  if (!binary || (binary.widened && !cast.has(n))) return encodeTextParameter(parameter)
  return { oid: binary.oid, text, bytes: binary.bytes ?? undefined }
}

/**
 * Whether any parameter is sent with OID 0, because the protocol has no such type or the driver
 * declares none.
 */
export function hasUndeclared({ sql, params, wire }: Statement): boolean {
  if (wire?.client) return params.length > 0
  const binding = {
    format: wire?.parameters ?? 'text',
    cast: findCastParameterNumbers(sql),
  } as const
  return params.some(
    (one, at) =>
      wire?.declared?.[at] === '0' || encodeWireParameter(one, at + 1, binding).oid === 0,
  )
}

/** The numbers of the parameters that a statement casts: `$1::DATE`, `CAST($2 AS DATE)`. */
export function findCastParameterNumbers(sql: string): ReadonlySet<number> {
  const cast = new Set<number>()
  const texts = significantTokens(sql).map(({ text }) => text.toUpperCase())
  texts.forEach((text, i) => {
    const isCast = texts[i + 1] === '::' || (texts[i - 1] === '(' && texts[i - 2] === 'CAST')
    if (/^\$\d+$/.test(text) && isCast) cast.add(Number(text.slice(1)))
  })
  return cast
}

/**
 * A type without an exact PostgreSQL equivalent gets OID 0, so the server infers it from casts.
 * BLOB text is converted to bytea syntax.
 */
function encodeTextParameter({ type, text }: Parameter): WireParameter {
  const oid = OIDS[type] ?? 0
  if (type !== 'BLOB' || text === null) return { oid, text }
  return { oid, text: readDuckBlob(text) ?? text }
}
