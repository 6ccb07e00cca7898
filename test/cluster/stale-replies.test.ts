import { expect, test } from 'vitest'
import { createProject, toUrl, useAsyncCluster } from './project.js'

const INSERTS = Array.from({ length: 40 }, (_, at) => `INSERT INTO t VALUES (${at});`)
const LAST_WRITE = /^INSERT INTO \S+ VALUES \(99\)/
const READ = /^SELECT a AS seen FROM/

/** The first writes show that node 0 does not lag. The last one hides whatever became of the one before. */
const buildScript = (middle = 'SELECT a AS seen FROM t;') => `-- goldeneye case 1
-- @via 0
CREATE TABLE t (a INT);
${INSERTS.join('\n')}
INSERT INTO t VALUES (99);
${middle}
DELETE FROM t WHERE a >= 99;
`

async function start(cluster: object = {}) {
  const { hosts, options, received } = await useAsyncCluster({ leader: 1, isSynchronous: true })
  const project = createProject(toUrl(hosts), { cluster: { maxLag: '3s', ...cluster } })
  const replay = (code: number, middle?: string) =>
    project.replay(buildScript(middle), code, '--reduce-budget 0')
  /** Changes statements of the first execution only, so that every rerun passes. */
  const rewriteOnce = (rewrite: (sql: string, node: number) => string) => {
    let first: string | undefined
    options.rewrite = (sql, node) => {
      const scope = /goldeneye_\w+/.exec(sql)?.[0]
      if (LAST_WRITE.test(sql)) first ??= scope
      return first !== undefined && scope === first ? rewrite(sql, node) : sql
    }
  }
  const count = (pattern: RegExp) => received.filter(({ sql }) => pattern.test(sql)).length
  return { options, project, received, replay, rewriteOnce, count }
}

/** Lets the followers lag for a second after the last write of the first execution. */
function lagOnce({ options, count }: Awaited<ReturnType<typeof start>>) {
  options.before = (sql) => {
    if (LAST_WRITE.test(sql) && count(LAST_WRITE) === 0)
      Object.assign(options, { lagMs: 1_000, isSynchronous: false })
    if (/\bSCHEMA\b/.test(sql)) Object.assign(options, { lagMs: 0, isSynchronous: true })
  }
}

const hideLastWrite = (sql: string) => (READ.test(sql) ? `${sql} WHERE a < 99` : sql)
const skipLastWrite = (sql: string) => (LAST_WRITE.test(sql) ? `${sql} LIMIT 0` : sql)

test('a node that has never lagged is waited for only at first', async () => {
  const { replay, count } = await start()
  await replay(0)
  expect(count(READ)).toBe(1)
  expect(count(/^SELECT count\(\*\)::VARCHAR, /)).toBeLessThan(INSERTS.length / 2)
})

test.each([{}, { order: 'total' }])('a node may begin to lag later: %j', async (cluster) => {
  const started = await start({ ...cluster, maxLag: '5m' })
  lagOnce(started)
  await started.replay(0)
})

const updateOldRows = (sql: string) => (sql.startsWith('UPDATE') ? `${sql} WHERE a < 99` : sql)

test.each([
  ['is lag if its node is seen to catch up', true, 0],
  ['is a finding otherwise', false, 1],
])('a write that acts on old rows %s', async (_, lags, code) => {
  const started = await start({ maxLag: '5m' })
  if (lags) lagOnce(started)
  started.rewriteOnce(updateOldRows)
  await started.replay(code, 'UPDATE t SET a = a + 1;')
})

test('a write that acts on old rows excuses no other table', async () => {
  const started = await start({ maxLag: '5m' })
  lagOnce(started)
  started.rewriteOnce((sql) => updateOldRows(sql).replace('SELECT 55', 'SELECT 56'))
  await started.replay(1, 'CREATE TABLE u AS SELECT 55 AS b; UPDATE t SET a = a + 1;')
})

