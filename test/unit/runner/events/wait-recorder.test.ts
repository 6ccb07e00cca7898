import { expect, test } from 'vitest'
import type { ClientEvent } from '../../../../src/core/client.js'
import type { Outcome, Unknown } from '../../../../src/core/outcome.js'
import { statement } from '../../../../src/core/statement.js'
import type { EventBody } from '../../../../src/report/events.js'
import { WaitRecorder } from '../../../../src/runner/events/wait-recorder.js'

const DONE: Outcome = { kind: 'done', affected: undefined }
const SILENT: Unknown = { kind: 'unknown', reason: 'timeout', detail: 'no answer in 30000 ms' }
const CLOSED: Unknown = { kind: 'unknown', reason: 'connection-lost', detail: 'it was closed' }
const CUT: Unknown = { ...SILENT, detail: 'the time was over', isCut: true }

/** Returns the incidents for sessions that connect one at a time and then each send one statement. */
function silenceAfter(answers: readonly Outcome[]): readonly string[] {
  return incidentsOf([
    ...answers.map((_, at): ClientEvent => {
      const [invokedNs, completedNs] = [BigInt(at), BigInt(at + 1)]
      return { kind: 'connection', session: `s${at}`, invokedNs, completedNs, outcome: DONE }
    }),
    ...answers.map((outcome, at): ClientEvent => {
      const [invokedNs, completedNs] = [BigInt(100 + at), BigInt(200 + at)]
      const asked = { statement: statement('SELECT 1'), invokedNs, completedNs, status: undefined }
      return { kind: 'statement', session: `s${at}`, ...asked, outcomes: [outcome] }
    }),
  ])
}

/** Returns the incidents that are reported for these client groups, recorded in order. */
function incidentsOf(...groups: readonly (readonly ClientEvent[])[]): readonly string[] {
  const reported: EventBody[] = []
  const recorder = new WaitRecorder((event) => reported.push(event), 'subject')
  const ownLoad = { pauses: [], memoryBytesMax: 0 }
  for (const [at, events] of groups.entries()) {
    recorder.record({ workload: 'storm', seed: '1', index: 0 }, { at, events, ownLoad })
  }
  return reported.flatMap((event) => (event.type === 'incident' ? [event.detail] : []))
}

test.each([
  { who: 'responds to all clients', answers: [DONE, DONE], reported: [] },
  { who: 'responds to no client', answers: [SILENT, SILENT], reported: [SILENT.detail] },
  { who: 'closes the connections of two statements', answers: [CLOSED, CLOSED], reported: [] },
  { who: 'had no time to respond', answers: [CUT, CUT], reported: [] },
  { who: 'stops one statement when the time is over', answers: [SILENT, CUT], reported: [] },
  {
    who: 'responds to no client, and a login is cut',
    answers: [SILENT, { ...CUT, isSent: false } as const],
    reported: [SILENT.detail],
  },
])('a server that $who', ({ answers, reported }) => {
  const where = 'in storm #0 the server stopped responding to all clients: '
  expect(silenceAfter(answers)).toEqual(reported.map((detail) => `${where}${detail}`))
})

test('reports connections refused by a connection limit and by an unreachable node', () => {
  const full = { errorClass: 'other', sqlstate: '53300', message: 'too many clients' } as const
  const away = 'Nothing listens on 10.0.0.2:5432'
  const answers: readonly Outcome[] = [
    DONE,
    { kind: 'error', ...full },
    { kind: 'error', ...full },
    { kind: 'unknown', reason: 'connection-lost', detail: away, isSent: false },
    DONE,
  ]
  const events = answers.map((outcome, at): ClientEvent => {
    const [invokedNs, completedNs] = [BigInt(at), BigInt(at + 1)]
    return { kind: 'connection', session: `s${at}`, invokedNs, completedNs, outcome }
  })
  expect(incidentsOf(events)).toEqual([
    `in storm #0 3 of 5 connection attempts failed, so there were fewer than 5 concurrent sessions: 53300: too many clients; ${away}`,
  ])
})

test('a refusal before the storm does not suppress the refusals during the storm', () => {
  const full: Outcome = { kind: 'error', errorClass: 'other', sqlstate: '53300', message: 'full' }
  const connections = (count: number) =>
    Array.from({ length: count }, (_, at): ClientEvent => {
      const [invokedNs, completedNs] = [BigInt(at), BigInt(at + 1)]
      const outcome = at === 0 ? DONE : full
      return { kind: 'connection', session: `s${at}`, invokedNs, completedNs, outcome }
    })
  const refusals = (refused: string) => expect.stringContaining(`in storm #0 ${refused}`)
  expect(incidentsOf(connections(2), connections(9), connections(9), connections(2))).toEqual([
    refusals('1 of 2 connection attempts'),
    refusals('8 of 9 connection attempts'),
  ])
})
