import { expect, test } from 'vitest'
import { type Engine, runInMemory } from '../../../bench/parts/transactions-in-memory.js'
import { isolation, judgeTransactions } from '../../../oracles/isolation/isolation.js'
import type { Visibility } from '../../../oracles/isolation/wrong-order.js'
import { transactionsIn } from '../../../src/compare/transactions.js'
import type { ClientEvent, TransactionStep } from '../../../src/core/client.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { countLostWrites } from '../../../src/runner/events/client-writes.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { postgres } from '../../../src/targets/profile/postgres.js'

const SNAPSHOT: Visibility = { isApart: () => false, mayLag: false, isSerializable: false }
const SERIALIZABLE: Visibility = { ...SNAPSHOT, isSerializable: true }
/** Session r is on a standby. */
const STANDBY: Visibility = { ...SNAPSHOT, isApart: ({ session }) => session === 'r' }
const LAGGING: Visibility = { ...STANDBY, mayLag: true }

const DONE: Outcome = { kind: 'done', affected: undefined }
const CANCELLED: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'cancelled' }
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'it is gone' }

/**
 * Statements in the order of time. `a(` begins a transaction of session a, `a)` commits it, `a!` rolls it back, and `a?`
 * commits it without a response. x and y are lists, r and s registers: `ax+1` appends 1, `ar=1` writes it, and `ax:0,1` reads.
 * `a~` is a COMMIT that goldeneye cancels.
 */
function historyOf(text: string): readonly ClientEvent[] {
  return text.split(' ').flatMap((word, at): readonly ClientEvent[] => {
    const [, session = '', end, name = '', how, cell = ''] =
      /^(\w)(?:([()!?~])|(\w)([+=:])([\d,]+))$/.exec(word) ?? []
    const table = 'xy'.includes(name) ? 'lists' : 'registers'
    const key = 'xyrs'.indexOf(name) % 2
    const does: TransactionStep =
      end !== undefined
        ? { kind: end === '(' ? 'begin' : 'end' }
        : how === ':'
          ? { kind: 'read', table }
          : { kind: how === '+' ? 'append' : 'write', table, key, value: Number(cell) }
    const rows: Outcome = { kind: 'rows', columns: [], rows: [[String(key), cell]] }
    const outcome = end === '~' ? CANCELLED : end === '?' ? LOST : how === ':' ? rows : DONE
    const sent = statement(end === '!' ? 'ROLLBACK' : word)
    const times = { invokedNs: BigInt(at), completedNs: BigInt(at) }
    return [
      { kind: 'note', session, atNs: BigInt(at), note: { kind: 'transacts', does } },
      { kind: 'statement', session, statement: sent, outcomes: [outcome], status: 'I', ...times },
    ]
  })
}

function judge(text: string, sight = SNAPSHOT): string {
  const [found] = judgeTransactions(transactionsIn(historyOf(text)), sight)
  return found ? `${found.mismatch}: ${found.reference}` : 'agree'
}

test.each<readonly [anomaly: string, wrong: string, right: string, sight: Visibility]>([
  ['lost update', 'a( b( ar:0 br:0 ar=1 br=2 a) b)', 'a( b( ar:0 br:0 ar=1 br=2 a) b!', SNAPSHOT],
  ['G1a, aborted read', 'a( ax+1 b( bx:0,1 b) a!', 'a( ax+1 b( bx:0 b) a!', SNAPSHOT],
  ['G1a, aborted read', 'a( ar=1 a! b( br:1 b)', 'a( ar=1 a? b( br:1 b)', SNAPSHOT],
  [
    'G1b, intermediate read',
    'a( ax+1 b( bx:0,1 ax+2 a) b)',
    'a( ax+1 b( ax+2 a) bx:0,1,2 b)',
    SNAPSHOT,
  ],
  ['non-repeatable read', 'b( bx:0 a( ax+1 a) bx:0,1 b)', 'b( bx:0 bx+1 bx:0,1 b)', SNAPSHOT],
  [
    'G0, dirty write',
    'a( b( ax+1 bx+2 by+3 ay+4 a) b) c( cx:0,1,2 cy:0,3,4 c)',
    'a( ax+1 ay+3 a) b( bx+2 by+4 b) c( cx:0,1,2 cy:0,3,4 c)',
    SNAPSHOT,
  ],
  [
    'G1c, circular information flow',
    'a( b( ax+1 by+2 bx:0,1 ay:0,2 a) b)',
    'a( b( ax+1 by+2 bx:0 ay:0,2 a) b)',
    SNAPSHOT,
  ],
  [
    'G-single, read skew',
    'a( b( bx:0 ax+1 ay+2 a) by:0,2 b)',
    'a( b( bx:0 ax+1 ay+2 a) by:0 b)',
    SNAPSHOT,
  ],
  [
    'long fork',
    'a( b( c( d( ax+1 a) by+2 b) cx:0,1 cy:0 c) dx:0 dy:0,2 d)',
    'a( b( c( d( ax+1 a) by+2 b) cx:0,1 cy:0 c) dx:0,1 dy:0,2 d)',
    SNAPSHOT,
  ],
  [
    'G2-item, write skew',
    'a( b( ax:0 bx:0 ay:0 by:0 ax+1 by+2 a) b)',
    'a( ax:0 ay:0 ax+1 a) b( bx:0,1 by:0 by+2 b)',
    SERIALIZABLE,
  ],
  [
    'stale read',
    'a( ax+1 a) b( bx:0 b) c( cx:0,1 c)',
    'b( a( ax+1 a) bx:0 b) c( cx:0,1 c)',
    SNAPSHOT,
  ],
  ['sees it', 'a( ax+1 a) b( bx:0 b)', 'a( ax+1 a? b( bx:0 b)', SNAPSHOT],
  [
    'a committed write stays visible',
    'a( ax+1 a) b( bx:0,1 b) c( cx+2 c) d( dx:0,2 d)',
    'a( ax+1 a) b( bx:0,1 b) c( cx+2 c) d( dx:0,1,2 d)',
    SNAPSHOT,
  ],
  ['each value was written by a transaction', 'a( ax:0,7 a)', 'a( ax:0 a)', SNAPSHOT],
  [
    'non-monotonic reads',
    'a( ax+1 a) r( rx:0,1 r) r( rx:0 r)',
    'a( ax+1 a) r( rx:0 r) r( rx:0,1 r)',
    LAGGING,
  ],
])(
  '%s: the anomaly is found, and a similar valid history agrees',
  (anomaly, wrong, right, sight) => {
    expect(judge(wrong, sight)).toContain(anomaly)
    expect(judge(right, sight)).toBe('agree')
  },
)

