import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { commitOrder } from '../../../../oracles/commit-order/commit-order.js'
import { attemptsOf, ordersIn } from '../../../../src/compare/serial/attempts.js'
import { faultsOf, staleReads } from '../../../../src/compare/serial/order.js'
import type { ClientEvent, Committed } from '../../../../src/core/client.js'
import { mismatchesIn } from '../../../../src/core/verdict.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { type EventTransform, type Faults, type ToyRun, toyEvidence } from './toy.js'

const SEEDS = Array.from({ length: 12 }, (_, i) => i * 7 + 1)

function judge(run: ToyRun) {
  return commitOrder.judge(toyEvidence(run), duckdb)
}

test('the serial replay matches a correct database under any interleaving', () =>
  fc.assert(
    fc.property(
      fc.record({
        seed: fc.nat(),
        writers: fc.integer({ min: 1, max: 5 }),
        commits: fc.integer({ min: 1, max: 6 }),
        faults: fc.record({ isSilent: fc.boolean(), breaks: fc.boolean() }),
      }),
      (run) => {
        const evidence = toyEvidence(run)
        const verdict = commitOrder.judge(evidence, duckdb)
        expect({ ...verdict, ignored: [] }).toEqual({ kind: 'agree', ignored: [] })
        const events = evidence.concurrent?.clients.flat() ?? []
        const [order] = ordersIn(events)
        expect(faultsOf(order, attemptsOf(events))).toEqual([])
        // The replay contains every stored commit and nothing else.
        const commits = evidence.plan.steps.filter(
          (step) => step.kind === 'statement' && step.statement.sql.startsWith('INSERT'),
        )
        expect(commits.length).toBe((order?.commits.length ?? 0) - 1)
      },
    ),
    { numRuns: 150 },
  ))

test('a cluster may reject any COMMIT with a retryable error, unless it stores it', () => {
  const run = { seed: 1, writers: 2, commits: 4 }
  expect(judge({ ...run, faults: { elects: true } }).kind).toBe('agree')
  expect(judge({ ...run, faults: { elects: true, denies: true } }).kind).toBe('mismatch')
})

describe('catches each fault that takes effect', () => {
  test.each<[fault: keyof Faults, kinds: readonly string[]]>([
    ['loses', ['lost-commit', 'double-commit']],
    ['denies', ['double-commit', 'stray-commit']],
    ['doubles', ['double-commit']],
    ['lags', ['stale-read']],
    ['misreads', ['row-count']],
  ])('%s', (fault, kinds) => {
    const verdicts = SEEDS.map((seed) => judge({ seed, faults: { [fault]: true } }))
    const found = verdicts.flatMap((one) => (one.kind === 'mismatch' ? [one.mismatch] : []))
    // With some seeds the fault never triggers, so there is nothing to find.
    expect(found.length).toBeGreaterThan(SEEDS.length / 2)
    expect([...new Set(found)].filter((kind) => !kinds.includes(kind))).toEqual([])
    const others = verdicts.filter(({ kind }) => kind !== 'mismatch')
    expect(others.map(({ kind }) => kind)).toEqual(others.map(() => 'agree'))
  })
})

test('names the commit at which a wrong result appears', () => {
  const verdicts = SEEDS.map((seed) => judge({ seed, faults: { misreads: true } }))
  const told = verdicts.flatMap((one) => (one.kind === 'mismatch' ? [one.summary] : []))
  expect(
    told.every((text) => /^at snapshot \d+.* it parts from its serial replay/.test(text)),
  ).toBe(true)
})

test('without a reference, checks commit guarantees and reports the skipped serial replay', () => {
  const alone = (run: ToyRun) => {
    const evidence = toyEvidence(run)
    const records = evidence.reference.records.map((one) => ({ ...one, outcomes: [] }))
    return commitOrder.judge({ ...evidence, reference: { ...evidence.reference, records } }, duckdb)
  }
  for (const seed of SEEDS) {
    expect(alone({ seed, faults: { misreads: true } })).toMatchObject({
      kind: 'agree',
      ignored: expect.arrayContaining([
        expect.objectContaining({ because: 'there is no reference' }),
      ]),
    })
  }
  const lost = SEEDS.filter((seed) => alone({ seed, faults: { loses: true } }).kind === 'mismatch')
  expect(lost.length).toBeGreaterThan(SEEDS.length / 2)
})

test('allows stale reads on a follower with local reads', () => {
  const local = { ...duckdb, reads: 'local' as const }
  const run = { seed: 1, faults: { lags: true } }
  const other = commitOrder.judge(toyEvidence({ ...run, node: 'reader' }), local)
  const same = commitOrder.judge(toyEvidence({ ...run, node: 'leader' }), local)
  expect([other.kind, same.kind]).toEqual(['agree', 'mismatch'])
})

