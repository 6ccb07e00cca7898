// A program with two DuckDB servers whose default database is one DuckLake. It needs a process of its own, because
// a process can load only one DuckDB library, and the extensions need that of duckdb-155, which is imported first.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { DuckDBInstance } from 'duckdb-155'
import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineSession } from '../../src/lab/engine.js'
import { LocalSession } from '../../src/lab/local/session.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { isRead } from '../../src/sql/statement-kind.js'

const [extensions = '', catalogPort, data] = process.argv.slice(2)
const files = readdirSync(extensions, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.duckdb_extension'))
  .map((name) => join(extensions, name))
const url = `host=127.0.0.1 port=${catalogPort} user=goldeneye dbname=postgres`
const instances: DuckDBInstance[] = []

/** After a message from the test, the second node keeps the snapshot from before the next UPDATE. */
const lake: { turnsStale?: true; stale?: EngineSession } = {}

async function open(node: number): Promise<EngineSession> {
  const connection = await (instances[node] as DuckDBInstance).connect()
  await connection.run("SET TimeZone = 'UTC'; USE lab")
  return new LocalSession(connection as never, () => undefined)
}

class Session extends DelegatingSession {
  constructor(
    inner: EngineSession,
    private readonly node: number,
  ) {
    super(inner)
  }

  override async execute(sql: string, parameters: readonly EngineParameter[]) {
    if (!lake.stale && lake.turnsStale && sql.startsWith('UPDATE')) {
      lake.stale = await open(1)
      await lake.stale.execute('BEGIN', [])
      await lake.stale.execute('FROM duckdb_tables()', [])
    }
    const isStale = this.node === 1 && isRead(sql) && /\bgoldeneye_\w+"?\."?t\b/.test(sql)
    return ((isStale && lake.stale) || this.inner).execute(sql, parameters)
  }
}

const ports: number[] = []
for (const node of [0, 1]) {
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  const admin = await instance.connect()
  for (const file of files) await admin.run(`LOAD '${file}'`)
  await admin.run(`ATTACH 'ducklake:postgres:${url}' AS lab (DATA_PATH '${data}/')`)
  instances.push(instance)
  const engine = { open: async () => new Session(await open(node), node) }
  const server = await startPgServer({
    host: '127.0.0.1',
    port: 0,
    mutations: NO_MUTATIONS,
    engine,
  })
  ports.push(server.port)
}
process.on('message', () => {
  lake.turnsStale = true
  process.send?.('stale')
})
process.on('disconnect', () => process.exit())
process.send?.(ports)