test('snapshot isolation allows write skew', () => {
  expect(judge('a( b( ax:0 bx:0 ay:0 by:0 ax+1 by+2 a) b)')).toBe('agree')
})

test('a serial order may differ from real time if no transaction misses an acknowledged commit', () => {
  // a misses b, which misses c, which committed before a began. Neither is a stale read.
  const others = (read: string) =>
    `b( by:0 c( cy+1 c) a( ax:0 ${read}a) bx+2 b) d( dx:0,2 dy:0,1 d)`
  expect(judge(others(''), SERIALIZABLE)).toBe('agree')
  expect(judge(others('ay:0,1 '), SERIALIZABLE)).toContain('G2-item')
  expect(judge(others('ay:0 '), SERIALIZABLE)).toContain('stale read')
})

test('a standby may show commits in a different order than the leader, and may lag only if allowed', () => {
  const twoOrders = 'a( b( c( r( ax+1 a) by+2 b) cx:0,1 cy:0 c) rx:0 ry:0,2 r)'
  expect(judge(twoOrders)).toContain('long fork')
  expect(judge(twoOrders, STANDBY)).toBe('agree')
  const old = 'a( ax+1 a) r( rx:0 r) c( cx:0,1 c)'
  expect([judge(old, LAGGING), judge(old, STANDBY)]).toEqual([
    'agree',
    expect.stringContaining('stale'),
  ])
})

const SEEDS = Array.from({ length: 8 }, (_, seed) => seed)
const COMMITS = 400

function judgeRun(engine: Engine, sight: Visibility, seed: number, commits = COMMITS) {
  const events = runInMemory(engine, { seed, sessions: 8, commits })
  return judgeTransactions(transactionsIn(events), sight)[0]?.mismatch
}

function shown(engine: Engine, sight: Visibility): readonly (string | undefined)[] {
  return SEEDS.map((seed) => judgeRun(engine, sight, seed))
}

test('an engine that provides its isolation level is never flagged', () => {
  const nothing = SEEDS.map(() => undefined)
  expect(shown('snapshot', SNAPSHOT)).toEqual(nothing)
  expect(shown('serial', SERIALIZABLE)).toEqual(nothing)
})

test('snapshot isolation that is checked as serializable only lacks a serial order', () => {
  const kinds = Array.from({ length: 300 }, (_, seed) => {
    const events = runInMemory('snapshot', { seed, sessions: 4, commits: 20 })
    return judgeTransactions(transactionsIn(events), SERIALIZABLE)[0]?.mismatch ?? 'nothing'
  })
  expect(new Set(kinds)).toEqual(new Set(['nothing', 'state']))
})

test.each<readonly [Engine, shownAs: string, sight: Visibility]>([
  ['snapshot', 'state', SERIALIZABLE],
  ['lost-update', 'lost-commit', SNAPSHOT],
  ['read-committed', 'lost-commit', SNAPSHOT],
  ['dirty-rollback', 'stray-commit', SNAPSHOT],
  ['stale-replica', 'stale-read', SNAPSHOT],
])('the engine %s is always flagged as %s', (engine, shownAs, sight) => {
  for (const seed of SEEDS) {
    // The bug is occasional, so a short run may not trigger it.
    const kind = judgeRun(engine, sight, seed) ?? judgeRun(engine, sight, seed, 16 * COMMITS)
    expect(kind, `seed ${seed}`).toBe(shownAs)
  }
})

