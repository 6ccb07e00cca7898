import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DuckDBInstance } from 'duckdb-155'
import { expect, onTestFinished, test } from 'vitest'
import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineSession } from '../../src/lab/engine.js'
import { LocalSession } from '../../src/lab/local/session.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { isRead } from '../../src/sql/statement-kind.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'
import { findExtensions } from '../ducklake-client/extensions.js'
import { createProject, toUrl } from './project.js'

const programs = findPostgres({ path: process.env.PATH })
const extensions = findExtensions()

/** Starts two DuckDB servers whose default database is one DuckLake, with its catalog in PostgreSQL. */
async function useSharedLake() {
  if (programs.kind === 'none' || 'missing' in extensions) throw new Error('a program is missing')
  const catalog = await startPostgresCluster({ programs, standbys: 0, replication: 'async' })
  const data = mkdtempSync(join(tmpdir(), 'goldeneye-lake-'))
  const files = readdirSync(extensions.folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.duckdb_extension'))
    .map((name) => join(extensions.folder, name))
  const url = `host=127.0.0.1 port=${catalog.endpoints[0]?.port} user=goldeneye dbname=postgres`
  const instances: DuckDBInstance[] = []
  const open = async (node: number): Promise<EngineSession> => {
    const connection = await (instances[node] as DuckDBInstance).connect()
    await connection.run("SET TimeZone = 'UTC'; USE lab")
    return new LocalSession(connection as never, () => undefined)
  }
  for (const _ of [0, 1]) {
    const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
    const admin = await instance.connect()
    for (const file of files) await admin.run(`LOAD '${file}'`)
    await admin.run(`ATTACH 'ducklake:postgres:${url}' AS lab (DATA_PATH '${data}/')`)
    instances.push(instance)
  }
  /** With `staleFrom`, the second node keeps the snapshot from before the first such statement. */
  const lake: { staleFrom?: RegExp; stale?: EngineSession } = {}
  class Session extends DelegatingSession {
    constructor(
      inner: EngineSession,
      private readonly node: number,
    ) {
      super(inner)
    }

    override async execute(sql: string, parameters: readonly EngineParameter[]) {
      if (!lake.stale && lake.staleFrom?.test(sql)) {
        lake.stale = await open(1)
        await lake.stale.execute('BEGIN', [])
        await lake.stale.execute('FROM duckdb_tables()', [])
      }
      const isStale = this.node === 1 && isRead(sql) && /\bgoldeneye_\w+"?\."?t\b/.test(sql)
      return ((isStale && lake.stale) || this.inner).execute(sql, parameters)
    }
  }
  const servers = await Promise.all(
    [0, 1].map((node) =>
      startPgServer({
        host: '127.0.0.1',
        port: 0,
        mutations: NO_MUTATIONS,
        engine: { open: async () => new Session(await open(node), node) },
      }),
    ),
  )
  onTestFinished(async () => {
    await Promise.all(servers.map((server) => server.close()))
    await lake.stale?.close()
    for (const instance of instances) instance.closeSync()
    await catalog.stop()
    rmSync(data, { recursive: true, force: true })
  })
  return { lake, url: toUrl(servers.map(({ port }) => `127.0.0.1:${port}`)) }
}

const WRITES = `CREATE TABLE t (k INTEGER, v INTEGER);
INSERT INTO t VALUES (1, 1), (2, 2);
UPDATE t SET v = 5 WHERE k = 2;
`
const RACE = `-- goldeneye case 1
${WRITES}BEGIN;
SELECT k, v FROM t;
-- @session b
DELETE FROM t WHERE k = 1;
-- @session a
UPDATE t SET v = 7 WHERE k = 1;
COMMIT;
SELECT k, v FROM t;
ATTACH ':memory:' AS side;
CREATE TABLE side.u AS SELECT 7 AS i;
`

test.skipIf(programs.kind === 'none' || 'missing' in extensions)(
  'two nodes that share a DuckLake pass with their declaration, unless one serves a stale snapshot',
  { tags: 'rotating' },
  async () => {
    const { lake, url } = await useSharedLake()
    const cluster = { databases: 'local', conflicts: 'commit', maxLag: '200ms' }
    const project = createProject(url, { cluster })
    const flags = '--scratch lab --reduce-budget 0s --timeout 5m'
    await project.replay(RACE, 0, flags)
    lake.staleFrom = /^UPDATE/
    expect(await project.replay(WRITES, 1, flags)).toMatch(/differ in the rows of t\b/)
  },
)
