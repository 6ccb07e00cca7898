import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  type Candidate,
  indexCandidates,
} from '../../../../../src/commands/minimize/coverage/candidate.js'
import {
  type CorpusSelection,
  chooseCases,
} from '../../../../../src/commands/minimize/coverage/choose.js'
import { completeCover } from '../../../../../src/commands/minimize/coverage/cover.js'
import { fixedDiceOf } from '../../../fixed-dice.js'
import { exactWeight } from './exact-cover.js'

function candidate(
  name: string,
  features: string,
  more: Partial<Omit<Candidate, 'name' | 'features'>> = {},
): Candidate {
  const plain = { weight: 1, isPinned: false, wasKept: false, age: 1 }
  return { name, features: features.split(''), ...plain, ...more }
}

const kept = (choice: CorpusSelection): readonly string[] =>
  choice.kept.map(({ candidate: { name } }) => name)

const weightOf = (choice: CorpusSelection): number =>
  choice.kept.reduce((sum, { candidate: { weight } }) => sum + weight, 0)

/** Generates corpora with few features, so that cases compete for them. */
const anyCorpus: fc.Arbitrary<readonly Candidate[]> = fc
  .array(
    fc.record({
      features: fc.uniqueArray(fc.constantFrom(...'abcdefghijkl'), { maxLength: 6 }),
      weight: fc.integer({ min: 1, max: 20 }),
      isPinned: fc.boolean(),
      wasKept: fc.boolean(),
      age: fc.integer({ min: 1, max: 3 }),
    }),
    { maxLength: 14 },
  )
  .map((cases) => cases.map((one, at) => ({ name: `c${at}`, ...one })))

function featuresOf(candidates: readonly Candidate[]): readonly string[] {
  return [...new Set(candidates.flatMap(({ features }) => features))].sort()
}

describe('selection', () => {
  test('covers all features, and keeps only cases that are pinned or have a unique feature', () =>
    fc.assert(
      fc.property(anyCorpus, (corpus) => {
        const choice = chooseCases(corpus)
        const stays = choice.kept.map(({ candidate: one }) => one)
        expect(featuresOf(stays)).toEqual(featuresOf(corpus))
        expect([choice.featuresBefore, choice.featuresAfter]).toEqual(
          Array(2).fill(featuresOf(corpus).length),
        )
        expect([...stays, ...choice.gone].length).toBe(corpus.length)
        expect(choice.gone.filter(({ isPinned }) => isPinned)).toEqual([])
        for (const { candidate: one, alone } of choice.kept) {
          const others = featuresOf(stays.filter((other) => other !== one))
          expect(alone).toEqual(one.features.filter((f) => !others.includes(f)).toSorted())
          expect(one.isPinned || alone.length > 0).toBe(true)
        }
      }),
      { numRuns: 100 },
    ))

  test('the order of the candidates does not matter', () =>
    fc.assert(
      fc.property(anyCorpus, fc.integer(), (corpus, salt) => {
        const dice = fixedDiceOf(salt)
        const shuffled = corpus
          .map((one) => ({ one, at: dice.below(1000) }))
          .sort((a, b) => a.at - b.at)
          .map(({ one }) => one)
        expect(kept(chooseCases(shuffled))).toEqual(kept(chooseCases(corpus)))
      }),
      { numRuns: 50 },
    ))

  test('choosing again keeps the same cases', () =>
    fc.assert(
      fc.property(anyCorpus, (corpus) => {
        const before = kept(chooseCases(corpus))
        const remembered = corpus.map((one) => ({ ...one, wasKept: before.includes(one.name) }))
        expect(kept(chooseCases(remembered))).toEqual(before)
      }),
      { numRuns: 50 },
    ))

  test('avoids a case that would mislead a plain greedy choice', () => {
    const corpus = [
      candidate('half-1', 'abcx'),
      candidate('half-2', 'defy'),
      candidate('lure', 'abcdef'),
    ]
    expect(kept(chooseCases(corpus))).toEqual(['half-1', 'half-2'])
  })

  test('handles an empty corpus and cases without features', () => {
    expect(chooseCases([])).toEqual({
      kept: [],
      gone: [],
      featuresBefore: 0,
      featuresAfter: 0,
      lost: [],
      isOverLimit: false,
    })
    expect(kept(chooseCases([candidate('empty', '')]))).toEqual([])
  })
})

describe('stability', () => {
  const twin = (name: string, more: Partial<Candidate> = {}) => candidate(name, 'ab', more)

  test.each([
    ['the previously kept one', [twin('a'), twin('b', { wasKept: true, age: 9 })]],
    ['the older one', [twin('a', { age: 2 }), twin('b', { age: 1 })]],
    ['the cheaper one', [twin('a', { weight: 2 }), twin('b')]],
    ['the pinned one', [twin('a', { wasKept: true, age: 0 }), twin('b', { isPinned: true })]],
  ])('of two cases with the same features, keeps %s', (_, corpus) =>
    expect(kept(chooseCases(corpus))).toEqual(['b']),
  )

  test('breaks a complete tie by name', () => {
    expect(kept(chooseCases([twin('b'), twin('a')]))).toEqual(['a'])
  })

  test('replaces two kept cases with a new one only if that saves at least 10%', () => {
    const old = [
      candidate('a', 'ab', { weight: 10, wasKept: true }),
      candidate('b', 'cd', { weight: 10, wasKept: true }),
    ]
    const both = (weight: number) => candidate('both', 'abcd', { weight })
    expect(kept(chooseCases([...old, both(19)]))).toEqual(['a', 'b'])
    expect(kept(chooseCases([...old, both(15)]))).toEqual(['both'])
  })

  test('drops a previously kept case once others cover all its features', () => {
    const corpus = [
      candidate('a', 'a', { wasKept: true }),
      candidate('pin', 'ab', { isPinned: true }),
    ]
    expect(kept(chooseCases(corpus))).toEqual(['pin'])
  })
})

