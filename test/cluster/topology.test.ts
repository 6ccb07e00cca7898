import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { EngineError } from '../../src/lab/engine.js'
import { type Crash, startRewritingServer } from '../e2e/rewriting-server.js'
import { startServer } from '../unit/targets/lab-server.js'
import { RACING } from './client-cases.js'
import { createProject, GENEROUS, listLeftovers, toUrl, useAsyncCluster } from './project.js'

const SCRIPT =
  'CREATE TABLE t (a INT); INSERT INTO t VALUES (1), (2); UPDATE t SET a = a + 10; SELECT * FROM t;'
const via = (node: number, sql = SCRIPT) => `-- goldeneye case 1\n-- @via ${node}\n${sql}\n`
const UNREDUCED = '--reduce-budget 0'
/** A node that differs is given the whole lag to catch up. Only for a synchronous cluster. */
const BRIEF = { maxLag: '200ms' }

/** Makes the last node add 11 instead of 10. */
const miscount = (sql: string, node: number) => (node === 2 ? sql.replace('+ 10', '+ 11') : sql)

test('unrelated servers in one URL are a finding, unless their tables are declared node-local', async () => {
  const hosts = [await startServer(), await startServer()].map(({ port }) => `127.0.0.1:${port}`)
  const project = createProject(toUrl(hosts), { cluster: { maxLag: '100ms' } })
  for (const node of [0, 1]) project.write(`${node}.sql`, via(node))
  expect(
    (await project.run(`replay 0.sql 1.sql ${UNREDUCED}`, 1)).replaceAll(/\s+/g, ' '),
  ).toContain('if tables are node-local, set "cluster": {"tables": "local"}')
  project.configure({ cluster: { tables: 'local' } })
  expect(await project.replay(SCRIPT, 0)).toContain('replication was not tested')
  await project.replay(SCRIPT, 1, `--mutant update-applied-twice ${UNREDUCED}`)
  expect(await listLeftovers(hosts)).toEqual([])
})

test('a node whose writes reach no other is named, with the setting that avoids it', async () => {
  const { hosts } = await useAsyncCluster({
    isSynchronous: true,
    rewrite: (sql, node, origin) =>
      origin === 2 && node !== 2 && /\.t\b/.test(sql) ? 'SELECT 1' : sql,
  })
  const project = createProject(toUrl(hosts), { cluster: BRIEF })
  for (const node of [0, 2]) project.write(`${node}.sql`, via(node, 'CREATE TABLE t (a INT);'))
  const writes = hosts.slice(0, 2)
  const hint = `no write through ${hosts[2]} reached another node; if clients must not write there, set "cluster": {"writes": ${JSON.stringify(writes)}}`
  for (const [command, code] of [
    [`replay 0.sql 2.sql ${UNREDUCED}`, 1],
    ['check --update --workload none --corpus 2.sql --runs 1', 2],
  ] as const) {
    const output = (await project.run(command, code)).replaceAll(/\s+/g, ' ')
    expect(output).toContain(hint)
    expect(output).not.toContain('"local"')
  }
  project.configure({ cluster: { ...BRIEF, writes } })
  await project.run('replay 0.sql 2.sql', 0)
})

