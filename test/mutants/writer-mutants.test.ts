import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { commitOrder } from '../../oracles/commit-order/commit-order.js'
import { commitProtocol } from '../../oracles/commit-protocol/commit-protocol.js'
import { differential } from '../../oracles/differential/differential.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { foundByWriters, runWriters, type WritersRun } from './writers-run.js'

/** Total commits: two for each writer, or three if the mutant loses a session's third commit. */
const [FEW, MORE] = [6, 9]
const REQUEST = { seed: 1n, writers: 3, oracles: [commitOrder, commitProtocol] }
const TIMEOUT_MS = 600_000

let sides: MutantSides
beforeAll(async () => {
  sides = await MutantSides.open({ nodes: 1 })
})
afterAll(() => sides.close())

async function run(mutant: MutantName | undefined): Promise<WritersRun> {
  return runWriters(await sides.with(mutant), { ...REQUEST, commits: FEW })
}

function acknowledged({ counts }: WritersRun): number {
  return counts.get('commits acknowledged') ?? 0
}

test(
  'writers race on a healthy lab without a finding',
  async () => {
    const ran = await run(undefined)
    expect([ran.found, ran.inconclusive, acknowledged(ran)]).toEqual([[], [], FEW])
    expect([...ran.counts.keys()].some((what) => what.startsWith('lost-race'))).toBe(true)
  },
  TIMEOUT_MS,
)

test('writers end their transactions on a server that always reports the idle status', {
  timeout: TIMEOUT_MS,
}, async () => {
  const idle = await sides.with('status-always-idle')
  const untold = { ...idle, profile: { ...idle.profile, status: 'untold' } } as const
  const ran = await runWriters(untold, {
    ...REQUEST,
    commits: FEW,
    oracles: [differential, commitOrder],
  })
  expect([ran.found, ran.inconclusive, acknowledged(ran)]).toEqual([[], [], FEW])
  expect([...ran.counts.keys()].some((what) => what.startsWith('lost-race'))).toBe(true)
})

describe('the oracle and mismatch kind for each mutant', () => {
  test.each([
    ['commit-lost', 'commit-order: lost-commit', MORE],
    ['snapshot-key-not-held', 'commit-order: double-commit', FEW],
    ['race-error-without-words', 'commit-protocol: error-class', FEW],
  ] as const)('%s: %s', { timeout: TIMEOUT_MS }, async (mutant, told, commits) => {
    expect(await foundByWriters(await sides.with(mutant), { ...REQUEST, commits })).toContain(told)
  })

  // A single node has no follower that could be behind.
  test('older-snapshot-served: commit-order: stale-read', { timeout: TIMEOUT_MS }, async () => {
    const nodes = await MutantSides.open()
    onTestFinished(() => nodes.close())
    const stale = await nodes.with('older-snapshot-served')
    const found = await foundByWriters(stale, { ...REQUEST, commits: MORE })
    expect(found).toContain('commit-order: stale-read')
  })
})

test(
  'closes-at-commit: reports no finding, and resolves the unknown commits',
  async () => {
    const ran = await run('closes-at-commit')
    expect(ran.found).toEqual([])
    expect(acknowledged(ran)).toBeGreaterThanOrEqual(FEW)
    const unknown = [...ran.counts].filter(([what]) =>
      what.startsWith('commits with unknown outcome'),
    )
    expect(unknown.map(([what]) => what).filter((what) => what.includes('nowhere'))).toEqual([])
    expect(unknown.length).toBeGreaterThan(0)
  },
  TIMEOUT_MS,
)