test('two commits at one position are one fault, even if a join repeats them', () => {
  const [first, ...same] = [null, 'a', 'b', 'a', 'b'].map((key, i) => ({ position: i && 1, key }))
  const faults = faultsOf({ session: 'r', commits: [first as Committed, ...same] }, [])
  expect(faults[0]).toEqual({ kind: 'same-position', position: 1, keys: ['a', 'b'] })
  expect(faults.filter(({ kind }) => kind === 'twice')).toEqual([])
  const again = [first as Committed, ...same.slice(0, 1), ...same.slice(2, 3)]
  const [twice] = faultsOf({ session: 'r', commits: again }, [])
  expect(twice).toEqual({ kind: 'same-position', position: 1, keys: ['a', 'a'] })
})

/** Alters the commit order that the reader reports. */
function telling(change: (commits: readonly Committed[]) => readonly Committed[]): EventTransform {
  return (clients) => clients.map((events) => events.map((event) => bent(event, change)))
}

function bent(event: ClientEvent, change: (commits: readonly Committed[]) => readonly Committed[]) {
  if (event.kind !== 'note' || event.note.kind !== 'order') return event
  return { ...event, note: { ...event.note, commits: change(event.note.commits) } }
}

test.each<
  [what: string, change: (all: readonly Committed[]) => readonly Committed[], verdict: string]
>([
  ['without one', (all) => all.toSpliced(4, 1), 'lost-commit'],
  ['without the last', (all) => all.slice(0, -1), 'lost-commit'],
  [
    'with a duplicate commit',
    (all) => [...all, { ...all[3], position: all.length } as Committed],
    'double-commit',
  ],
  ['two in one place', (all) => [...all, { position: 3, key: 'w9.9' }], 'double-commit'],
  ['one with another key', (all) => all.with(5, { position: 5, key: 'x' }), 'lost-commit'],
  ['one more', (all) => [...all, { position: all.length, key: 'x' }], 'inconclusive'],
  ['nothing', () => [], 'inconclusive'],
])('judges an altered commit order: %s', (_, change, wanted) => {
  const verdict = judge({ seed: 5, bend: telling(change) })
  expect(verdict.kind === 'mismatch' ? verdict.mismatch : verdict.kind).toBe(wanted)
})

test('reports a real-time fault if commit ids contradict the order in time', () => {
  const at = (ns: number, session: string, note: object) =>
    ({ kind: 'note', session, atNs: BigInt(ns), note }) as ClientEvent
  const commit = (session: string, position: number, [from, to]: readonly [number, number]) => [
    at(from, session, { kind: 'begin', attempt: 0 }),
    at(from, session, { kind: 'read', position: 0 }),
    at(from, session, { kind: 'write', position, key: session, what: 'x' }),
    answered(to, session),
    at(to, session, { kind: 'end', as: 'committed' }),
  ]
  const events = [...commit('a', 2, [1, 2]), ...commit('b', 1, [3, 4])]
  const commits = [
    { position: 0, key: null },
    { position: 1, key: 'b' },
    { position: 2, key: 'a' },
  ]
  const [fault] = faultsOf({ session: 'r', commits }, attemptsOf(events))
  expect(fault?.kind).toBe('real-time')
  expect(staleReads(attemptsOf(events)).map(({ attempt }) => attempt.session)).toEqual(['b'])
})

function answered(ns: number, session: string): ClientEvent {
  const statement = { sql: 'COMMIT', params: [], delivery: 'simple' } as const
  const times = { invokedNs: BigInt(ns), completedNs: BigInt(ns) }
  return { kind: 'statement', session, statement, ...times, outcomes: [], status: 'I' }
}

test('does not apply to a plan without clients', () => {
  const { concurrent: _, ...evidence } = toyEvidence({ seed: 3, faults: { loses: true } })
  expect(commitOrder.judge(evidence, duckdb)).toEqual({ kind: 'agree', ignored: [] })
  expect(commitOrder.appliesTo?.(evidence, duckdb)).toBe(false)
  expect(commitOrder.appliesTo?.(toyEvidence({ seed: 3 }), duckdb)).toBe(true)
})

test.each<[Faults, readonly string[]]>([
  [{ lags: true, misreads: true }, ['stale-read', 'row-count']],
  [{ doubles: true, lags: true }, ['double-commit', 'stale-read']],
])('reports both faults of %j in one history', (faults, kinds) => {
  const found = SEEDS.map((seed) =>
    mismatchesIn(judge({ seed, faults })).map(({ mismatch }) => mismatch),
  )
  expect(found).toContainEqual(kinds)
})
