import { expect, test } from 'vitest'
import type { ClientEvent, Note } from '../../../../src/core/client.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import { statement } from '../../../../src/core/statement.js'
import { countLostWrites } from '../../../../src/runner/events/client-writes.js'
import { buildFaultsCausedEvent } from '../../../../src/runner/events/faults-caused.js'

const DONE: Outcome = { kind: 'done', affected: 1 }
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'it was closed' }
const REFUSED: Outcome = { kind: 'error', errorClass: 'other', sqlstate: '25006', message: 'no' }

const ns = (ms: number) => BigInt(ms) * 1_000_000n

function note(session: string, ms: number, content: Note): ClientEvent {
  return { kind: 'note', session, atNs: ns(ms), note: content }
}

function answered(session: string, ms: number, node: string, outcome: Outcome): ClientEvent {
  const times = { invokedNs: ns(ms - 1), completedNs: ns(ms) }
  const sent = { statement: statement('UPDATE t'), outcomes: [outcome], status: undefined }
  return { kind: 'statement', session, node, ...sent, ...times }
}

interface WrittenRow {
  readonly session?: string
  readonly at: number
  readonly node?: string
  readonly outcome?: Outcome
  readonly row?: readonly [key: string, before: string | null, after: string | null]
}

function write({ session = 'a', at, node = 'n1', outcome = DONE, row }: WrittenRow) {
  const [key, before, after] = row ?? [`${session}${at}`, null, '1']
  const writes = [{ kind: 'changes', rows: [{ key, before, after }] }] as const
  return [
    note(session, at - 1, { kind: 'writes', writes }),
    answered(session, at, node, outcome),
  ] as const
}

function fault(action: 'kill' | 'repair', from: number, to: number): ClientEvent {
  const node = action === 'kill' ? 'n1' : undefined
  const times = { invokedNs: ns(from), completedNs: ns(to) }
  return { kind: 'fault', session: 'f', action, node, ...times, outcome: DONE }
}

function read(rows: readonly (readonly [string, string])[]): readonly ClientEvent[] {
  return [
    note('r', 9_000, { kind: 'asks', about: 'all rows' }),
    answered('r', 9_001, 'n2', { kind: 'rows', columns: [], rows }),
  ]
}

const id = { workload: 'failover', seed: '1', index: 3 }

test("reports the write outage around each fault, and merges each session's writes into spans", () => {
  const events = [
    note('f', 1, { kind: 'leader', node: 'n1' }),
    ...[1, 2, 3].flatMap((at) => write({ at })),
    fault('kill', 100, 110),
    ...write({ at: 105, outcome: LOST }),
    ...write({ session: 'b', at: 300, node: 'n2', outcome: REFUSED }),
    note('f', 350, { kind: 'leader', node: undefined }),
    note('f', 360, { kind: 'leader', node: 'n2' }),
    ...write({ session: 'b', at: 503, node: 'n2' }),
    fault('repair', 600, 1_000),
    ...write({ at: 990, node: 'n2' }),
    ...write({ at: 1_000, node: 'n2' }),
  ]
  expect(buildFaultsCausedEvent(id, { at: 2, events })).toEqual({
    type: 'faults-caused',
    workload: 'failover',
    index: 3,
    at: 2,
    elapsedMs: 1_000,
    leaders: [
      { node: 'n1', atMs: 1 },
      { node: undefined, atMs: 350 },
      { node: 'n2', atMs: 360 },
    ],
    faults: [
      {
        action: 'kill',
        node: 'n1',
        atMs: 100,
        ms: 10,
        acknowledged: 3,
        silence: { atMs: 3, ms: 500 },
      },
      { action: 'repair', atMs: 600, ms: 400, acknowledged: 4, silence: { atMs: 503, ms: 487 } },
    ],
    sessions: [
      {
        session: 'a',
        writes: [
          { node: 'n1', end: 'acknowledged', count: 3, atMs: 1, ms: 2 },
          { node: 'n1', end: 'unknown', count: 1, atMs: 105, ms: 0 },
          { node: 'n2', end: 'acknowledged', count: 1, atMs: 990, ms: 0 },
          { node: 'n2', end: 'acknowledged', count: 1, atMs: 1_000, ms: 0 },
        ],
      },
      {
        session: 'b',
        writes: [
          { node: 'n2', end: 'refused', count: 1, atMs: 300, ms: 0 },
          { node: 'n2', end: 'acknowledged', count: 1, atMs: 503, ms: 0 },
        ],
      },
    ],
  })
  expect(buildFaultsCausedEvent(id, { at: 2, events: [...write({ at: 1 })] })).toBeUndefined()
})

