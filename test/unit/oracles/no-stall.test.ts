import { expect, test } from 'vitest'
import { noStall } from '../../../oracles/no-stall/no-stall.js'
import type { ClientEvent, OwnLoad } from '../../../src/core/client.js'
import type { History } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const DONE: Outcome = { kind: 'done', affected: undefined }
const NO_ANSWER: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'no answer' }
const NOT_LET_IN: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'refused' }

/** One wait of a session, in milliseconds of the run. */
function waits(session: string, sql: string, [from, to]: readonly [number, number], end = DONE) {
  const times = { invokedNs: BigInt(from) * 1_000_000n, completedNs: BigInt(to) * 1_000_000n }
  if (sql === 'connect')
    return { kind: 'connection', session, ...times, outcome: end } satisfies ClientEvent
  const result = { outcomes: [end], status: 'I' as const }
  return {
    kind: 'statement',
    session,
    ...times,
    statement: statement(sql),
    ...result,
  } satisfies ClientEvent
}

const ATTACH = "ATTACH ':memory:' AS x"
/** Without load, connecting and ATTACH each take 20 ms. */
const CALM = [waits('c', 'connect', [0, 20]), waits('c', ATTACH, [20, 40])]
/** Other sessions that connect during the storm. */
const OTHERS = ['a', 'b', 'd', 'e'].map((name) => waits(name, 'connect', [1_000, 1_020]))
const LAST = waits('a', ATTACH, [60_000, 60_020])

const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'the server ended' }

function judge(storm: readonly ClientEvent[], pauses: OwnLoad['pauses'] = []) {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const plan = { sessions: [], steps: [], features: [] }
  const history: History = { target, records: [], state: [] }
  const clients = [CALM, [...OTHERS, ...storm, LAST]]
  const ownLoads = [
    { pauses: [], memoryBytesMax: 0 },
    { pauses, memoryBytesMax: 0 },
  ]
  const concurrent = { plan, clients, ownLoads, positions: [], leftOut: [] }
  const verdict = noStall.judge({ plan, reference: history, subject: history, concurrent }, duckdb)
  return verdict.kind === 'mismatch' ? verdict.summary : verdict.kind
}

test('an ATTACH that waits for a lock on an idle server is a stall', () => {
  expect(judge([waits('a', ATTACH, [2_000, 6_000])])).toMatch(/^ATTACH stalls: a waited 4\.0 s/)
  expect(judge([waits('a', ATTACH, [2_000, 32_000], NO_ANSWER)])).toMatch(/^ATTACH stalls/)
})

/** Two hundred sessions that the server handles sequentially. */
const QUEUE = Array.from({ length: 200 }, (_, at) =>
  waits(`s${at}`, ATTACH, [2_000, 2_000 + at * 40]),
)

test('a login that waits for the statements of other sessions is a stall', () => {
  expect(judge([...QUEUE, waits('f', 'connect', [2_500, 6_000])])).toMatch(/^connect stalls/)
})

test('a statement that is queued after two hundred others is not a stall', () => {
  expect(judge(QUEUE)).toBe('agree')
})

test('the time in which goldeneye itself was busy does not count', () => {
  const pauses = [{ endedNs: 5_900_000_000n, ms: 3_800 }]
  expect(judge([waits('a', ATTACH, [2_000, 6_000])], pauses)).toBe('agree')
})

test('a rejected connection is not a stall, and an unresponsive server is inconclusive', () => {
  expect(judge([waits('a', 'connect', [2_000, 12_000], NOT_LET_IN)])).toBe('agree')
  expect(judge([waits('a', ATTACH, [61_000, 91_000], NO_ANSWER)])).toBe('inconclusive')
})

test('a wait for a restarting server is not reported as a stall', () => {
  const ended = waits('b', ATTACH, [1_500, 3_000], LOST)
  const late = waits('a', ATTACH, [4_000, 8_000])
  expect(judge([ended, late])).toBe('inconclusive')
  expect(judge([ended])).toBe('agree')
  expect(judge([waits('d', ATTACH, [1_100, 2_900]), ended, late])).toMatch(/^ATTACH stalls: d /)
})
