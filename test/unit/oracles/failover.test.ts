import { describe, expect, test } from 'vitest'
import { failover } from '../../../oracles/failover/failover.js'
import { markFaultRejections } from '../../../src/compare/serial/fault-rejections.js'
import type { ClientEvent, FaultEvent, Note } from '../../../src/core/client.js'
import type { History } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const DONE: Outcome = { kind: 'done', affected: 1 }
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'it is gone' }

/** Times are milliseconds. */
const between = (from: number, to: number) => ({
  invokedNs: BigInt(from) * 1_000_000n,
  completedNs: BigInt(to) * 1_000_000n,
})

function write(from: number, to: number, outcome = DONE): ClientEvent {
  const result = { statement: statement('INSERT INTO t VALUES (1)'), outcomes: [outcome] }
  return { kind: 'statement', session: 'w', ...between(from, to), ...result, status: 'I' }
}

function fault(action: FaultEvent['action'], from: number, to: number, outcome = DONE) {
  const what = { kind: 'fault', session: 'f', action, node: 'n1' } as const
  return { ...what, ...between(from, to), outcome }
}

function findVerdict(...events: readonly ClientEvent[]) {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const plan = { sessions: [], steps: [], features: [] }
  const history: History = { target, records: [], state: [] }
  const concurrent = { plan, clients: [events], positions: [], leftOut: [] }
  return failover.judge({ plan, reference: history, subject: history, concurrent }, duckdb)
}

function judge(...events: readonly ClientEvent[]) {
  const verdict = findVerdict(...events)
  if (verdict.kind === 'inconclusive') return verdict.because
  return (
    mismatchesIn(verdict)
      .map(({ summary }) => summary)
      .join('; ') || verdict.kind
  )
}

const KILL = fault('kill', 2000, 2005)
const REPAIR = fault('repair', 3000, 3100)

test('a fault counts only if clients were writing, and writes must resume after it', () => {
  const [before, during, after] = [write(1900, 1950), write(2001, 2010, LOST), write(4000, 4001)]
  expect(judge(before, during, KILL, REPAIR, after)).toBe('agree')
  const silent = 'no write was acknowledged in the second before kill n1'
  expect(judge(during, KILL, REPAIR, after)).toBe(silent)
  expect(judge(write(500, 900), during, KILL, REPAIR, after)).toBe(silent)
  expect(judge(before, KILL, REPAIR, after)).toBe('no write was in progress at kill n1')
  expect(judge(before, during, KILL, REPAIR)).toBe('writes do not resume after repair n1')
})

test('another node has to take over before the fault is undone', () => {
  const cut = { ...fault('cut', 60_000, 60_001), node: undefined }
  const events = [write(1900, 1950), write(2001, 2010, LOST), KILL, cut]
  const after = [fault('repair', 180_000, 180_100), write(181_000, 181_001)]
  expect(judge(...events, ...after)).toBe('no client can write after kill n1')
  expect(judge(...events, write(70_000, 70_001), ...after)).toBe('agree')
})

test('a cluster that stays down is a mismatch, and a fault that could not be injected is inconclusive', () => {
  const refused: Outcome = { kind: 'error', errorClass: 'other', message: 'no such command' }
  expect(judge(write(1900, 1950), fault('kill', 2000, 2001, refused))).toMatch(
    /^kill n1: .*no such/,
  )
  expect(judge(KILL, fault('repair', 3000, 9000, refused))).toMatch(/does not recover after repair/)
})

test('a cluster that stays down is reported with the round and its fault', () => {
  const round = (ms: number): ClientEvent => {
    return { kind: 'note', session: 'f', atNs: between(ms, ms).invokedNs, note: { kind: 'round' } }
  }
  const first = [round(1000), write(1900, 1950), write(2001, 2010), KILL, REPAIR, write(4000, 4001)]
  const second = [round(5000), fault('kill', 5100, 5101), fault('wipe', 5200, 5201)]
  const verdict = findVerdict(...first, ...second, fault('repair', 6000, 9000, LOST))
  expect(mismatchesIn(verdict)).toMatchObject([
    { code: 'no-recovery', facts: { round: 'round 2 (kill n1, wipe n1)' } },
  ])
})

