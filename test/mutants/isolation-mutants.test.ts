import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import { isolation } from '../../oracles/isolation/isolation.js'
import { type MismatchKind, mismatchesIn } from '../../src/core/verdict.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { transactions } from '../../workloads/transactions/transactions.js'
import { onPostgres, type Server, subjectByUrl } from './server-by-url.js'

const programs = new Map(transactions.programs?.map((one) => [one.name, one]))

/** Several cases may be needed, because transaction overlap and PostgreSQL's isolation level are random. */
const CASES_MAX = 30
const HEALTHY_CASES = 3

/**
 * Runs cases until one reports `wanted`, and returns all mismatch kinds seen. Without `wanted`,
 * runs HEALTHY_CASES cases.
 */
async function kindsUntil(sides: Sides, wanted?: MismatchKind): Promise<readonly MismatchKind[]> {
  const settings = { ...INVESTIGATION.settings, programs }
  const kinds = new Set<MismatchKind>()
  for (let seed = 1n; seed <= (wanted ? CASES_MAX : HEALTHY_CASES); seed += 1n) {
    const plan = planOf(transactions, contextOf(sides), seed)
    const found = findFirstMismatch(await tryPlan(plan, sides, [isolation], settings))
    if (found) kinds.add(found.mismatch.mismatch)
    if (wanted && kinds.has(wanted)) break
  }
  return [...kinds]
}

describe('transactions on the lab detect', () => {
  let sides: MutantSides
  beforeAll(async () => {
    sides = await MutantSides.open({ nodes: 1 })
  })
  afterAll(() => sides.close())

  test.each<readonly [MutantName, MismatchKind]>([
    ['snapshot-per-statement', 'lost-commit'],
    ['snapshot-of-last-commit', 'stale-read'],
    ['rollback-ignored', 'stray-commit'],
  ])('%s as %s', async (mutant, kind) => {
    expect(await kindsUntil(await sides.with(mutant), kind)).toEqual([kind])
  })

  test('nothing without a mutant', async () => {
    expect(await kindsUntil(await sides.with(undefined))).toEqual([])
  })
})

test('two bugs in one history are both reported', async () => {
  const subject = 'lab:nodes=1,mutant=snapshot-per-statement+rollback-ignored'
  const opened = await openBoth(subject, { reference: 'none' })
  onTestFinished(() => opened.close())
  const settings = { ...INVESTIGATION.settings, programs }
  const wanted = ['aborted-read', 'lost-update']
  let codes: readonly (string | undefined)[] = []
  for (
    let seed = 1n;
    seed <= CASES_MAX && !wanted.every((one) => codes.includes(one));
    seed += 1n
  ) {
    const plan = planOf(transactions, contextOf(opened.sides), seed)
    const { verdicts } = await tryPlan(plan, opened.sides, [isolation], settings)
    codes = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map(({ code }) => code)
  }
  expect(codes).toEqual(expect.arrayContaining(wanted))
})

onPostgres('transactions on PostgreSQL show', (start) => {
  let server: Server
  beforeAll(async () => {
    server = await start()
  })
  afterAll(() => server.stop())

  async function on(mutant: MutantName | undefined, wanted?: MismatchKind) {
    const subject = subjectByUrl(server, { profile: 'postgres', mutant })
    const opened: OpenedSides = await openBoth(subject, { reference: 'none' })
    try {
      return await kindsUntil(opened.sides, wanted)
    } finally {
      await opened.close()
    }
  }

  test('serializable-as-repeatable-read as state', async () => {
    expect(await on('serializable-as-repeatable-read', 'state')).toEqual(['state'])
  })

  // A case without a lost update may still correctly report a non-repeatable read.
  test('repeatable-read-as-read-committed as lost-commit', async () => {
    const kinds = await on('repeatable-read-as-read-committed', 'lost-commit')
    expect(kinds.filter((kind) => kind !== 'state')).toEqual(['lost-commit'])
  })

  test('nothing without a mutant', async () => {
    expect(await on(undefined)).toEqual([])
  })
})
