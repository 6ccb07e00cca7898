import { expect, test } from 'vitest'
import { RACING } from './client-cases.js'
import { createProject, GENEROUS, listLeftovers, toUrl, useAsyncCluster } from './project.js'

const SCRIPT = `-- goldeneye case 1
-- @via 0
CREATE TABLE t (a INT); CREATE TABLE u (a INT);
INSERT INTO t VALUES (1), (2); SELECT * FROM t;
INSERT INTO u VALUES (3); UPDATE t SET a = a + 10; SELECT * FROM t, u;
UPDATE t SET a = a; DELETE FROM u; SELECT * FROM u;
`
const UNREDUCED = '--reduce-budget 0'

/** Node 1 leads the log of t, and node 2 that of u. */
function groupLeader(sql: string): number | undefined {
  const table = /^(?:INSERT INTO|UPDATE|DELETE FROM) \S+\.([tu])\b/.exec(sql)?.[1]
  return table === undefined ? undefined : { t: 1, u: 2 }[table]
}

test('with one log per table, writes may overtake each other but must not be lost', async () => {
  const { hosts, options, received } = await useAsyncCluster({ lagMs: 200, groupLeader })
  const project = createProject(toUrl(hosts))
  await project.replay(SCRIPT, 0)
  expect(received.filter(({ sql }) => sql.includes('.marker'))).toEqual([])
  expect(await listLeftovers(hosts)).toEqual([])
  project.configure({ cluster: { maxLag: '1s' } })
  options.lagMs = 0
  options.rewrite = (sql, node) => (node === 0 ? sql.replace('+ 10', '+ 0') : sql)
  expect(await project.replay(SCRIPT, 1, UNREDUCED)).toContain('the nodes DIFFER')
})

test('a session waits for each kind of object, and for a whole transaction', async () => {
  const { hosts } = await useAsyncCluster({ lagMs: 60, leader: 1 })
  await createProject(toUrl(hosts), { cluster: GENEROUS }).replay(
    `${SCRIPT}
    BEGIN; CREATE TABLE "W w" (a INT); INSERT INTO "W w" VALUES (1); DELETE FROM t WHERE a = 11; COMMIT;
    SELECT * FROM t, "W w";
    ALTER TABLE t ADD COLUMN b INT; SELECT * FROM t;
    CREATE OR REPLACE TABLE u AS SELECT 7 AS a; SELECT * FROM u;
    CREATE VIEW v AS FROM u; SELECT * FROM v;
    CREATE TYPE e AS ENUM ('x'); SELECT 'x'::e::VARCHAR AS x;
    CREATE MACRO m() AS 4; SELECT m() AS x;`,
    0,
  )
})

test('a declared total order is awaited with a marker row', async () => {
  const { hosts, received } = await useAsyncCluster({ lagMs: 50, leader: 1 })
  await createProject(toUrl(hosts), { cluster: { order: 'total', ...GENEROUS } }).replay(SCRIPT, 0)
  expect(received.some(({ sql }) => sql.includes('.marker'))).toBe(true)
})

test('an entry URL before a lagging follower gets a hint, and passes once its nodes are listed', {
  tags: 'slow',
}, async () => {
  const { hosts, options } = await useAsyncCluster()
  const project = createProject(toUrl(hosts.slice(0, 1)))
  // To a session, a lag without end looks the same, and does not depend on timing.
  options.rewrite = (sql, node) => (node === 0 ? sql.replace('+ 10', '+ 0') : sql)
  expect(await project.replay(SCRIPT, 1, '--reduce-budget 5m')).toMatch(
    /may be replication lag.*"cluster.nodes"/s,
  )
  options.rewrite = (sql) => sql.replace('+ 10', '+ 11')
  expect(await project.replay(SCRIPT, 1)).not.toContain('cluster.nodes')
  project.configure({ cluster: { nodes: hosts.slice(1), ...GENEROUS } })
  await project.replay(SCRIPT, 1, UNREDUCED)
  Object.assign(options, { rewrite: undefined, lagMs: 200, groupLeader })
  await project.replay(SCRIPT, 0)
})

/** The writer reads its own rows after one write in 25, so it needs this many to do so with every seed. */
const BURST = `-- goldeneye case 1
-- @via 0
-- @session s1
-- @session r1
-- @session home
CREATE TABLE keyed (k BIGINT PRIMARY KEY, v INT NOT NULL); CREATE TABLE plain (k BIGINT, v INT NOT NULL);
CREATE TABLE counters AS SELECT k::INT AS k, 0 AS n FROM range(4) r(k);
-- @client s1 burst-writer {"number":2,"writes":250,"kinds":"insert"}
-- @close home
-- @client r1 burst-reader {"readers":1}
`

test('the stale reads of concurrent clients count only if they recur with waiting', async () => {
  const staleScopes = new Set<string>()
  let staleScopesMax = 1
  const { hosts } = await useAsyncCluster({
    rewrite: (sql) => {
      const [, scope] = /^SELECT count.* AS total FROM "?(goldeneye\w+)\S+ WHERE /.exec(sql) ?? []
      if (scope && staleScopes.size < staleScopesMax) staleScopes.add(scope)
      return staleScopes.has(scope ?? '') ? `${sql} AND false` : sql
    },
  })
  const { replay } = createProject(toUrl(hosts), { cluster: GENEROUS })
  expect(await replay(BURST, 0)).not.toContain('own writes')
  expect(staleScopes.size).toBe(1)
  staleScopesMax = Infinity
  expect(await replay(BURST, 1, UNREDUCED)).toContain('does not see its own writes')
})

test('a lost update between nodes is found with only the URL', async () => {
  const lastOrigins = new Map<string, number>()
  const { hosts } = await useAsyncCluster({
    // The last writer wins: an increment replaces the one before it, if that came from another node.
    rewrite: (sql, node, origin) => {
      const [, table] = /^UPDATE (\S+counters\S*) SET .*n = n \+ 1/.exec(sql) ?? []
      if (table === undefined) return sql
      const last = lastOrigins.get(`${node} ${table}`) ?? origin
      lastOrigins.set(`${node} ${table}`, origin)
      return last === origin ? sql : sql.replace('n = n + 1', 'n = n')
    },
  })
  const { run, report, addFixedWorkload } = createProject(toUrl(hosts))
  await run(`run ${addFixedWorkload(RACING)} --cases 1 --confirm 1 ${UNREDUCED}`, 1)
  expect(JSON.stringify(report().findings)).toContain('lost-commit')
})
