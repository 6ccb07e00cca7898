import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { commitProtocol } from '../../oracles/commit-protocol/commit-protocol.js'
import { describeIndeterminateCommits } from '../../src/execute/both-sides/indeterminate-commits.js'
import { MUTANTS, type MutantName } from '../../src/mutants/mutants.js'
import { CatalogHunt } from './catalog-hunt.js'
import { PLACES } from './places.js'

const CATALOG_MUTANTS = MUTANTS.filter(({ area }) => area === 'catalog')

/** A case in which the `closes-at-commit` mutant applies some unacknowledged commits and drops others. */
const CLOSED_IN = 1

/** Mutants that the catalog invariants detect on their own, with the case index. */
const BY_INVARIANTS = [
  ['changes-row-lost', 0],
  ['commit-rows-twice', 0],
] as const

/**
 * For each mutant, a case of seed 1 known to detect it. If it no longer does, the test searches for
 * another.
 */
const DETECTING_CASES: Readonly<Record<string, number>> = {
  'lost-race-answered-ok': 3,
  'race-error-wrong-sqlstate': 3,
  'race-error-without-words': 3,
  'failed-commit-keeps-rows': 4,
  'failed-batch-keeps-beginning': 4,
  'ddl-not-rolled-back': 4,
  'probe-fails-transaction': 1,
  'now-moves-in-batch': 3,
  'statistics-update-lost': 1,
  'values-update-first-row': 1,
  'delete-file-lost': 1,
  'inlined-nan-as-null': 9,
  'number-compared-as-text': 10,
  'changes-list-short': 3,
  'time-travel-strict': 4,
  'uncommitted-snapshot-seen': 3,
  'no-copy': 10,
  'no-primary-keys': 3,
  'errors-renamed': 3,
}

/** Returns the index of the case to try first. */
function startOf(name: string): number | undefined {
  const place = PLACES.get(name)
  return place?.workload === 'ducklake-metadata' ? place.index : DETECTING_CASES[name]
}

let hunt: CatalogHunt
beforeAll(async () => {
  hunt = await CatalogHunt.open({ nodes: 1 })
})
afterAll(() => hunt.close())

/** Mutants that need a follower. The others run on a single node, which takes a third of the time. */
const FOLLOWER_MUTANTS: ReadonlySet<string> = new Set([
  'end-lost-on-follower',
  'older-snapshot-served',
])

describe('the default workload detects every catalog mutant', () => {
  async function expectShown(name: MutantName, on: CatalogHunt): Promise<void> {
    expect(await on.firstShown(name, startOf(name)), 'no case shows it').toBeDefined()
  }

  test.each(CATALOG_MUTANTS.filter(({ name }) => !FOLLOWER_MUTANTS.has(name)))(
    '$name: $summary',
    async ({ name }) => {
      await expectShown(name, hunt)
    },
  )

  describe('on several nodes', () => {
    let nodes: CatalogHunt
    beforeAll(async () => {
      nodes = await CatalogHunt.open({ nodes: 3 })
    })
    afterAll(() => nodes.close())

    test.each(CATALOG_MUTANTS.filter(({ name }) => FOLLOWER_MUTANTS.has(name)))(
      '$name: $summary',
      async ({ name }) => {
        await expectShown(name, nodes)
      },
    )
  })
})

describe('findings explain how an incompatible server affects the client', () => {
  test.each([
    ['no-primary-keys', /^two commits of snapshot \d+ were acknowledged/],
    ['errors-renamed', /none of the words that make a DuckLake client retry, so the commit fails$/],
    ['no-copy', /^the server rejects COPY: .* cannot attach, unless/],
  ] as const)('%s', async (name, said) => {
    const index = await hunt.firstShown(name, startOf(name), [commitProtocol])
    const [judged] = await hunt.judge(name, index ?? 0, [commitProtocol])
    expect(judged?.verdict).toMatchObject({
      kind: 'mismatch',
      summary: expect.stringMatching(said),
    })
  })

  test('closes-at-commit: reports no mismatch, and resolves the unknown commits', async () => {
    const { verdicts, commits = [] } = await hunt.tryCase('closes-at-commit', CLOSED_IN)
    expect(verdicts.filter(({ verdict }) => verdict.kind !== 'agree')).toEqual([])
    expect(commits.map(({ found }) => found)).toEqual(
      expect.arrayContaining(['applied', 'not applied']),
    )
    expect(describeIndeterminateCommits(commits)).toMatch(/ commits? unknown, decided by/)
  })
})

describe('one oracle alone is enough', () => {
  test.each(BY_INVARIANTS)('%s: catalog-invariants', async (name, index) => {
    const [judged] = await hunt.judge(name, index, [catalogInvariants])
    expect(judged?.verdict.kind).toBe('mismatch')
  })
})

test('the lab follows the commit protocol without a mutant', async () => {
  for (const index of [0, 1, 3]) {
    const verdicts = await hunt.judge(undefined, index, [commitProtocol])
    expect(verdicts).toMatchObject([{ verdict: { kind: 'agree' } }])
  }
})

describe('the DuckLake probe lists unmet client requirements', () => {
  test('lists none for a healthy lab', async () => {
    expect(await hunt.missing(undefined)).toEqual([])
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
    expect(await hunt.missing(name)).toEqual(expect.arrayContaining([expect.stringMatching(what)]))
  })
})
