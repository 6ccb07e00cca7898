import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  type Event,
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
import { duckdbChildren, labNodes, type Process } from './processes.js'

const CASES = 9
const RUN = ['run', '--cases', `${CASES}`, '--workers', '1']

/** The pause leaves time to kill a process in the middle of a case, well before the run ends. */
const WRITES = `-- goldeneye case 1
CREATE TABLE t (i INTEGER PRIMARY KEY, v VARCHAR);
INSERT INTO t VALUES (1, 'a'), (2, 'b');
-- @delivery simple idle=700
UPDATE t SET v = 'c' WHERE i = 1;
SELECT i, v FROM t;
`

function startRun(subject: string) {
  const place = newPlace()
  writeFixedWorkloads(place, { writes: WRITES })
  return { place, running: start(place, [...RUN, '--subject', subject]) }
}

/** Asserts that every case ran, that the kill caused no finding, and that the last event gives a reason. */
function expectRunContinued(place: Place, code: number): void {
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
  expect([0, 3], String(events.at(-1)?.reason)).toContain(code)
}

function kill(one: Process | undefined): void {
  if (one === undefined) throw new Error('the run ended before its process could be killed')
  process.kill(one.pid, 'SIGKILL')
}

function incidents(place: Place, kind: string): readonly Event[] {
  return eventsOf(place).filter((event) => event.type === 'incident' && event.kind === kind)
}

test('replaces the reference after kill -9 and continues the run', async () => {
  const { place, running } = startRun('duckdb')
  await untilCases(place, running, 2)
  const [reference] = duckdbChildren(running.pid)
  kill(reference)
  const { code, stdout } = await running.ended
  expectRunContinued(place, code)
  expect(incidents(place, 'target-died')).toMatchObject([
    { target: 'reference', detail: 'the process died of SIGKILL' },
  ])
  expect(incidents(place, 'target-replaced')).toHaveLength(1)
  expect(stdout).toContain('the process died of SIGKILL')
})

test('restarts the leader and then a follower after kill -9, and continues the run', async () => {
  const { place, running } = startRun('lab')
  await untilCases(place, running, 1)
  // The nodes of a new lab have identical logs, so the first one is the leader.
  const [leader] = labNodes(running.pid)
  kill(leader)
  await until(running, () => incidents(place, 'node-restarted')[0])
  // The node that has just restarted cannot be the leader.
  const follower = labNodes(running.pid).at(-1)
  kill(follower)
  const { code, stdout } = await running.ended
  expectRunContinued(place, code)
  const [first, second] = incidents(place, 'node-killed')
  expect(first).toMatchObject({ target: 'n1' })
  expect(second?.target).toBe('n1')
  expect(incidents(place, 'node-restarted')).toHaveLength(2)
  expect(stdout).toContain('node n1 was restarted')
})

/** Kills a replay during triage. Retries if the signal arrives too late. */
async function killedAtMismatch(): Promise<Place> {
  const place = newPlace()
  writeFileSync(join(place.folder, 'blob.sql'), "SELECT 'a'::BLOB;\n")
  const running = start(place, [
    'replay',
    'blob.sql',
    '--subject',
    'lab:nodes=1,mutant=blob-as-raw-text',
  ])
  await until(running, () => eventsOf(place).find(({ type }) => type === 'mismatch-seen'))
  running.kill('SIGKILL')
  await running.ended
  return eventsOf(place).some(({ type }) => type === 'finding-closed') ? killedAtMismatch() : place
}

test('reports the logged mismatch after kill -9 of a replay during triage', async () => {
  const place = await killedAtMismatch()
  const { stdout, code } = await goldeneye(place, ['report', runFolder(place) ?? ''])
  expect(code).toBe(0)
  expect(stdout).toContain('the run was killed during triage of a mismatch')
  expect(stdout).toMatch(
    /^! (?:not triaged|the run was killed during triage of): Values of type BLOB arrive in a wrong format[^\n]+blob\.sql #0: SELECT 'a'::BLOB$/m,
  )
  const page = readFileSync(join(runFolder(place) ?? '', 'index.html'), 'utf8')
  expect(page).toContain('Untriaged mismatches')
})