test('a lagging follower passes by default, and a wrong row on it is still found', async () => {
  const { hosts, options } = await useAsyncCluster({ lagMs: 50, leader: 1 })
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  expect(await project.replay(via(0), 0, '--verbose')).toContain(
    `${hosts[0]}: 3 writes, 1 comparison`,
  )
  Object.assign(options, { rewrite: miscount, lagMs: 0, isSynchronous: true })
  project.configure({ cluster: BRIEF })
  const output = await project.replay(via(0), 1, UNREDUCED)
  expect(output).toContain('The nodes differ in the rows of t')
  expect(output).toMatch(new RegExp(`^ {4}${hosts[0]}.* table t.*\\n {4}${hosts[2]} +table t`, 'm'))
  expect(output).toMatch(/table t: .*\(11\b.*\n(?:.*\n)?.*table t: .*\(13\b/)
})

test('a follower that loses forwarded writes is found, and the reduced case stays on it', {
  tags: 'slow',
}, async () => {
  const { hosts } = await useAsyncCluster({
    rewrite: (sql, _, origin) =>
      origin === 2 ? sql.replace(/^(UPDATE \S+\.t SET (\w+) =).*/, '$1 $2') : sql,
  })
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  await project.replay(via(1), 0)
  await project.replay(via(2), 1)
  expect(
    project.read(`reports/latest/findings/${project.report().findings[0].id}/case.sql`),
  ).toContain('-- @via 2')
})

test('read-only followers are detected, and are a setup error if they are declared writable', async () => {
  const { hosts } = await useAsyncCluster({ lagMs: 50, leader: 2, isReadOnly: true })
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  expect(await project.replay(SCRIPT, 0, '--verbose')).toContain(
    `${hosts[2]}: 3 writes, 1 comparison`,
  )
  project.configure({ cluster: { writes: 'all' } })
  expect(await project.replay(SCRIPT, 2)).toContain(
    `${hosts[0]} rejects them: this node is not the leader`,
  )
})

test.each([
  [
    'nodes behind an entry URL',
    (hosts: string[]) => [hosts.slice(0, 1), { nodes: hosts.slice(1) }] as const,
  ],
  [
    'hosts that "writes" omits',
    (hosts: string[]) => [hosts, { writes: hosts.slice(0, 1) }] as const,
  ],
])('%s are compared, and only read', async (_, declare) => {
  const { hosts, received, options } = await useAsyncCluster()
  const [inUrl, cluster] = declare(hosts)
  const project = createProject(toUrl(inUrl), { cluster: { ...cluster, ...GENEROUS } })
  await project.run(`run ${project.addFixedWorkload(RACING)} --cases 1`, 0)
  project.configure({ cluster: { ...cluster, ...BRIEF } })
  Object.assign(options, { rewrite: miscount, isSynchronous: true })
  expect(await project.replay(SCRIPT, 1, UNREDUCED)).toMatch(
    new RegExp(`^ +${hosts[2]} +table t: 2 rows, including \\(13\\)$`, 'm'),
  )
  expect(
    received.filter(({ node, sql }) => node > 0 && !/^(?:SELECT|SET|SHOW|RESET)/.test(sql)),
  ).toEqual([])
})

test("rows are compared on servers without DuckDB's catalog functions", async () => {
  const hide = (sql: string) => sql.replaceAll('duckdb_tables()', 'no_such_function()')
  const { hosts, options } = await useAsyncCluster({ rewrite: hide, isSynchronous: true })
  const project = createProject(toUrl(hosts), { cluster: BRIEF })
  const large = 'CREATE TABLE big AS SELECT i + 10 AS a FROM range(20000) r(i);'
  expect(await project.replay(SCRIPT + large, 0)).toContain('the nodes agree: 1 of 1 case')
  options.rewrite = (sql, node) => miscount(hide(sql), node)
  const output = await project.replay(via(0, SCRIPT + large), 1, UNREDUCED)
  expect(output).toContain('big: 20000 rows')
  expect(output).toMatch(/table t: .*\(11\b.*\n(?:.*\n)?.*table t: .*\(13\b/)
})

test('tables that no node can read are inconclusive, and those that one node cannot read are a finding', async () => {
  const denying = new Set([0, 1, 2])
  const { hosts } = await useAsyncCluster({
    rewrite: (sql, node) =>
      denying.has(node) && sql.includes('goldeneye_row') ? "SELECT error('denied')" : sql,
  })
  const project = createProject(toUrl(hosts))
  expect(await project.replay(via(0), 3)).toContain('the nodes agree: 0 of 1 case')
  for (const node of [0, 1]) denying.delete(node)
  expect(await project.replay(via(0), 1, UNREDUCED)).toContain(
    'A node cannot read what the other nodes can',
  )
})

test('a wrong final state shows the rows, without the volatile column and without secrets', async () => {
  const { hosts } = await useAsyncCluster({ rewrite: (sql) => sql.replace("'right", "'wrong") })
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  const store = (value: string) =>
    via(
      0,
      `-- @volatile v\nCREATE TABLE t (a VARCHAR, v DOUBLE); INSERT INTO t VALUES ('${value}', random());`,
    )
  await project.replay(store('plain'), 0)
  expect(await project.replay(store('right'), 1, UNREDUCED)).toMatch(
    /expected {2}table t: 1 row: \(right\)\n +got +table t: 1 row: \(wrong\)\n/,
  )
  project.write('script.sql', store('right ${secret:key}'))
  const output = await project.run(`replay script.sql ${UNREDUCED}`, 1, {
    GOLDENEYE_SECRET_KEY: 'hunter2'.repeat(40),
  })
  expect(output + project.read('reports/latest/events.ndjson')).not.toContain('hunter2')
})

test('a permitted rejection passes only if it has no effect', async () => {
  let isApplied = false
  const { hosts } = await useAsyncCluster({
    isSynchronous: true,
    rewrite: (sql, node) => {
      if (sql.includes('(7)') && !(isApplied && node > 0))
        throw new EngineError('cannot be replicated', 'other', 'XX000')
      return sql
    },
  })
  const project = createProject(toUrl(hosts), { cluster: BRIEF })
  const script = via(
    0,
    'CREATE TABLE t (a INT);\n-- @may-reject\nINSERT INTO t VALUES (7); SELECT * FROM t;',
  )
  await project.replay(script, 0)
  await project.replay(script.replace('-- @may-reject', ''), 1, UNREDUCED)
  isApplied = true
  await project.replay(script, 1, UNREDUCED)
})

test('init writes the topology, and a suite keeps it', { tags: 'slow' }, async () => {
  const { hosts, options } = await useAsyncCluster()
  const project = createProject(toUrl(hosts))
  rmSync(join(project.place.folder, 'goldeneye.config.json'))
  await project.run(`init --subject ${toUrl(hosts)}`, 0)
  expect(JSON.parse(project.read('goldeneye.config.json')).targets.server.cluster).toEqual({
    tables: 'replicated',
    writes: 'detect',
    reads: 'eventual',
    maxLag: '5s',
  })
  await project.record(RACING)
  await project.run('check', 0)
  project.configure({ cluster: { tables: 'local' } })
  expect(await project.run('check', 2)).toContain('tables = replicated, got local')
  project.configure({})
  options.isReadOnly = true
  expect(await project.run('check', 2)).toContain('rejects them')
})

test.each([
  [{ cluster: { maxlag: '1s' } }, 'did you mean maxLag?'],
  [{ cluster: { writes: 'some' } }, 'must be "detect", "all", "leader" or a list'],
  [{ cluster: { nodes: ['postgres://me@HOST'] } }, 'must have only a host and a port'],
  [{ cluster: { tables: 'local', nodes: ['HOST'] } }, 'needs replicated tables'],
  [{ cluster: { retryable: [{}] } }, 'needs "sqlstate", "message" or both'],
  [{ cluster: { rejections: [{ sqlstate: '40' }] } }, 'must be five digits'],
  [{ hooks: { afterCreateSchema: 'SELECT {table}' } }, 'cannot use {table}'],
])('%j is a usage error', async (settings, message) => {
  const host = `127.0.0.1:${(await startServer()).port}`
  const project = createProject(
    toUrl([host]),
    JSON.parse(JSON.stringify(settings).replace('HOST', host)),
  )
  expect(await project.run('run', 2)).toContain(message)
})

test('settings that cannot test the cluster are usage errors, and the summary admits missing evidence', async () => {
  const { hosts, options } = await useAsyncCluster({ isReadOnly: true })
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  expect(await project.replay('SELECT 1;', 0)).toContain('replication was not tested')
  expect(await project.replay(`${SCRIPT} DROP TABLE t;`, 0)).toContain('the nodes agree: 1 of 1')
  for (const [settings, message] of [
    [{ cluster: { leaderQuery: 'SELEC 1' } }, 'is true on no node'],
    [{ cluster: { writes: [hosts[1]] } }, `${hosts[1]} rejects them`],
    [{ cluster: { nodes: ['127.0.0.1:99999'] } }, 'port above 65535'],
    [{ url: toUrl(hosts.slice(0, 1)), cluster: { tables: 'replicated' } }, 'only one address'],
  ] as const) {
    project.configure(settings)
    expect(await project.replay(SCRIPT, 2)).toContain(message)
  }
  Object.assign(options, { rewrite: miscount, isSynchronous: true })
  project.configure({ cluster: BRIEF })
  expect(await project.record('SELECT 1;', '--corpus script.sql --accept-divergence')).toContain(
    'the nodes DIFFER after',
  )
})

test.each(['in the URL', 'behind it'])(
  'a node %s that goes down after the last case does not pass',
  async (place) => {
    const { hosts, options } = await useAsyncCluster()
    let crash: Crash | undefined
    const relay = await startRewritingServer(Number(hosts[2]?.split(':')[1]), (sql, how) => {
      crash = how
      return sql
    })
    const { host, search: plain } = new URL(relay)
    const nodes = hosts.with(2, host)
    const { replay } =
      place === 'in the URL'
        ? createProject(`${toUrl(nodes)}${plain}`, { cluster: GENEROUS })
        : createProject(`${toUrl(nodes.slice(0, 1))}${plain}`, { cluster: { ...GENEROUS, nodes } })
    let hasRun = false
    options.after = (sql) => {
      hasRun ||= sql.includes('+ 10')
      if (hasRun && sql.startsWith('DROP SCHEMA')) crash?.stopListening()
    }
    expect(await replay(via(0), 1)).toContain(`its node ${nodes[2]} went down after the last case`)
  },
)
