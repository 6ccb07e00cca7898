import { expect, test } from 'vitest'
import { acknowledgedWrites } from '../../../oracles/acknowledged-writes/acknowledged-writes.js'
import { checkWriteResponse } from '../../../oracles/acknowledged-writes/write-responses.js'
import { writesIn } from '../../../src/compare/answered-writes.js'
import type { ClientEvent, ExpectedWrite, Note } from '../../../src/core/client.js'
import type { History } from '../../../src/core/history.js'
import { type Cell, type Outcome, TOLERATED } from '../../../src/core/outcome.js'
import type { Profile } from '../../../src/core/profile.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { postgres } from '../../../src/targets/profile/postgres.js'

const ONE: Outcome = { kind: 'done', affected: 1 }
const NO_ANSWER: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'it is gone' }
const REFUSED: Outcome = { kind: 'error', errorClass: 'constraint', message: 'Duplicate key' }
const CONFLICT: Outcome = {
  kind: 'error',
  errorClass: 'transaction',
  message: 'Conflict on update',
}

const rows = (...cells: Cell[][]): Outcome => ({ kind: 'rows', columns: [], rows: cells })

/** Returns the events of a session that records a note and then sends a statement in the given time span. */
function asks(
  session: string,
  note: Note,
  outcome: Outcome,
  [from, to]: readonly [number, number],
) {
  const times = { invokedNs: BigInt(from), completedNs: BigInt(to) }
  const result = {
    statement: statement('COMMIT'),
    outcomes: [outcome],
    status: 'I' as const,
  }
  return [
    { kind: 'note', session, atNs: BigInt(from), note },
    { kind: 'statement', session, ...times, ...result },
  ] satisfies ClientEvent[]
}

type Times = readonly [number, number]

const writes = (session: string, write: ExpectedWrite, outcome: Outcome, times: Times) =>
  asks(session, { kind: 'writes', writes: [write] }, outcome, times)

const reads = (about: string, outcome: Outcome, times: Times = [90, 91]) =>
  asks('r', { kind: 'asks', about }, outcome, times)

const change = (key: string, before: string | null, after: string | null): ExpectedWrite => ({
  kind: 'changes',
  rows: [{ key, before, after }],
  table: 'plain',
})

const INSERTED = writes('a', change('1', null, '5'), ONE, [1, 2])
const UPDATED = writes('a', change('1', '5', '7'), ONE, [3, 4])

function judge(...events: readonly (readonly ClientEvent[])[]) {
  return judgedAs(duckdb, ...events)
}

function judgedAs(profile: Profile, ...events: readonly (readonly ClientEvent[])[]) {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const plan = { sessions: [], steps: [], features: [] }
  const history: History = { target, records: [], state: [] }
  const concurrent = { plan, clients: [events.flat()], positions: [], leftOut: [] }
  const evidence = { plan, reference: history, subject: history, concurrent }
  const verdict = acknowledgedWrites.judge(evidence, profile)
  const lines = mismatchesIn(verdict).map(({ mismatch, summary }) => `${mismatch}: ${summary}`)
  return lines.join('\n') || verdict.kind
}

test('each acknowledged write must be stored exactly once', () => {
  const end = (...cells: Cell[][]) => judge(INSERTED, UPDATED, reads('all rows', rows(...cells)))
  expect(end(['1', '7'])).toBe('agree')
  expect(end(['1', '5'])).toMatch(/^lost-commit/)
  expect(end()).toMatch(/^lost-commit/)
  expect(end(['1', '9'])).toMatch(/^double-commit/)
  expect(end(['1', '7'], ['1', '7'])).toMatch(/^double-commit/)
  expect(end(['1', '7'], ['2', '1'])).toMatch(/^stray-commit/)
  expect(end(['1', '7', 'plain'])).toBe('agree')
  expect(end(['1', '7', 'keyed'])).toMatch(/^stray-commit.*wrong table.*\nlost-commit/)
})

test('a harmless protocol fault is reported, and hides no lost write', () => {
  const faulty: Outcome = { ...ONE, [TOLERATED]: [{ kind: 'violation', what: 'fault', hex: '' }] }
  const write = writes('a', change('1', null, '5'), faulty, [1, 2])
  expect(judge(write, reads('all rows', rows(['1', '5'])))).toBe('protocol: fault')
  expect(judge(write, reads('all rows', rows()))).toMatch(/^lost-commit.*\nprotocol: fault$/)
})

