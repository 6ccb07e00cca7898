import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { clusterGuarantees } from '../../../oracles/failover/guarantees/cluster-guarantees.js'
import { judgeCopiedStates } from '../../../oracles/failover/guarantees/copied-state.js'
import {
  type ClientEvent,
  type FaultEvent,
  type Note,
  ROWS_OF_NODE,
  type TestedGuarantee,
} from '../../../src/core/client.js'
import type { History } from '../../../src/core/history.js'
import { type Guarantees, RESTORED_NODE } from '../../../src/core/node-control.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { postgres } from '../../../src/targets/profile/postgres.js'

const DONE: Outcome = { kind: 'done', affected: 1 }
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'it is gone' }
const FAILED: Outcome = { kind: 'error', errorClass: 'other', message: 'no such command' }

type Events = readonly ClientEvent[]

/** Each event takes one millisecond. */
const at = (ms: number) => ({
  invokedNs: BigInt(ms) * 1_000_000n,
  completedNs: BigInt(ms + 1) * 1_000_000n,
})

function note(ms: number, what: Note, session = 'f'): Events {
  return [{ kind: 'note', session, atNs: at(ms).invokedNs, note: what }]
}

function send(
  ms: number,
  session: string,
  { sql, node, outcome }: { sql: string; node: string; outcome: Outcome },
): Events {
  return [
    {
      kind: 'statement',
      session,
      node,
      statement: statement(sql),
      outcomes: [outcome],
      status: 'I',
      ...at(ms),
    },
  ]
}

/** Inserts a row whose key is the time. */
function insert(ms: number, outcome: Outcome = DONE): Events {
  const rows = [{ key: String(ms), before: null, after: '1' }]
  return [
    ...note(ms, { kind: 'writes', writes: [{ kind: 'changes', rows, table: 'plain' }] }, 'w'),
    ...send(ms, 'w', { sql: 'INSERT INTO t VALUES (1)', node: 'n1', outcome }),
  ]
}

function read(ms: number, node: string, keys: readonly number[], table = 'plain'): Events {
  const outcome: Outcome = {
    kind: 'rows',
    columns: [],
    rows: keys.map((key) => [String(key), '1', table]),
  }
  return [
    ...note(ms, { kind: 'asks', about: ROWS_OF_NODE }),
    ...send(ms, 'f', { sql: 'SELECT 1', node, outcome }),
  ]
}

function connect(ms: number, node: string, outcome: Outcome): Events {
  return [{ kind: 'connection', session: 'f', node, outcome, ...at(ms) }]
}

function fault(
  ms: number,
  action: FaultEvent['action'],
  node?: string,
  outcome: Outcome = DONE,
): Events {
  return [{ kind: 'fault', session: 'f', action, node, outcome, ...at(ms) }]
}

const ready = (ms: number, isReady: boolean) => note(ms, { kind: 'ready', node: 'n3', isReady })

/** Returns a function that judges events, and gives the code of a mismatch or else the verdict's kind. */
function createJudge(
  guarantee: TestedGuarantee,
  declared: Partial<Guarantees> = {},
  profile = lab,
) {
  const guarantees = {
    hasQuorum: true,
    resumeWithinMs: undefined,
    unreadyWithinMs: 100,
    lagMsMax: undefined,
    ...declared,
  }
  return (...parts: readonly Events[]) => {
    const events = [
      ...note(0, { kind: 'cluster', nodeCount: 3, guarantees }),
      ...note(0, { kind: 'leader', node: 'n1' }),
      ...note(0, { kind: 'tests', guarantee }),
      ...parts.flat(),
    ]
    const plan = { sessions: [], steps: [], features: [] }
    const target = { name: '', version: '', profile: '', address: '', nodes: [] }
    const history: History = { target, records: [], state: [] }
    const concurrent = { plan, clients: [events], positions: [], leftOut: [] }
    const evidence = { plan, reference: history, subject: history, concurrent }
    if (!clusterGuarantees.appliesTo?.(evidence, profile)) return 'not judged'
    const verdict = clusterGuarantees.judge(evidence, profile)
    return verdict.kind === 'mismatch' ? `${verdict.code} ${verdict.facts?.variant}` : verdict.kind
  }
}