test('a write that acts on old rows must leave what it would leave on them', async () => {
  const started = await start({ maxLag: '5m' })
  lagOnce(started)
  started.rewriteOnce((sql) => updateOldRows(sql).replace('a + 1', 'a + 2'))
  expect(await started.replay(3, 'UPDATE t SET a = a + 1;')).toMatch(/left\s+unexpected\s+data/)
})

test('a lag does not let an unexplained response pass a recorded suite', {
  tags: 'slow',
}, async () => {
  const started = await start({ maxLag: '5m' })
  const { project, received } = started
  await project.record(buildScript())
  const check = `check ${project.addFixedWorkload(buildScript())}`
  await project.run(check, 0)
  received.length = 0
  lagOnce(started)
  started.rewriteOnce((sql) => (READ.test(sql) ? `${sql} WHERE a <> 7` : sql))
  await project.run(check, 3)
})

test('a lag does not let a response pass that no earlier state explains', async () => {
  const started = await start({ maxLag: '5m' })
  lagOnce(started)
  started.rewriteOnce((sql) => (READ.test(sql) ? `${sql} WHERE a <> 7` : sql))
  expect(await started.replay(3)).toMatch(
    /SELECT a AS seen FROM t\)\s+got\s+an\s+unexpected\s+response/,
  )
})

test.each([
  'SELECT a AS seen FROM t;',
  'BEGIN; INSERT INTO t VALUES (100); SELECT a AS seen FROM t WHERE a < 100; COMMIT;',
])('a lag may end right after its stale read: %s', async (middle) => {
  const { replay, rewriteOnce, count } = await start()
  rewriteOnce((sql) => hideLastWrite(READ.test(sql) ? sql.replace(/ WHERE a < 100/, '') : sql))
  await replay(0, middle)
  expect(count(READ)).toBe(2)
})

test.each<[string, (sql: string, node: number) => string]>([
  ['rows that the table never had', (sql) => (READ.test(sql) ? `${sql} WHERE a <> 7` : sql)],
  ['an entry that the node skips', (sql, node) => (node === 0 ? skipLastWrite(sql) : sql)],
  [
    'a write that every node gets wrong, beside a stale read',
    (sql) => (LAST_WRITE.test(sql) ? sql.replace('99', '100') : hideLastWrite(sql)),
  ],
  [
    'an entry that another node skips, beside a stale read',
    (sql, node) => (node === 2 ? skipLastWrite(sql) : hideLastWrite(sql)),
  ],
])('a passing rerun does not excuse %s', async (_, rewrite) => {
  const { replay, rewriteOnce } = await start()
  rewriteOnce(rewrite)
  await replay(1)
})

test('a lag that has ended may have hidden many writes', async () => {
  const { replay, rewriteOnce } = await start({ maxLag: '5m' })
  rewriteOnce((sql) => (READ.test(sql) ? `${sql} WHERE a < 30` : sql))
  await replay(0)
})

test('a lag cannot hide the writes that were seen on the node', async () => {
  const { replay, rewriteOnce } = await start({ maxLag: '5m' })
  rewriteOnce((sql) => (READ.test(sql) ? `${sql} WHERE a < 2` : sql))
  await replay(1)
})

test('a lost write to a temporary table is not lag', async () => {
  const { options, replay, count } = await start()
  const write = /^INSERT INTO \S+ VALUES \(77\)/
  options.rewrite = (sql, node) =>
    node === 0 && write.test(sql) && count(write) === 1 ? `${sql} LIMIT 0` : sql
  await replay(1, 'CREATE TEMP TABLE u (a INT); INSERT INTO u VALUES (77); SELECT a FROM u;')
})

test('a stale read is a finding if reads are declared local', async () => {
  const { replay, rewriteOnce } = await start({ reads: 'local' })
  rewriteOnce(hideLastWrite)
  await replay(1)
})
