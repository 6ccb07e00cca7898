import type { ResultColumn } from '../../targets/duckdb/result-columns.js'
import type { DescribedColumn, Row } from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import type { EngineParameter, EngineResult } from '../engine.js'
import { toWireType } from './formats/wire-type.js'

export interface PreparedStatement {
  /** Undefined for an empty query. */
  readonly sql: string | undefined
  /** The types that the client declared, or 0 for an undeclared one. */
  readonly parameterOids: readonly number[]
  /** DuckDB's types, or UNKNOWN for one that it could not infer. */
  readonly parameterTypes: readonly string[]
  columns: readonly ResultColumn[] | undefined
  /** False when another statement may have changed its columns since they were determined. */
  fresh: boolean
  /** The OIDs of the columns that a Describe has sent to the client; undefined before that. */
  describedOids: readonly number[] | undefined
}

/** A statement with bound parameters and, once executed, its remaining rows. */
export interface Portal {
  readonly statement: PreparedStatement
  readonly parameters: readonly EngineParameter[]
  readonly formats: readonly number[]
  describedOids: readonly number[] | undefined
  running:
    | { readonly result: EngineResult; readonly columns: readonly WireColumn[]; next: number }
    | undefined
}

/** A column description with the encoder for its values. */
export interface WireColumn extends DescribedColumn {
  readonly encode: (value: unknown) => Buffer
}

/** Builds the wire columns. A single format applies to all columns, and no format means text. */
export function buildWireColumns(
  columns: readonly ResultColumn[],
  formats: readonly number[],
): readonly WireColumn[] {
  return columns.map(({ name, type }, index) => {
    const { text, binary, ...described } = toWireType(type)
    const format = formatOf(formats, index)
    const encode = format === 0 ? (value: unknown) => Buffer.from(text(value)) : binary
    return { name, table: 0, attribute: 0, ...described, format, encode }
  })
}

/** Throws if a value cannot be represented in its column's format. */
export function encodeRow(columns: readonly WireColumn[], row: readonly unknown[]): Row {
  return columns.map(({ encode }, at) => {
    const value = row[at]
    return value === null || value === undefined ? null : encode(value)
  })
}

export function formatOf(formats: readonly number[], index: number): 0 | 1 {
  const format = formats.length === 1 ? formats[0] : (formats[index] ?? 0)
  if (format === 0 || format === 1) return format
  throw new ProtocolError(`unsupported format code: ${format}`, '22023', false)
}

/**
 * Throws if the column types differ from those sent for Describe, which the client uses to decode
 * the rows.
 */
export function checkDescribed(
  oids: readonly number[] | undefined,
  columns: readonly WireColumn[],
): void {
  if (oids === undefined || oids.join() === columns.map(({ oid }) => oid).join()) return
  throw new ProtocolError('cached plan must not change result type', '0A000', false)
}