test('writes must resume within the declared time after a minority fails', () => {
  const declare = (nodeCount: number, resumeWithinMs: number | undefined): ClientEvent => {
    const guarantees = { hasQuorum: true, resumeWithinMs, unreadyWithinMs: 0, lagMsMax: undefined }
    return {
      kind: 'note',
      session: 'f',
      atNs: 0n,
      note: { kind: 'cluster', nodeCount, guarantees },
    }
  }
  const outage = (node: string) => [
    ...[write(1900, 1950), write(2001, 2010, LOST), KILL, { ...write(8000, 8001, LOST), node }],
    ...[write(12_000, 12_005), fault('repair', 13_000, 13_001), write(14_000, 14_001)],
  ]
  expect(judge(declare(3, 5000), ...outage('n2'))).toBe(
    'writes were unavailable for 10 s after kill n1, although a majority was up; the limit is 5 s',
  )
  expect(judge(declare(3, 11_000), ...outage('n2'))).toBe('agree')
  expect(judge(declare(3, undefined), ...outage('n2'))).toBe('agree')
  // One of two nodes is not a minority.
  expect(judge(declare(2, 5000), ...outage('n2'))).toBe('agree')
  // The clients only tried the failed node.
  expect(judge(declare(3, 5000), ...outage('n1'))).toBe('agree')
})

test.each([
  ['n1', 'pause n1: the node kept acknowledging writes'],
  ['n2', 'agree'],
])('a write on %s while n1 is paused', (node, expected) => {
  const before = [write(1900, 1950), write(2001, 2010, LOST), fault('pause', 2000, 2005)]
  const during = { ...write(5000, 5001), node }
  expect(judge(...before, during, fault('repair', 6000, 6001), write(7000, 7001))).toBe(expected)
})

test('a missing takeover does not hide that writes never resume', () => {
  const events = [write(1900, 1950), write(2001, 2010, LOST), KILL]
  expect(judge(...events, fault('repair', 180_000, 180_100))).toBe(
    'no client can write after kill n1; writes do not resume after repair n1',
  )
})

describe('resumeWithin, if a fault takes 20 s to verify', () => {
  const note = (ms: number, what: Note): ClientEvent => ({
    kind: 'note',
    session: 'f',
    atNs: between(ms, ms).invokedNs,
    note: what,
  })
  const guarantees = {
    hasQuorum: true,
    resumeWithinMs: 5000,
    unreadyWithinMs: 0,
    lagMsMax: undefined,
  }
  const on = (node: string, ms: number, outcome: Outcome = DONE) => ({
    ...write(ms, ms + 1, outcome),
    node,
  })
  const judgeDuring = (...events: readonly ClientEvent[]) =>
    judge(
      note(0, { kind: 'cluster', nodeCount: 3, guarantees }),
      ...[on('n1', 1900), on('n1', 2001), ...events, fault('isolate', 2000, 22_000)],
      ...[on('n2', 22_001), fault('repair', 23_000, 23_001), on('n2', 24_000)],
    )
  const leaderless = note(20_000, { kind: 'leader', node: undefined })

  test('the outage counts from the injection', () => {
    expect(judgeDuring(leaderless)).toMatch(/^writes were unavailable for 20 s after isolate n1/)
  })

  test('the time before a slow command takes effect is not an outage', () => {
    const served = [6000, 10_000, 14_000].map((ms) => on('n1', ms))
    expect(judgeDuring(...served, on('n1', 18_000), leaderless)).toBe('agree')
    expect(judgeDuring(...served, leaderless)).toMatch(/^writes were unavailable for 8 s/)
  })

  test('a constraint violation does not show an outage, but a rejection beside it does', () => {
    const violation = on('n2', 20_000, { kind: 'error', errorClass: 'constraint', message: 'key' })
    const rejection = on('n2', 21_000, { kind: 'error', errorClass: 'other', message: 'no leader' })
    expect(judgeDuring(violation)).toBe('agree')
    expect(judgeDuring(violation, rejection)).toMatch(/^writes were unavailable/)
  })
})

test('a later fault without load does not void a series, but a stall after it counts', () => {
  const first = [write(1900, 1950), write(2001, 2010, LOST), KILL, REPAIR, write(4000, 4001)]
  const idle = [fault('kill', 9000, 9001), fault('repair', 9500, 9501)]
  expect(judge(...first, ...idle, write(9600, 9601))).toBe('agree')
  expect(judge(...first, ...idle)).toBe('writes do not resume after repair n1')
})

test.each([
  [1000, '57P03', 'other', undefined],
  [2500, '55000', 'other', 'transient'],
  [2500, 'XX000', 'internal', undefined],
  [4000, '57P03', 'other', 'transient'],
  [4000, '42P01', 'catalog', undefined],
] as const)(
  'at %d ms, the serial replay takes error %s (%s) as rejection: %s',
  (ms, sqlstate, errorClass, rejection) => {
    const message = errorClass === 'internal' ? 'INTERNAL Error: index out of range' : 'failed'
    const [marked] = markFaultRejections([
      write(ms, ms + 1, { kind: 'error', errorClass, sqlstate, message }),
      KILL,
      REPAIR,
    ])
    expect(marked?.kind === 'statement' && marked.rejection).toBe(rejection)
  },
)
