import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { replayInputs } from '../../src/commands/replay/replay.js'
import { Queue } from '../../src/triage/group/queue.js'
import { startServer } from '../unit/targets/lab-server.js'
import { CORPUS_ONLY, expectExit, newProject, read } from './check-project.js'
import { goldeneye } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { type Rewrite, startRewritingServer } from './rewriting-server.js'
import { unrulyServer } from './unruly-server.js'

const PASSING = 'SELECT 1 AS i;'

async function useRelay(cases: readonly string[], act: Rewrite) {
  const place = newProject()
  writeFixedWorkloads(place, { fixed: cases })
  const url = await startRewritingServer((await startServer()).port, act, Infinity, true)
  const run = async (flags: string, code: number) => {
    const args = `run fixed --cases ${cases.length} --reduce-budget 0s --subject ${url} ${flags}`
    await expectExit(place, args.trim().split(' '), code)
    return JSON.parse(read(place, 'reports/latest/report.json')).findings
  }
  return { place, run }
}

test('a bug counts although it shares its fingerprint with a result that varies on the reference', async () => {
  const stored =
    "CREATE TEMP TABLE t (v TEXT); INSERT INTO t VALUES (md5('4242')); SELECT v FROM t;"
  const random = 'CREATE TEMP TABLE t AS SELECT md5(random()::TEXT) AS v; SELECT v FROM t;'
  const { run } = await useRelay([PASSING, stored, random], (sql) => sql.replace('4242', '4243'))
  expect(await run('--duration 10m', 1)).toMatchObject([{ case: expect.stringContaining('4242') }])
})

describe.each(['1', '4'])(
  'with %s workers and no --restart, a crash is a finding with its statement',
  (workers) => {
    const cases = [PASSING, PASSING, 'SELECT 2;\n-- @delivery extended\nFROM missing;', PASSING]

    test.each(['before', 'after'])('if the server exits %s its response', async (when) => {
      let isDying = false
      const { run } = await useRelay(cases, (sql, crash) => {
        if (isDying || (when === 'before' && sql.includes('missing'))) crash.exit()
        isDying ||= sql.includes('missing')
        return sql
      })
      expect(await run(`--workers ${workers} --wait 1s`, 1)).toContainEqual(
        expect.objectContaining({ case: expect.stringContaining('FROM missing') }),
      )
    })
  },
)

test('check judges a case whose login keeps failing', async () => {
  const place = newProject('SELECT 1;')
  writeFileSync(
    join(place.folder, 'corpus/b.case.sql'),
    `-- goldeneye case 1
CREATE TABLE t (k INTEGER);
INSERT INTO t VALUES (4242);
SELECT k FROM t;
-- @close b
SELECT 'arm' AS x;
-- @open b
-- @session b
SELECT 1 AS i;`,
  )
  const left = { refusals: 0, changes: 0 }
  const url = await startRewritingServer((await startServer()).port, (sql, crash) => {
    if (sql.includes("'arm'") && left.refusals-- > 0) crash.refuseNextLogin()
    // Only the last of the attempts that are given up is wrong.
    return sql.includes('4242') && left.refusals === 1 && left.changes-- > 0
      ? sql.replace('4242', '4243')
      : sql
  })
  await expectExit(place, ['check', '--update', ...CORPUS_ONLY, '--runs', '1', '--subject', url], 0)
  for (const changes of [0, 1]) {
    Object.assign(left, { refusals: 3, changes })
    await expectExit(place, ['check', '--reduce-budget', '0s', '--subject', url], changes)
  }
})

test('an unexcused mismatch is a finding even if triage queues nothing', async () => {
  const place = newProject('SELECT 1; SELECT 4242 AS n;')
  const subject = await startRewritingServer((await startServer()).port, (sql) =>
    sql.replace('4242', '4243'),
  )
  const flags = { subject, out: join(place.folder, 'reports'), quiet: true, reporter: 'json' }
  const spy = vi.spyOn(Queue.prototype, 'add').mockReturnValue(false)
  onTestFinished(() => spy.mockRestore())
  for (const windows of [{}, { fromBytes: 0, windowSteps: 1 }]) {
    const { exitCode, report } = await replayInputs(
      [join(place.folder, 'corpus/a.sql')],
      flags,
      windows,
    )
    expect([exitCode, report?.summary.findings.length]).toEqual([1, 1])
  }
})

test('a pause that the time limit ends is inconclusive, and no hang', async () => {
  const place = newProject()
  writeFixedWorkloads(place, { fixed: [PASSING, 'SELECT 77 AS i;'] })
  const server = await unrulyServer({ does: 'does not answer', at: /SELECT 77/ })
  // A busy machine needs a longer run to get this far.
  for (let seconds = 2; server.times === 0; seconds *= 2) {
    const args = `run fixed --cases 2 --workers 1 --timeout 10m --duration ${seconds}s --subject ${server.url}`
    const { code, stdout } = await goldeneye(place, args.split(' '))
    if (server.times > 0) expect(code, stdout).toBe(3)
  }
})

test('a crash is no repeat of the findings for connections that the server only closed', async () => {
  const send = (sql: string) => `-- @delivery extended\n${sql};`
  const cases = [
    PASSING,
    ...[1, 2, 3, 4].map((at) => send(`SELECT 7${at}1 AS closes`)),
    send('SELECT 751 AS exits'),
    PASSING,
  ]
  const { run } = await useRelay(cases, (sql, crash) => {
    if (sql.includes('closes')) crash.closeSession()
    if (sql.includes('exits')) crash.exit()
    return sql
  })
  expect(await run('--workers 1 --wait 1s', 1)).toContainEqual(
    expect.objectContaining({ case: expect.stringContaining('exits'), isCounted: true }),
  )
})
