import type { ResultColumn } from '../../targets/duckdb/describe.js'
import type { DescribedColumn, Row } from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import type { EngineParameter, EngineResult } from '../engine.js'
import { wireType } from './formats/wire-type.js'

export interface PreparedStatement {
  /** Undefined for an empty text. */
  readonly sql: string | undefined
  /** As the client declared them; 0 where it declared none. */
  readonly parameterOids: readonly number[]
  /** DuckDB's types; UNKNOWN where DuckDB does not know. */
  readonly parameterTypes: readonly string[]
  columns: readonly ResultColumn[] | undefined
  /** False when another statement may have changed its columns since they were determined. */
  fresh: boolean
  /** The OIDs of the columns that a Describe has sent to the client; undefined before that. */
  describedOids: readonly number[] | undefined
}

/** A statement with its parameters, and after execution the rest of its result. */
export interface Portal {
  readonly statement: PreparedStatement
  readonly parameters: readonly EngineParameter[]
  readonly formats: readonly number[]
  describedOids: readonly number[] | undefined
  running:
    | { readonly result: EngineResult; readonly columns: readonly WireColumn[]; next: number }
    | undefined
}

/** A column as it is sent, with what makes a cell of a value. */
export interface WireColumn extends DescribedColumn {
  readonly encode: (value: unknown) => Buffer
}

/** The columns as they are sent. A single format is for all columns; without any, they are text. */
export function wireColumns(
  columns: readonly ResultColumn[],
  formats: readonly number[],
): readonly WireColumn[] {
  return columns.map(({ name, type }, index) => {
    const { text, binary, ...described } = wireType(type)
    const format = formatOf(formats, index)
    const encode = format === 0 ? (value: unknown) => Buffer.from(text(value)) : binary
    return { name, table: 0, attribute: 0, ...described, format, encode }
  })
}

/** Throws for a value that its format cannot hold. */
export function cellsOfRow(columns: readonly WireColumn[], row: readonly unknown[]): Row {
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

/** Throws where the types are not those that a Describe has sent, by which the client reads the rows. */
export function checkDescribed(
  oids: readonly number[] | undefined,
  columns: readonly WireColumn[],
): void {
  if (oids === undefined || oids.join() === columns.map(({ oid }) => oid).join()) return
  throw new ProtocolError('cached plan must not change result type', '0A000', false)
}
