import { expect } from 'vitest'
import type { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import type { KnownCases } from './known-cases.js'
import { PLACES } from './places.js'

const SEED = 1n

/**
 * Asserts that a built-in workload detects the mutant. Tries the known case first, which is fast,
 * and falls back to a campaign.
 */
export async function expectDetected(
  name: MutantName,
  { cases, sides }: { readonly cases: KnownCases; readonly sides: MutantSides },
): Promise<void> {
  const place = PLACES.get(name)
  if (place && (await cases.mismatchIn(place, name))) return
  console.log(`${name}: no known case shows it, which takes long; a new one goes into places.ts`)
  await expectFound(sides, name)
}

/**
 * Asserts that a default campaign finds the mutant, with a single confirmation run to save time.
 * Speed depends on machine load, so `npm run bench:mutants` measures it instead of this test.
 */
async function expectFound(sides: MutantSides, name: MutantName): Promise<void> {
  const { events, statements, cases, elapsedMs } = await runBenchCampaign(
    await sides.opened(name),
    {
      seed: SEED,
      durationMs: 180_000,
      maxFindings: 1,
      reduceBudgetMs: 0,
      confirm: 1,
      perturbs: false,
    },
  )
  const findings = events.filter((event) => event.type === 'finding-closed')
  const found = findings.find(({ status }) => status !== 'unconfirmed')
  expect(found, `seed ${SEED}: nothing in ${cases} cases`).toBeDefined()
  const last = events.findLast((event) => event.type === 'case-finished')
  console.log(
    `${name}: ${found?.mismatch.mismatch}, ${elapsedMs} ms, ${statements} statements, ${last?.workload} #${last?.index}`,
  )
}
