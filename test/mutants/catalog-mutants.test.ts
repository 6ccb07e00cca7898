import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { commitProtocol } from '../../oracles/commit-protocol/commit-protocol.js'
import { differential } from '../../oracles/differential/differential.js'
import { state } from '../../oracles/state/state.js'
import { parseCase } from '../../src/cases/case-file.js'
import { probeDuckLakeFitness } from '../../src/commands/probe/ducklake/fitness.js'
import type { Plan } from '../../src/core/plan.js'
import type { Oracle } from '../../src/core/verdict.js'
import { describeIndeterminateCommits } from '../../src/execute/both-sides/indeterminate-commits.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { readStoredCase } from './stored-case.js'

/** A complete DuckLake catalog with a dozen commits. */
const CATALOG = parseCase(
  readFileSync(new URL('whole-catalog.sql', import.meta.url), 'utf8'),
  'whole-catalog.sql',
).plan

let mutants: MutantSides
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
})
afterAll(() => mutants.close())

async function run(plan: Plan, mutant: MutantName | undefined, oracles: readonly Oracle[]) {
  return tryPlan(plan, await mutants.with(mutant), oracles, INVESTIGATION.settings)
}

describe('findings explain how an incompatible server affects the client', () => {
  test.each([
    ['no-primary-keys', /^two commits of snapshot \d+ were acknowledged/],
    ['errors-renamed', /none of the words that make a DuckLake client retry, so the commit fails$/],
    ['no-copy', /^the server rejects COPY: .* cannot attach, unless/],
  ] as const)('%s', async (name, summary) => {
    const { verdicts } = await run(readStoredCase(name).plan, name, [commitProtocol])
    expect(verdicts).toMatchObject([
      { verdict: { kind: 'mismatch', summary: expect.stringMatching(summary) } },
    ])
  })

  test('closes-at-commit: reports no mismatch, and resolves the unknown commits', async () => {
    const { verdicts, commits = [] } = await run(CATALOG, 'closes-at-commit', [
      commitProtocol,
      differential,
      state,
    ])
    expect(verdicts.filter(({ verdict }) => verdict.kind !== 'agree')).toEqual([])
    expect(commits.map(({ found }) => found)).toEqual(
      expect.arrayContaining(['applied', 'not applied']),
    )
    expect(describeIndeterminateCommits(commits)).toMatch(/ commits? unknown, decided by/)
  })
})

test.each(['changes-row-lost', 'commit-rows-twice'] as const)(
  'the catalog invariants alone detect %s',
  async (name) => {
    const { verdicts } = await run(CATALOG, name, [catalogInvariants])
    expect(verdicts).toMatchObject([{ verdict: { kind: 'mismatch' } }])
  },
)

test('the healthy lab follows the commit protocol, and keeps the invariants', async () => {
  const { verdicts } = await run(CATALOG, undefined, [commitProtocol, catalogInvariants])
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree'])
})

/** Lists the DuckLake commit requirements that the lab does not meet with this mutant. */
async function listMissing(name: MutantName | undefined): Promise<readonly string[]> {
  const { subject } = await mutants.with(name)
  const scope = INVESTIGATION.settings.nextScope()
  await subject.reset(scope)
  try {
    const fitness = await probeDuckLakeFitness(subject, scope)
    if (fitness.kind !== 'asked') return [fitness.because]
    const commits = fitness.needs.filter(({ group }) => group === 'commits')
    return commits.filter(({ state }) => state === 'missing').map(({ what }) => what)
  } finally {
    await subject.clean(scope)
  }
}

describe('the DuckLake probe lists unmet client requirements', () => {
  test('lists none for a healthy lab', async () => {
    expect(await listMissing(undefined)).toEqual([])
  })

  test.each([
    ['no-primary-keys', /^primary keys are enforced/],
    ['lost-race-answered-ok', /^primary keys are enforced/],
    ['errors-renamed', /^the error of the losing commit contains one of the words/],
    ['race-error-wrong-sqlstate', /^the error of the losing commit has SQLSTATE/],
    ['snapshot-moves', /^a transaction reads a consistent state/],
    ['now-moves-in-batch', /^NOW\(\) is constant within a transaction/],
    ['aborted-commit-says-commit', /^COMMIT of a failed transaction is not reported as successful/],
  ] as const)('%s', async (name, what) => {
    expect(await listMissing(name)).toEqual(expect.arrayContaining([expect.stringMatching(what)]))
  })
})