describe('the exact optimum', () => {
  test('branch and bound finds a cheaper cover than greedy', () => {
    const corpus = [
      candidate('lure', 'abcd', { weight: 3 }),
      candidate('a', 'abe', { weight: 2 }),
      candidate('b', 'cdf', { weight: 2 }),
    ]
    expect(exactWeight(corpus)).toBe(4)
  })

  test('the selection for a small corpus is within 5% of the optimum', () => {
    for (let salt = 1; salt <= 40; salt += 1) {
      const corpus = randomCorpus(salt)
      const loss = weightOf(chooseCases(corpus)) / exactWeight(corpus) - 1
      expect(loss, `salt ${salt}`).toBeLessThanOrEqual(0.05)
      expect(loss, `salt ${salt}`).toBeGreaterThanOrEqual(0)
    }
  })
})

describe('a large corpus', () => {
  const corpus = randomCorpus(7, { cases: 400, features: 120 })
  const choice = chooseCases(corpus)
  const stays = choice.kept.map(({ candidate: one }) => one)

  test('covers all features without redundant cases, regardless of input order', () => {
    expect(featuresOf(stays)).toEqual(featuresOf(corpus))
    expect(choice.kept.filter(({ alone }) => alone.length === 0)).toEqual([])
    expect(kept(chooseCases(corpus.toReversed()))).toEqual(kept(choice))
  })

  test('beats a plain greedy choice, and stays stable when cases are added', () => {
    const { items, names } = indexCandidates(corpus)
    const greedy = completeCover(items, { items: [], counts: new Int32Array(names.length) })
    const greedyWeight = greedy?.items.reduce((sum, { candidate: one }) => sum + one.weight, 0)
    expect(weightOf(choice)).toBeLessThan(greedyWeight ?? 0)

    const remembered = corpus.map((one) => ({ ...one, wasKept: stays.includes(one) }))
    const more = randomCorpus(8, { cases: 50, features: 130 }).map((one) => ({
      ...one,
      name: `new-${one.name}`,
      age: 2,
    }))
    const after = new Set(kept(chooseCases([...remembered, ...more])))
    const lost = stays.filter(({ name }) => !after.has(name))
    // Only cases that the new ones made redundant were dropped.
    expect(lost.length).toBeLessThanOrEqual(after.size - (stays.length - lost.length))
    expect(kept(chooseCases(remembered))).toEqual(kept(choice))
  })
})

/** Generates cases with widely varying feature counts and weights. */
function randomCorpus(
  salt: number,
  size?: { readonly cases: number; readonly features: number },
): readonly Candidate[] {
  const dice = fixedDiceOf(salt)
  const featureCount = size?.features ?? 10 + dice.below(30)
  return Array.from({ length: size?.cases ?? 8 + dice.below(14) }, (_, at) => {
    const most = 1 + dice.below(2 + Math.floor(featureCount / 4))
    const features = new Set(Array.from({ length: most }, () => `f${dice.below(featureCount)}`))
    const weight = 4 + dice.below(30)
    return { ...candidate(`c${at}`, '', { weight }), features: [...features] }
  })
}

describe('with a limit', () => {
  const corpus = [
    candidate('common', 'ab', { ms: 10 }),
    candidate('half', 'a', { ms: 2 }),
    candidate('other half', 'b', { ms: 2 }),
    candidate('rare', 'xyz', { ms: 5 }),
  ]

  test('prefers common features to a larger number of rare ones, and lists what is lost', () => {
    const choice = chooseCases(corpus, { cases: 1 })
    expect(kept(choice)).toEqual(['common'])
    expect(choice.lost).toEqual([...'xyz'].map((feature) => ({ feature, cases: ['rare'] })))
  })

  test('fills a time limit with quick cases, or with one better case', () => {
    expect(kept(chooseCases(corpus, { ms: 9 }))).toEqual(['half', 'other half', 'rare'])
    const uneven = [candidate('quick', 'xy', { ms: 0 }), candidate('slow', 'abcde', { ms: 10 })]
    expect(kept(chooseCases(uneven, { ms: 10, cases: 1 }))).toEqual(['slow'])
  })

  test('changes nothing if all features fit', () => {
    expect(chooseCases(corpus, { cases: 3 })).toEqual(chooseCases(corpus))
  })

  test('keeps every pinned case, exceeds the limit only for them, and accounts for every feature', () =>
    fc.assert(
      fc.property(anyCorpus, fc.integer({ min: 1, max: 6 }), (all, cases) => {
        const choice = chooseCases(all, { cases })
        const pinned = all.filter(({ isPinned }) => isPinned).map(({ name }) => name)
        expect(kept(choice)).toEqual(expect.arrayContaining(pinned))
        expect(choice.kept.length).toBeLessThanOrEqual(Math.max(cases, pinned.length))
        expect(choice.isOverLimit).toBe(pinned.length > cases)
        const covered = new Set(choice.kept.flatMap((one) => one.candidate.features))
        const missing = new Set(
          all.flatMap(({ features }) => features).filter((one) => !covered.has(one)),
        )
        expect(new Set(choice.lost.map(({ feature }) => feature))).toEqual(missing)
      }),
    ))
})