const KILL: ClientEvent = {
  kind: 'fault',
  session: 'f',
  action: 'kill',
  node: 'n1',
  invokedNs: 0n,
  completedNs: 0n,
  outcome: DONE,
}

test.each([
  ['overwritten values', 'a( ar:0 ar=1 a) b( br:1 br=2 b) c( cr:2 c)', 0, 'agree'],
  ['a chain through an unknown commit', 'a( ar:0 ar=1 a) b( br:1 br=2 b? c( cr:2 c)', 0, 'agree'],
  [
    'two lost updates',
    'a( ar:0 ar=1 a) a( ar:1 ar=2 a) b( br:0 br=3 b) c( cr:3 c)',
    2,
    'an acknowledged write is lost',
  ],
  ['a lost append', 'a( ax+1 a) b( bx+2 b) c( cx:0,2 c)', 1, 'an acknowledged write is lost'],
  ['no final read', 'a( ax+1 a)', undefined, 'agree'],
  [
    'a cancelled commit that vanishes',
    'a( ax+1 a~ c( cx:0,1 c) b( bx+2 b) c( cx:0,2 c)',
    0,
    'agree',
  ],
  [
    'a visible commit that vanishes',
    'a( ax+1 a? c( cx:0,1 c) b( bx+2 b) c( cx:0,2 c)',
    0,
    'a committed write was visible and then disappeared',
  ],
])('a failover with %s has the right count of lost writes', (_, text, count, expected) => {
  const clients = [[KILL, ...historyOf(text)]]
  const plan = { sessions: [], steps: [], features: [] }
  const history = { target: absentTarget.facts, records: [], state: [] }
  const concurrent = { plan, clients, positions: [], leftOut: [] }
  const evidence = { plan, reference: history, subject: history, concurrent }
  expect(countLostWrites(clients)?.count).toBe(count)
  const verdict = isolation.judge(evidence, postgres)
  expect(verdict.kind === 'mismatch' ? verdict.summary : verdict.kind).toContain(expected)
})

test('an append that is missing from a non-empty list is lost', () => {
  expect(judge('a( ax+1 a) b( bx+2 b) c( cx:0,2 c)')).toMatch(/^lost-commit/)
})

const READ_SKEW = 'a( b( bx:0 ax+1 ay+2 a) by:0,2 b)'
const LOST_UPDATE = 'e( f( er:0 fr:0 er=3 fr=4 e) f)'
const ABORTED_READ = 'g( gs=5 g! h( hs:5 h)'
const STALE_READ = 'g( gs:0 gs=5 g) h( hs:0 h) i( is:5 i)'
const WRITE_SKEW = 'e( f( er:0 fr:0 es:0 fs:0 er=3 fs=4 e) f)'

test.each([
  [
    ['aborted-read', 'lost-update'],
    [LOST_UPDATE, ABORTED_READ],
  ],
  [
    ['lost-update', 'read-skew', 'stale-read'],
    [READ_SKEW, LOST_UPDATE, STALE_READ],
  ],
  [
    ['read-skew', 'write-skew'],
    [READ_SKEW, WRITE_SKEW],
  ],
  [['intermediate-read'], ['a( ax+1 b( bx:0,1 ax+2 a) b) c( cx:0,1,2 c)']],
])('a history has exactly the independent anomalies %j', (codes, parts) => {
  const found = judgeTransactions(transactionsIn(historyOf(parts.join(' '))), SERIALIZABLE)
  expect(found.map(({ code }) => code)).toEqual(codes)
})

/** Each session has its own node, except that c shares that of a. Session r reads after the nodes agree. */
function judgeAcrossNodes(text: string, more: Partial<Visibility> = {}): string {
  const events = historyOf(text).map((one) => ({ ...one, node: one.session.replace('c', 'a') }))
  const lag: Visibility['lag'] = { isCurrent: ({ session }) => session === 'r', hasOneLog: false }
  return (
    judgeTransactions(transactionsIn(events), { ...SNAPSHOT, lag, ...more })[0]?.code ?? 'agree'
  )
}

test.each([
  ['a( ax+1 a) b( bx:0 b) r( rx:0,1 r)', 'agree', 'agree'],
  ['a( ax+1 a) c( cx:0 c) r( rx:0,1 r)', 'stale-read', 'agree'],
  ['a( ar:0 ar=1 a) b( br:0 br=2 b)', 'lost-update', 'lost-update'],
  ['a( ax+1 a) r( rx:0 r)', 'lost-write', 'lost-write'],
  ['a( ax+1 a) b( br:0 br=2 b) d( dx:0,1 dr:0 d) e( ex:0 er:2 e)', 'agree', 'agree'],
  ['a( ax+1 a) b( by+2 b) d( dx:0,1 dy:0 d) e( ex:0 ey:0,2 e)', 'long-fork', 'long-fork'],
])('on lagging nodes, %s gives %s, and %s after a fault', (text, healthy, afterFault) => {
  expect(judgeAcrossNodes(text)).toBe(healthy)
  expect(judgeAcrossNodes(text, { mayGoBack: true })).toBe(afterFault)
})
