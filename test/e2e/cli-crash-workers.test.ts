import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { eventsOf, newPlace, start } from './cli.js'
import { startRewritingServer } from './rewriting-server.js'
import { type UnrulyOptions, unrulyServer } from './unruly-server.js'

const ROOT = join(import.meta.dirname, '../..')
const CULPRIT = 'SELECT CAST(ROW(1) AS STRUCT(culprit INTEGER)) AS v'

/** Two workloads are harmless, and long enough to be running when the third crashes the server. */
const CONFIG = `import { defineWorkload, newScript, planFrom, send, story } from '${ROOT}/dist/src/index.js'
const reads = (count) => Array.from({ length: count }, (_, at) => \`SELECT i + \${at} FROM t\`)
const workload = (name, texts) => {
  const act = (script) => {
    for (const sql of ['CREATE TABLE t AS SELECT 1 AS i', ...texts]) send(script, 'a', sql)
  }
  const begin = () => newScript([{ name: 'a', node: 'leader' }])
  const once = { length: { min: 1, max: 1 }, full: () => false, end: planFrom }
  return defineWorkload({ name, plan: () => story({ begin, intents: [{ weight: 1, act }], ...once }) })
}
export default {
  workloads: [
    workload('before', reads(60)),
    workload('crashing', [...reads(10), '${CULPRIT}']),
    workload('after', reads(60)),
  ],
}
`

/** Returns the findings. Without a complete profile, the first case of each workload would run alone. */
async function crashWithThreeWorkers(more: Partial<UnrulyOptions>, wait: string) {
  const place = newPlace()
  writeFileSync(join(place.folder, 'goldeneye.config.mjs'), CONFIG)
  const server = await unrulyServer({
    does: 'ends',
    at: /STRUCT\(culprit/i,
    ...more,
  })
  const { code, stderr } = await start(place, [
    ...['run', 'before', 'crashing', 'after', '--cases', '3', '--workers', '3', '--seed', '1'],
    ...['--profile', 'duckdb', '--config', 'goldeneye.config.mjs'],
    ...['--confirm', '1', '--reduce-budget', '1ms', '--wait', wait, '--subject', server.url],
  ]).ended
  expect(code, stderr).toBe(1)
  return eventsOf(place).filter(({ type }) => type === 'finding-closed')
}

test('if the server stays down, the one finding contains the statement that crashed it', async () => {
  const findings = await crashWithThreeWorkers({}, '1s')
  expect(findings).toHaveLength(1)
  expect(findings[0]?.case).toMatch(/culprit/i)
})

test('if the server comes back, only the case that crashes it alone is blamed', async () => {
  const findings = await crashWithThreeWorkers({ backAfterMs: 100 }, '5m')
  expect(findings).toMatchObject([{ status: 'confirmed' }])
  expect(findings[0]?.case).toMatch(/culprit/i)
  expect(findings[0]?.case).not.toContain('case1_')
})

test.each([
  ['in batches', ['--workers', '1']],
  ['in overlapping batches', []],
  ['on workers', ['--workers', '4']],
])('a crash among smoke checks that run %s is reported with its statement', async (_, workers) => {
  const place = newPlace()
  // The probes of the server's capabilities have no cast to a struct.
  const server = await unrulyServer({ does: 'ends', at: /AS STRUCT\(/ })
  const args = ['run', '--cases', '1', ...workers, '--wait', '1s']
  const { code, stdout } = await start(place, [...args, '--subject', server.url]).ended
  expect(code, stdout).toBe(1)
  const findings = eventsOf(place).filter(({ type }) => type === 'finding-closed')
  expect(findings).toMatchObject([{ case: expect.stringContaining('AS STRUCT(') }])
})

test('a connection limit that overlapping smoke checks reach is no crash, and hides no bug', async () => {
  const place = newPlace()
  const rewrite = (sql: string) => sql.replace('SELECT abs(-3) AS v', 'SELECT -3 AS v')
  const url = await startRewritingServer((await startServer()).port, rewrite, 4)
  const args = ['run', '--cases', '1', '--seed', '1', '--reduce-budget', '0', '--subject', url]
  const { stdout } = await start(place, args).ended
  const findings = eventsOf(place).filter(({ type }) => type === 'finding-closed')
  expect(findings, stdout).toMatchObject([{ case: expect.stringContaining('abs(-3)') }])
})
