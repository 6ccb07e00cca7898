import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import {
  eventsOf,
  goldeneye,
  newPlace,
  type Place,
  runFolder,
  start,
  until,
  untilCases,
} from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { descendants, duckdbChildren, labNodes, untilGone } from './processes.js'

const ON_ITSELF = ['--subject', 'duckdb']
const REPORTS = ['events.ndjson', 'run.json', 'report.json', 'index.html', 'junit.xml']

/** Runs for minutes on any machine, so it ends only if it is cancelled or killed. */
const ENDLESS =
  'SELECT count(*) FROM range(100000000) a, range(100000) b WHERE (a.range * b.range) % 7 = 3;'

const WRITES = 'CREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (1);\nSELECT i FROM t;'

function writeEndlessCase(place: Place): void {
  writeFileSync(join(place.folder, 'endless.sql'), ENDLESS)
}

test.each([
  ['SIGINT', 130, ['--subject', 'lab']],
  ['SIGTERM', 143, ON_ITSELF],
] as const)('%s during a run writes the reports and exits with %i', async (signal, code, side) => {
  const place = newPlace()
  writeFixedWorkloads(place, { writes: WRITES })
  const running = start(place, ['run', '--duration', '10m', ...side])
  await untilCases(place, running, 1)
  const children = descendants(running.pid)
  running.kill(signal)
  const ended = await running.ended
  expect(ended.code).toBe(code)
  expect(ended.stdout).toContain(`stopped by ${signal}`)
  expect(ended.stderr).toContain('press Ctrl-C again to exit immediately')
  expect(eventsOf(place).at(-1)).toMatchObject({ type: 'run-finished', exitCode: code })
  expect(readdirSync(runFolder(place) ?? '')).toEqual(expect.arrayContaining(REPORTS))
  expect(children.length).toBeGreaterThan(1)
  await untilGone(children)
  expect(readdirSync(place.temporary)).toEqual([])
})

test('SIGINT while the lab starts leaves no process or folder behind', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { writes: WRITES })
  const running = start(place, ['run', '--duration', '10m'])
  const nodes = await until(running, () => {
    const found = labNodes(running.pid)
    return found.length > 0 ? found : undefined
  })
  running.kill('SIGINT')
  const { code, stderr } = await running.ended
  expect(code).toBe(130)
  expect(stderr).not.toMatch(/\n\s+at /)
  await untilGone(nodes)
  expect(readdirSync(place.temporary)).toEqual([])
})

const ACCEPTED = `-- goldeneye case 1
-- known: https://example.com/1
-- reason: it is flaky
-- match: kind=value skeleton="SELECT INTEGER"
${ENDLESS}
`

test.each([
  'known check --known known',
  'known add known/a.case.sql --known other --issue https://example.com/1 --reason flaky',
  'export known/a.case.sql --format issue',
])('SIGINT in `%s` ends the statement, and leaves nothing on the server', async (line) => {
  const place = newPlace()
  mkdirSync(join(place.folder, 'known'))
  writeFileSync(join(place.folder, 'known', 'a.case.sql'), ACCEPTED)
  const subject = ['--subject', `postgres://u@127.0.0.1:${(await startServer()).port}/lab`]
  const running = start(place, [...line.split(' '), ...subject, '--timeout', '1h'])
  await until(running, () => isSent(place) || undefined)
  running.kill('SIGINT')
  const { code, stdout, stderr } = await running.ended
  expect(stderr).toMatch(/^[^\n]*press Ctrl-C again to exit immediately[^\n]*\n$/)
  expect([code, stdout]).toEqual([130, ''])
  const left = await goldeneye(place, ['clean', '--dry-run', ...subject])
  expect([left.code, left.stdout]).toEqual([0, expect.stringMatching(/^nothing on /)])
})

test('a second SIGINT exits immediately, even in the middle of a statement', async () => {
  const place = newPlace()
  writeEndlessCase(place)
  const running = start(place, ['replay', 'endless.sql', '--timeout', '10m', ...ON_ITSELF])
  await until(running, () => (isSent(place) ? true : undefined))
  const children = duckdbChildren(running.pid)
  // Frozen children cannot cancel the statement. Otherwise the run may end before the second signal.
  for (const { pid } of children) process.kill(pid, 'SIGSTOP')
  running.kill('SIGINT')
  await until(
    running,
    () => running.printed().includes('press Ctrl-C again to exit immediately') || undefined,
  )
  running.kill('SIGINT')
  spawnSync('kill', ['-CONT', ...children.map(({ pid }) => String(pid))])
  expect((await running.ended).code).toBe(130)
  expect(children).toHaveLength(2)
  await untilGone(children)
})

test('kill -9 in the middle of a statement leaves no child process or folder behind', async () => {
  const place = newPlace()
  writeEndlessCase(place)
  const running = start(place, ['replay', 'endless.sql', '--timeout', '10m', '--subject', 'lab'])
  await until(running, () => (isSent(place) ? true : undefined))
  const children = descendants(running.pid)
  expect(labNodes(running.pid)).toHaveLength(3)
  expect(duckdbChildren(running.pid)).toHaveLength(1)
  running.kill('SIGKILL')
  expect((await running.ended).code).toBe(137)
  // One of the children removes the folder.
  await untilGone(children)
  expect(readdirSync(place.temporary)).toEqual([])
})

/** Whether the endless statement was sent. Each statement is written to disk just before it is sent. */
function isSent(place: Place): boolean {
  const [own] = readdirSync(place.temporary)
  if (own === undefined) return false
  const log = join(place.temporary, own, 'reference.last.sql')
  return existsSync(log) && readFileSync(log, 'utf8').includes('range(')
}