describe('quorum', () => {
  const judge = createJudge('quorum')
  const [isolate, repair] = [fault(10, 'isolate', 'n1'), fault(50, 'repair')]

  test('an isolated node must be sent a write, and must not acknowledge it', () => {
    expect(judge(isolate, insert(20), repair)).toBe('minority-write isolate')
    expect(judge(insert(5), isolate, insert(20, LOST), repair, insert(60))).toBe('agree')
    expect(judge(insert(5), isolate, connect(20, 'n1', LOST), repair)).toBe('inconclusive')
    expect(judge(fault(10, 'isolate', 'n1', FAILED), insert(20))).toBe('inconclusive')
  })

  test('it is not checked unless it is declared', () => {
    expect(createJudge('quorum', { hasQuorum: false })(isolate, insert(20), repair)).toBe(
      'not judged',
    )
  })

  test('killed nodes count only if they stayed down', () => {
    const events = [
      fault(10, 'kill', 'n2'),
      fault(12, 'kill', 'n3'),
      insert(20),
      connect(30, 'n2', LOST),
    ]
    expect(judge(...events, connect(32, 'n3', LOST), repair)).toBe('minority-write kill')
    expect(judge(...events, connect(32, 'n3', DONE), repair)).toBe('inconclusive')
  })
})

describe('readiness', () => {
  const judge = createJudge('readiness')
  const start = [insert(1), ready(4, true), read(5, 'n3', [1]), fault(10, 'kill', 'n3')]
  const fail = (ms: number, isStillReady = true) =>
    [ready(ms, true), connect(ms + 1, 'n3', LOST), ready(ms + 3, isStillReady)].flat()

  test('a node has some time to notice a fault, but none once it has', () => {
    expect(judge(...start, fail(20))).toBe('agree')
    expect(judge(...start, fail(200))).toBe('ready-node-unavailable kill')
    expect(judge(...start, fail(200, false))).toBe('agree')
    expect(judge(...start, ready(15, false), fail(20))).toBe('ready-node-unavailable kill')
  })

  test('a node may refuse a connection just before it becomes ready', () => {
    expect(judge(...start, ready(200, false), connect(201, 'n3', LOST), ready(203, true))).toBe(
      'agree',
    )
  })

  test('a follower may lag only if its reads are local, and within the declared limit', () => {
    const stale = [...start, insert(20), ready(500, true), read(501, 'n3', [1])]
    expect(judge(...stale)).toBe('ready-node-wrong missing')
    expect(createJudge('readiness', {}, postgres)(...stale)).toBe('agree')
    expect(createJudge('readiness', { lagMsMax: 1000 }, postgres)(...stale)).toBe('agree')
    expect(createJudge('readiness', { lagMsMax: 100 }, postgres)(...stale)).toBe(
      'ready-node-wrong missing',
    )
  })

  test('a former leader may lag only as far as a follower', () => {
    const stale = [
      insert(1),
      fault(10, 'isolate', 'n1'),
      note(15, { kind: 'leader', node: 'n2' }),
      insert(20),
      note(500, { kind: 'ready', node: 'n1', isReady: true }),
      read(501, 'n1', [1]),
    ]
    expect(judge(...stale)).toBe('ready-node-wrong missing')
    expect(createJudge('readiness', {}, postgres)(...stale)).toBe('agree')
    expect(createJudge('readiness', { lagMsMax: 100 }, postgres)(...stale)).toBe(
      'ready-node-wrong missing',
    )
  })

  test('a former leader must be seen running while it is isolated and has a successor', () => {
    const isolated = [insert(1), read(5, 'n1', [1]), fault(10, 'isolate', 'n1')]
    const deposed = [...isolated, note(15, { kind: 'leader', node: 'n2' })]
    const rejected = connect(20, 'n1', { ...FAILED, sqlstate: '57P03' })
    const [down, up] = [connect(30, 'n1', LOST), connect(40, 'n1', DONE)]
    expect(judge(...deposed, down, up)).toBe('agree')
    expect(judge(...deposed, rejected)).toBe('agree')
    expect(judge(...deposed, down)).toBe('inconclusive')
    expect(judge(...deposed, rejected, down)).toBe('inconclusive')
    expect(judge(...deposed, down, fault(35, 'repair'), up)).toBe('inconclusive')
    expect(judge(...isolated, up)).toBe('inconclusive')
    const claim = (ms: number) => note(ms, { kind: 'ready', node: 'n1', isReady: true })
    expect(judge(...deposed, claim(200), connect(201, 'n1', LOST), claim(203))).toBe(
      'ready-node-unavailable isolate',
    )
  })

  test('a node that is never ready proves nothing', () => {
    expect(judge(insert(1), ready(4, false), fault(10, 'kill', 'n3'))).toBe('inconclusive')
  })
})

