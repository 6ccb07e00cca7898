import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  type Event,
  eventsOf,
  newPlace,
  type Place,
  runFolder,
  start,
  until,
  untilCases,
} from './cli.js'
import { duckdbChildren, labNodes, type Process } from './processes.js'

const CASES = 9
/** Cases that take about a second each: there is time to kill a process, and the run goes on for some time after it. */
const RUN = ['run', 'typed-mutations', 'protocol-states', 'queries', 'attach-storm', '--seed', '1']

/** Every case was run, nothing that a death brought about became a finding, and the last word says why. */
function expectWentOn(place: Place, code: number): void {
  const events = eventsOf(place)
  const of = (type: string) => events.filter((event) => event.type === type)
  expect(of('case-finished')).toHaveLength(CASES)
  expect(
    of('finding-closed').filter(
      ({ status, blame }) => status !== 'unconfirmed' && blame !== 'upstream',
    ),
  ).toEqual([])
  expect(of('target-lost')).toEqual([])
  expect(events.at(-1)).toMatchObject({ type: 'run-finished', exitCode: code })
  expect(String(events.at(-1)?.reason)).not.toBe('')
  expect([0, 3]).toContain(code)
}

function kill(one: Process | undefined): void {
  if (one === undefined) throw new Error('the run ended before its process could be killed')
  process.kill(one.pid, 'SIGKILL')
}

function incidents(place: Place, kind: string): readonly Event[] {
  return eventsOf(place).filter((event) => event.type === 'incident' && event.kind === kind)
}

test('kill -9 of the reference in mid-run: it is replaced, and the run goes on', async () => {
  const place = newPlace()
  const args = [...RUN, '--cases', `${CASES}`, '--subject', 'duckdb']
  const running = start(place, args)
  await untilCases(place, running, 2)
  const [reference] = duckdbChildren(running.pid)
  kill(reference)
  const { code, stdout } = await running.ended
  expectWentOn(place, code)
  expect(incidents(place, 'target-died')).toMatchObject([
    { target: 'reference', detail: 'the process died of SIGKILL' },
  ])
  expect(incidents(place, 'target-replaced')).toHaveLength(1)
  expect(stdout).toContain('the process died of SIGKILL')
})

test('kill -9 of the leader and then of a follower: they are started again, the run goes on', async () => {
  const place = newPlace()
  const args = [...RUN, '--cases', `${CASES}`, '--subject', 'lab']
  const running = start(place, args)
  await untilCases(place, running, 1)
  // The nodes of a new lab have the same log, and then the first one leads.
  const [leader] = labNodes(running.pid)
  kill(leader)
  await until(running, () => incidents(place, 'node-restarted')[0])
  // Whoever leads now, the one that has just come back does not.
  const follower = labNodes(running.pid).at(-1)
  kill(follower)
  const { code, stdout } = await running.ended
  expectWentOn(place, code)
  const [first, second] = incidents(place, 'node-killed')
  expect(first).toMatchObject({ target: 'n1' })
  expect(second?.target).toBe('n1')
  expect(incidents(place, 'node-restarted')).toHaveLength(2)
  expect(stdout).toContain('node n1 was started again')
})

/** Where the signal comes too late, the replay is begun again. */
async function killedAtMismatch(): Promise<Place> {
  const place = newPlace()
  writeFileSync(join(place.folder, 'blob.sql'), "SELECT 'a'::BLOB;\n")
  const running = start(place, ['replay', 'blob.sql', '--subject', 'lab:mutant=blob-as-raw-text'])
  await until(running, () => eventsOf(place).find(({ type }) => type === 'mismatch-seen'))
  running.kill('SIGKILL')
  await running.ended
  return eventsOf(place).some(({ type }) => type === 'finding-closed') ? killedAtMismatch() : place
}

test('kill -9 of a replay that looks into a mismatch: the report says what was seen', async () => {
  const place = await killedAtMismatch()
  const { stdout, code } = await start(place, ['report', runFolder(place) ?? '']).ended
  expect(code).toBe(0)
  expect(stdout).toContain('the run was killed while it looked into a mismatch')
  expect(stdout).toMatch(/^! seen[^\n]+ mismatch[^\n]+blob\.sql/m)
  const page = readFileSync(join(runFolder(place) ?? '', 'index.html'), 'utf8')
  expect(page).toContain('Mismatches that were not followed up')
})
