import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import type { Statement } from '../../src/model/statement.js'
import { copyIn } from '../../src/targets/duckdb/copy-in/copy-in.js'
import type { BareDriver } from './bare.js'

/** node-api in this process, with one thread like the reference. */
export async function openBareDuckDB(directory: string): Promise<BareDriver> {
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  return {
    files: { kind: 'shared', directory },
    connect: async () => {
      const connection = await instance.connect()
      return { send: (one) => send(connection, one), close: async () => connection.closeSync() }
    },
    close: async () => instance.closeSync(),
  }
}

async function send(connection: DuckDBConnection, { sql, params, copyData }: Statement) {
  // DuckDB itself would read this process's standard input.
  if (copyData) {
    const outcome = await copyIn(connection, sql, copyData)
    if (outcome.kind === 'error') throw new Error(outcome.message)
    return []
  }
  const values = params.length > 0 ? params.map(({ text }) => text) : undefined
  return (await connection.runAndReadAll(sql, values)).getRows()
}