test('a damaged node may refuse or lag, but must not serve wrong rows', () => {
  const judge = createJudge('damaged-storage', {}, postgres)
  const start = [insert(1), insert(3), fault(10, 'corrupt', 'n3')]
  expect(judge(...start, connect(20, 'n3', LOST))).toBe('agree')
  expect(judge(...start, read(20, 'n3', [1]))).toBe('agree')
  for (const keys of [[3], [1, 1], [1, 7]])
    expect(judge(...start, read(20, 'n3', keys))).toMatch(/^damaged-node-serves/)
  expect(judge(...start)).toBe('inconclusive')
  expect(judge(fault(10, 'corrupt', 'n3', FAILED), connect(20, 'n3', LOST))).toBe('inconclusive')
})

describe('backup', () => {
  const judge = createJudge('backup')
  const [early, late] = [
    [2, 4, 6],
    [12, 14, 16],
  ] as const
  const start = [
    ...early.map((ms) => insert(ms)),
    fault(10, 'backup', 'n1'),
    ...late.map((ms) => insert(ms)),
    fault(20, 'restore', RESTORED_NODE),
    insert(22),
  ]

  test('exactly the prefixes with every earlier write pass', async () => {
    const all = [...early, ...late]
    await fc.assert(
      fc.property(fc.subarray(all), (keys) => {
        const isPrefix = keys.every((key, index) => key === all[index])
        const isComplete = early.every((key) => keys.includes(key))
        const expected = isPrefix ? 'agree' : 'wrong-backup gap'
        expect(judge(...start, read(30, RESTORED_NODE, keys))).toBe(
          isComplete ? expected : 'wrong-backup missing',
        )
      }),
    )
  })

  test('a row in another table than its write does not pass', () => {
    expect(judge(...start, read(30, RESTORED_NODE, early, 'keyed'))).toBe('wrong-backup unwritten')
  })

  test('a server that is unreachable or follows the cluster proves nothing', () => {
    expect(judge(...start, connect(30, RESTORED_NODE, LOST))).toBe('inconclusive')
    expect(judge(...start, read(30, RESTORED_NODE, [...early, ...late, 22]))).toBe('inconclusive')
  })
})

test('a backup step finds different rows, unless a statement may still have been running', () => {
  const states = ['2 rows', '1 rows'].map(
    (digest) => ({ kind: 'state', node: 'n1', objects: new Map([['rows:t', digest]]) }) as const,
  )
  const judge = (outcome: Outcome) =>
    judgeCopiedStates({
      target: { name: '', version: '', profile: '', address: '', nodes: [] },
      records: [{ stepIndex: 0, session: 'a', outcomes: [outcome], status: 'I', ...at(0) }],
      faults: [{ stepIndex: 1, action: 'backup', nodes: [], states }],
      state: [],
    })
  expect(judge(FAILED)).toMatchObject({
    summary: 'the restored backup differs from n1 in the rows of t',
  })
  expect(judge({ ...LOST, reason: 'timeout' }).kind).toBe('inconclusive')
})
