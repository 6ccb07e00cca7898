import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { afterAll, beforeAll } from 'vitest'
import type { Cell, DeclaredType, Rows } from '../../../src/core/outcome.js'
import { toWireType } from '../../../src/lab/pgwire/formats/wire-type.js'
import { readResult, readResultRows } from '../../../src/targets/duckdb/read-result.js'
import { readResultColumns } from '../../../src/targets/duckdb/result-columns.js'

/** One result column: DuckDB's in-process values, and the same values as the lab encodes them. */
export interface WireColumn {
  readonly type: string
  readonly canonical: readonly Cell[]
  readonly text: { readonly type: DeclaredType; readonly cells: readonly Cell[] }
  readonly binary: { readonly type: DeclaredType; readonly cells: readonly Cell[] }
}

/**
 * An in-process DuckDB whose results are also encoded by the lab, which shares no code with the
 * decoders under test.
 */
export function useWire(): { columns: (sql: string) => Promise<readonly WireColumn[]> } {
  let instance: DuckDBInstance
  let connection: DuckDBConnection
  beforeAll(async () => {
    instance = await DuckDBInstance.create(':memory:', { threads: '1' })
    connection = await instance.connect()
    await connection.run("SET TimeZone = 'UTC'")
  })
  afterAll(() => {
    connection.closeSync()
    instance.closeSync()
  })
  return {
    columns: async (sql) => {
      const result = await connection.run(sql)
      const rows = readResult(result) as Rows
      const values = readResultRows(result, readResultColumns(result), (value) => value)
      return rows.columns.map(({ type }, at) => {
        if (type.kind !== 'duckdb') throw new Error('a DuckDB has DuckDB types')
        return encoded(
          type.name,
          values.map((row) => row[at]),
          rows.rows.map((row) => row[at] ?? null),
        )
      })
    },
  }
}

function encoded(type: string, values: readonly unknown[], canonical: readonly Cell[]): WireColumn {
  const wire = toWireType(type)
  const declared = { kind: 'pg', oid: wire.oid, modifier: wire.modifier } as const
  const cells = (encode: (value: unknown) => string | Uint8Array | null, as: 'utf8' | 'latin1') =>
    values.map((value) =>
      value === null ? null : Buffer.from(encode(value) as Uint8Array).toString(as),
    )
  return {
    type,
    canonical,
    text: { type: declared, cells: cells((value) => wire.text(value), 'utf8') },
    binary: {
      type: { ...declared, format: 'binary' },
      cells: cells((value) => wire.binary(value), 'latin1'),
    },
  }
}