test('the outage has no end if no write follows the fault', () => {
  const events = [...write({ at: 1 }), ...write({ at: 20 }), fault('kill', 50, 60)]
  expect(buildFaultsCausedEvent(id, { at: 0, events })).toMatchObject({
    faults: [{ silence: { atMs: 20 } }],
  })
})

test('reports acknowledged writes as lost if their rows still have an earlier value', () => {
  const clients = [
    ...write({ at: 1, row: ['1', null, '5'] }),
    ...write({ at: 2, row: ['2', null, '5'] }),
    fault('kill', 10, 20),
    ...write({ at: 30, row: ['1', '5', '6'] }),
    ...write({ at: 31, row: ['1', '6', '7'] }),
    ...write({ at: 32, row: ['2', '5', '9'], outcome: LOST }),
    ...write({ at: 33, row: ['3', null, '1'] }),
    ...write({ at: 34, row: ['4', null, '1'], outcome: REFUSED }),
  ]
  const found = (...rows: readonly (readonly [string, string])[]) =>
    countLostWrites([clients, read(rows)])
  expect(found(['1', '7'], ['2', '5'], ['3', '1'])).toEqual({ count: 0 })
  expect(found(['1', '7'], ['2', '9'], ['3', '1'])).toEqual({ count: 0 })
  expect(found(['1', '5'], ['2', '5'])).toEqual({
    count: 3,
    first: { session: 'a', what: 'row 1', atMs: 30 },
    last: { session: 'a', what: 'row 3', atMs: 33 },
  })
  expect(countLostWrites([clients])).toBeUndefined()
})

test('reports acknowledged transactions that are missing from the commit order', () => {
  const transaction = (key: string, at: number) => [
    note('a', at, { kind: 'begin', attempt: 0 }),
    note('a', at, { kind: 'write', position: at, key, what: 'x' }),
    answered('a', at, 'n1', DONE),
    note('a', at, { kind: 'end', as: 'committed' }),
  ]
  const order = note('r', 99, { kind: 'order', commits: [{ position: 1, key: 'k1' }] })
  const clients = [...transaction('k1', 1), fault('kill', 2, 3), ...transaction('k2', 4), order]
  const lost = { session: 'a', what: 'commit k2', atMs: 4 }
  expect(countLostWrites([clients])).toEqual({ count: 1, first: lost, last: lost })
})

test('keeps the full error message of a failed fault action', () => {
  const message = 'both 10.0.0.1:5432 and 10.0.0.2:5432 lead'
  const outcome: Outcome = { kind: 'error', errorClass: 'other', message }
  const events = [{ ...fault('repair', 100, 110), outcome } as ClientEvent]
  expect(buildFaultsCausedEvent(id, { at: 0, events })).toMatchObject({
    faults: [{ because: message }],
  })
})

test.each([
  ['was acknowledged too', [], 1],
  [
    'came with the warning of a leader that shuts down',
    [{ severity: 'WARNING', sqlstate: '57P01' }],
    0,
  ],
])('counts the losses if a repeated result of a counter %s', (_, notices, count) => {
  const increment = (session: string, at: number, more = {}) => [
    note(session, at - 1, { kind: 'writes', writes: [{ kind: 'counts', counter: '3' }] }),
    { ...answered(session, at, 'n1', { kind: 'rows', columns: [], rows: [['5']] }), ...more },
  ]
  const clients = [fault('kill', 2, 3), ...increment('a', 10), ...increment('b', 20, { notices })]
  expect(countLostWrites([clients, read([])])?.count).toBe(count)
})
