import { afterAll, beforeAll, expect, test } from 'vitest'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import { parseUrlMutants } from '../../src/config/mutant.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import { onPostgres, type Server, subjectByUrl } from './server-by-url.js'

const SEED = 2n
/** Most cases enable only a few kinds of statement. */
const CASES = 40

const SHOWN = [
  'insert-loses-last-row',
  'update-applied-twice',
  'delete-using-ignores-condition',
  'merge-condition-ignored',
  'conflict-condition-ignored',
  'default-drawn-twice',
  'foreign-key-not-held',
]

onPostgres('typed-mutations on PostgreSQL finds', (start) => {
  let server: Server
  let healthy: OpenedSides
  const subjectWith = (mutant: string | undefined) =>
    subjectByUrl(server, { profile: 'postgres', mutant })
  beforeAll(async () => {
    server = await start()
    healthy = await openBoth(subjectWith(undefined))
  })
  afterAll(async () => {
    await healthy.close()
    await server.stop()
  })

  test.each(SHOWN)('%s', async (mutant) => {
    const opened = await openBoth(subjectWith(parseUrlMutants(mutant)), { reference: 'none' })
    try {
      const sides = { ...healthy.sides, subject: opened.sides.subject }
      expect(await firstMismatch(sides)).toMatchObject({ kind: 'mismatch' })
    } finally {
      await opened.close()
    }
  })

  test('nothing without a mutant', async () => {
    expect(await firstMismatch(healthy.sides)).toBeUndefined()
  })
})

async function firstMismatch(sides: Sides) {
  const { oracles, settings } = INVESTIGATION
  for (let index = 0; index < CASES; index += 1) {
    const plan = planOf(
      typedMutations,
      contextOf(sides),
      caseSeed(SEED, typedMutations.name, index),
    )
    const found = findFirstMismatch(await tryPlan(plan, sides, oracles, settings))
    if (found) return found.mismatch
  }
  return undefined
}
