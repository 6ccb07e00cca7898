import pg from 'pg'
import type { Statement } from '../../src/model/statement.js'
import type { OpenedSides } from '../../src/sides/sides.js'
import { copyBytes } from '../../src/sql/copy-data.js'
import { splitStatements } from '../../src/sql/split.js'
import { encodeWireParameter } from '../../src/targets/postgres-protocol/parameter-oids.js'
import type { ConnectionSettings } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import type { BareDriver } from './bare.js'

/** node-postgres with its own parsers. Sessions go to the subject's endpoints round-robin. */
export function createBarePg({ endpoints = [], sides }: OpenedSides): BareDriver {
  return {
    files: { kind: 'endpoint', directory: '.' },
    connect: async (session) => {
      const { host, port, user, database, password } = endpoints[
        session % endpoints.length
      ] as ConnectionSettings
      const client = new pg.Client({ host, port, user, database, password })
      client.on('error', () => undefined) // The next statement fails, which is counted.
      await client.connect()
      for (const sql of sides.profile.sessionSetup) await client.query(sql)
      const names = new Map<string, string>()
      return { send: (one) => send(client, one, names), close: () => client.end() }
    },
    close: async () => {},
  }
}

/**
 * Uses the statement's protocol mode and page size, because they decide how much work the server
 * does. node-postgres has no pipelines and reads few binary types, so these become single statements
 * and text.
 */
async function send(client: pg.Client, one: Statement, names: Map<string, string>) {
  const { sql, params, delivery, wire, copyData } = one
  if (copyData) return sendCopy(client, sql, copyBytes(copyData))
  if ((delivery === 'simple' || delivery === 'copy') && params.length === 0)
    return client.query({ text: sql, rowMode: 'array' })
  const bound = params.map((parameter, at) => encodeWireParameter(parameter, at + 1, AS_TEXT))
  const oids = bound.map(({ oid }) => oid)
  const key = `${oids.join()} ${sql}`
  if (delivery === 'prepared' && !names.has(key)) names.set(key, `s${names.size}`)
  const options = {
    values: bound.map(({ text }) => text),
    // node-postgres reads both the parameter types and the result parsers from `types`.
    types: Object.assign(oids, { getTypeParser: pg.types.getTypeParser }),
    name: delivery === 'prepared' ? names.get(key) : undefined,
    rows: wire?.fetchRows,
    queryMode: 'extended',
    rowMode: 'array',
  }
  const isBatch = delivery === 'pipeline' && sql.includes(';')
  for (const { text } of isBatch ? splitStatements(sql) : [{ text: sql }])
    await client.query({ ...options, text }).catch((error: unknown) => {
      // If a query that fetches pages fails, node-postgres sends no Sync, and the next query would wait forever.
      if (options.rows && error instanceof pg.DatabaseError) client.connection.sync()
      throw error
    })
}

const AS_TEXT = { format: 'text', cast: new Set<number>() } as const

interface CopyConnection {
  sendCopyFromChunk(chunk: Buffer): void
  endCopyFrom(): void
}

function sendCopy(client: pg.Client, sql: string, data: Buffer): Promise<unknown> {
  const handleCopyInResponse = (connection: CopyConnection) => {
    connection.sendCopyFromChunk(data)
    connection.endCopyFrom()
  }
  const query = Object.assign(new pg.Query(sql), { handleCopyInResponse })
  return new Promise((resolve, reject) => {
    client.query(query).on('end', resolve).on('error', reject)
  })
}
