import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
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
  const nodes = fork(
    new URL('./shared-lake-nodes.ts', import.meta.url),
    [extensions.folder, String(catalog.endpoints[0]?.port), data],
    { execArgv: ['--import', 'tsx'] },
  )
  const exited = once(nodes, 'exit')
  onTestFinished(async () => {
    nodes.kill('SIGKILL')
    await exited
    await catalog.stop()
    rmSync(data, { recursive: true, force: true })
  })
  const [ports] = await Promise.race([once(nodes, 'message'), exited])
  expect(ports).toHaveLength(2)
  const turnStale = async () => {
    nodes.send('stale')
    await once(nodes, 'message')
  }
  return { turnStale, url: toUrl((ports as number[]).map((port) => `127.0.0.1:${port}`)) }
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
  { tags: 'slow' },
  async () => {
    const { turnStale, url } = await useSharedLake()
    const cluster = { databases: 'local', conflicts: 'commit', maxLag: '200ms' }
    const project = createProject(url, { cluster })
    const flags = '--scratch lab --reduce-budget 0s --timeout 5m'
    await project.replay(RACE, 0, flags)
    await turnStale()
    expect(await project.replay(WRITES, 1, flags)).toMatch(/differ in the rows of t\b/)
  },
)
