import type { Parameter, Statement } from '../../model/statement.js'
import { significantTokens } from '../../sql/lexer.js'
import { oidsOf } from '../../types/sql-types.js'
import { readDuckBlob } from '../../values/postgres/scalar-readers.js'
import { pgBinaryParameter } from '../../values/postgres/to-pg-binary.js'

/** Types whose text is the same in DuckDB and in the protocol's text format. */
const OIDS = {
  ...oidsOf('BOOLEAN', 'SMALLINT', 'INTEGER', 'BIGINT', 'FLOAT', 'DOUBLE'),
  ...oidsOf('VARCHAR', 'UUID', 'BLOB'),
}

/** A parameter as it is bound: the OID of its type, 0 where the server is to infer it, and the value. */
export interface WireParameter {
  readonly oid: number
  readonly text: string | null
  /** The value in binary format. Where it is defined, it is sent instead of the text. */
  readonly bytes?: Buffer
}

export interface ParameterBinding {
  readonly format: 'text' | 'binary'
  /** The numbers of the parameters that the statement casts, from 1. */
  readonly cast: ReadonlySet<number>
}

/** The n-th parameter, from 1. A binary format wider than the type (int2 for a TINYINT) is right only in a cast. */
export function wireParameter(
  parameter: Parameter,
  n: number,
  { format, cast }: ParameterBinding,
): WireParameter {
  const { type, text } = parameter
  const binary = format === 'binary' ? pgBinaryParameter(type, text) : undefined
  if (!binary || (binary.widened && !cast.has(n))) return textParameter(parameter)
  return { oid: binary.oid, text, bytes: binary.bytes ?? undefined }
}

/** Whether any parameter is sent with the OID 0, because the protocol has no type for it or the driver names none. */
export function hasUndeclared({ sql, params, wire }: Statement): boolean {
  const binding = { format: wire?.parameters ?? 'text', cast: castParameters(sql) } as const
  return params.some(
    (one, at) => wire?.declared?.[at] === '0' || wireParameter(one, at + 1, binding).oid === 0,
  )
}

/** The numbers of the parameters that a statement casts: `$1::DATE`, `CAST($2 AS DATE)`. */
export function castParameters(sql: string): ReadonlySet<number> {
  const cast = new Set<number>()
  const texts = significantTokens(sql).map(({ text }) => text.toUpperCase())
  texts.forEach((text, i) => {
    const isCast = texts[i + 1] === '::' || (texts[i - 1] === '(' && texts[i - 2] === 'CAST')
    if (/^\$\d+$/.test(text) && isCast) cast.add(Number(text.slice(1)))
  })
  return cast
}

/** The server infers a type without an exact counterpart from the casts. A bytea is written unlike DuckDB's BLOB. */
function textParameter({ type, text }: Parameter): WireParameter {
  const oid = OIDS[type] ?? 0
  if (type !== 'BLOB' || text === null) return { oid, text }
  return { oid, text: readDuckBlob(text) ?? text }
}