test('a read with fewer rows than the server counts does not prove a lost write', () => {
  const end = (count: string, ...cells: Cell[][]) =>
    judge(INSERTED, reads('totals', rows([count])), reads('all rows', rows(...cells)))
  expect(end('1')).toBe('inconclusive')
  expect(end('0')).toMatch(/^lost-commit/)
  expect(end('1', ['1', '5'])).toBe('agree')
})

test('a write without a response may be applied or not, but never twice', () => {
  const lost = writes('a', change('1', '5', '7'), NO_ANSWER, [3, 4])
  const end = (...cells: Cell[][]) => judge(INSERTED, lost, reads('all rows', rows(...cells)))
  expect([end(['1', '5']), end(['1', '7'])]).toEqual(['agree', 'agree'])
  expect(end(['1', '9'])).toMatch(/^double-commit/)
  expect(end()).toMatch(/^lost-commit/)
})

test('a rejected write has no effect, and only invalid writes may be rejected', () => {
  const end = (write: readonly ClientEvent[], ...cells: Cell[][]) =>
    judge(INSERTED, write, reads('all rows', rows(['1', '5'], ...cells)))
  const refused = writes('b', { kind: 'violates', keys: ['8'] }, REFUSED, [3, 4])
  expect(end(refused)).toBe('agree')
  expect(end(refused, ['8', '1'])).toMatch(/^stray-commit/)
  expect(end(writes('b', { kind: 'violates', keys: ['8'] }, ONE, [3, 4]))).toMatch(/^outcome/)
  expect(end(writes('b', change('9', null, '1'), REFUSED, [3, 4]))).toMatch(/^outcome/)
  expect(end(writes('b', change('9', null, '1'), CONFLICT, [3, 4]))).toBe('agree')
})

test('each write must return its own row count and its own rows', () => {
  const two: Outcome = { kind: 'done', affected: 2 }
  const end = (write: readonly ClientEvent[]) => judge(write, reads('all rows', rows(['1', '5'])))
  expect(end(writes('a', change('1', null, '5'), two, [1, 2]))).toMatch(/^affected-rows/)
  const returning = { ...change('1', null, '5'), returns: true } as ExpectedWrite
  expect(end(writes('a', returning, rows(['1', '5']), [1, 2]))).toBe('agree')
  expect(end(writes('a', returning, rows(['2', '5']), [1, 2]))).toMatch(/^value/)
})

test('a wrong row count is formatted like the row counts of other statements', () => {
  const two: Outcome = { kind: 'done', affected: 2 }
  const [write] = writesIn(writes('a', change('1', null, '5'), two, [1, 2]))
  const { reference, subject } = (write && checkWriteResponse(write)) ?? {}
  expect([reference, subject]).toEqual(['1 row changed\na sent COMMIT', '2 rows changed'])
})

test('increments of a counter must return numbers that are consistent with real time', () => {
  const count = (session: string, result: string, times: Times) =>
    writes(session, { kind: 'counts', counter: '0' }, rows([result]), times)
  const end = (total: string, ...counts: readonly (readonly ClientEvent[])[]) =>
    judge(...counts, reads('all rows', rows()), reads('all counters', rows(['0', total])))
  expect(end('2', count('a', '2', [1, 5]), count('b', '1', [2, 4]))).toBe('agree')
  expect(end('2', count('a', '2', [1, 2]), count('b', '1', [3, 4]))).toMatch(/^order/)
  expect(end('2', count('a', '1', [1, 5]), count('b', '1', [2, 4]))).toMatch(/^value/)
  expect(end('1', count('a', '1', [1, 2]), count('b', '2', [3, 4]))).toMatch(/^lost-commit/)
})

test('a write is called applied twice only if nothing else explains the value', () => {
  const increment = (outcome: Outcome) =>
    writes('a', { kind: 'counts', counter: '0' }, outcome, [1, 2])
  const count = (total: string) =>
    judge(
      increment(rows(['1'])),
      increment(CONFLICT),
      reads('all rows', rows()),
      reads('all counters', rows(['0', total])),
    )
  const update = (value: string) => judge(INSERTED, UPDATED, reads('all rows', rows(['1', value])))
  for (const verdict of [count('3'), update('9')]) expect(verdict).toContain('applied twice')
  for (const verdict of [count('2'), update('8')])
    expect(verdict).toContain('a value exceeds the acknowledged writes')
})

test('a failed leader may serve stale reads, unless reads are linearizable', () => {
  const times = { invokedNs: 21n, completedNs: 22n }
  const paused = { kind: 'fault', session: 'f', action: 'pause', node: 'n1', ...times } as const
  const late = (profile: Profile, ...faults: readonly ClientEvent[]) =>
    judgedAs(
      profile,
      INSERTED,
      UPDATED,
      faults,
      reads('sums by session', rows(['1', '1', '5']), [30, 31]),
      reads('all rows', rows(['1', '7'])),
    )
  expect(late(postgres, { ...paused, outcome: ONE })).toBe('agree')
  expect(late(postgres)).toMatch(/^stale-read/)
  expect(late({ ...postgres, reads: 'linearizable' }, { ...paused, outcome: ONE })).toMatch(
    /^stale-read/,
  )
})

test('a read must return a state that existed, and never an older one than before', () => {
  const sums = (total: string, times: Times) =>
    reads('sums by session', rows(['1', '1', total]), times)
  const end = (...all: readonly (readonly ClientEvent[])[]) =>
    judge(
      INSERTED,
      writes('a', change('1', '5', '7'), ONE, [10, 20]),
      ...all,
      reads('all rows', rows(['1', '7'])),
    )
  expect(end(sums('5', [11, 12]), sums('7', [13, 14]), sums('7', [30, 31]))).toBe('agree')
  expect(end(sums('6', [11, 12]))).toMatch(/^state/)
  expect(end(sums('5', [30, 31]))).toMatch(/^stale-read/)
  expect(end(sums('7', [11, 12]), sums('5', [13, 14]))).toMatch(/^stale-read/)
  expect(end(sums('7', [3, 4]))).toMatch(/^state/)
})

test('reads must include acknowledged writes that follow a write without a response', () => {
  const read = (count: string, total: string) =>
    reads('sums by session', rows(['1', count, total]), [30, 31])
  const lost = writes('a', change('2', null, '3'), NO_ANSWER, [10, 11])
  const later = writes('a', change('3', null, '4'), ONE, [12, 13])
  const end = (seen: readonly ClientEvent[]) =>
    judge(INSERTED, lost, later, seen, reads('all rows', rows(['1', '5'], ['3', '4'])))
  expect([end(read('2', '9')), end(read('3', '12'))]).toEqual(['agree', 'agree'])
  expect(end(read('1', '5'))).toMatch(/^stale-read/)
  expect(end(read('2', '8'))).toMatch(/^stale-read/)
  expect(end(read('2', '7'))).toMatch(/^state/)
})

test('the verdict is inconclusive if no write was acknowledged or no read succeeded', () => {
  expect(judge(INSERTED)).toBe('inconclusive')
  const refused = writes('a', change('1', null, '5'), CONFLICT, [1, 2])
  expect(judge(refused, reads('all rows', rows()))).toBe('inconclusive')
})

test('a lost write hides no independent anomaly, and its consequences are not reported', () => {
  const lost = [INSERTED, writes('a', change('1', '5', '7'), { kind: 'done', affected: 0 }, [3, 4])]
  const emptyRead = reads('sums by session', rows(), [30, 31])
  const listKinds = (...events: readonly (readonly ClientEvent[])[]) =>
    judge(...lost, emptyRead, ...events).match(/^[\w-]+/gm)
  expect(listKinds(reads('all rows', rows()))).toEqual(['lost-commit'])
  const miscounted = writes('b', change('2', null, '1'), { kind: 'done', affected: 2 }, [1, 2])
  const rejected = writes('c', change('3', null, '1'), CONFLICT, [1, 2])
  expect(listKinds(miscounted, rejected, reads('all rows', rows(['2', '1'], ['3', '1'])))).toEqual([
    'lost-commit',
    'stray-commit',
    'affected-rows',
    'stale-read',
  ])
})
