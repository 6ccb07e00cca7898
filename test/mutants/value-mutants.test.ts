import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { clock, nextScope } from '../../src/config/surroundings.js'
import { parseTargetSpec, type TargetSpec } from '../../src/config/target-spec.js'
import type { History } from '../../src/core/history.js'
import type { Plan, Step } from '../../src/core/plan.js'
import type { Verdict } from '../../src/core/verdict.js'
import { executeOnTarget } from '../../src/execute/both-sides/one-side.js'
import type { TrialSettings } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import { MUTANTS, type MutantName, NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { type OpenedSides, openSides } from '../../src/runner/open-targets/sides.js'
import { types } from '../../workloads/types/types.js'

const VALUE_MUTANTS = MUTANTS.filter(({ area }) => area === 'values')

/** The first case of a campaign with seed 1, which belongs to the `types` workload. */
const PLAN = planOf(types, { supports: () => true, maxSteps: 80 }, caseSeed(1n, types.name, 0))

const PART_STEPS = 5

/**
 * The case's independent queries, split into small plans so that a test can stop at the first
 * mismatch. Queries over all types detect the most mutants, so they come first: in text format,
 * then in binary.
 */
const PARTS = partsOf(PLAN)

function partsOf(plan: Plan): readonly Plan[] {
  const steps = plan.steps.toSorted((one, other) => rankOf(one) - rankOf(other))
  return Array.from({ length: Math.ceil(steps.length / PART_STEPS) }, (_, at) => ({
    ...plan,
    steps: steps.slice(at * PART_STEPS, (at + 1) * PART_STEPS),
  }))
}

function rankOf(step: Step): number {
  if (step.kind !== 'statement') return 0
  const { delivery, params, wire } = step.statement
  if (delivery === 'simple') return 0
  return wire?.results === 'binary' && params.length === 0 ? 1 : 2
}

let lab: Lab
let opened: OpenedSides
const references = new Map<Plan, Promise<History>>()
const settings: TrialSettings = {
  timeoutMs: 30_000,
  nowNs: clock.nowNs,
  nextScope,
}

beforeAll(async () => {
  lab = await startLab({ nodes: 1 })
  const [node] = lab.endpoints
  const url = `postgres://goldeneye@${node?.host}:${node?.port}/lab?sslmode=disable`
  const subject = { ...parseTargetSpec(url, '--subject'), profile: 'lab' } as TargetSpec
  const specs = { reference: parseTargetSpec('duckdb', '--reference'), subject }
  opened = await openSides({ ...specs, passwords: new Map() }, () => {})
})
afterAll(async () => {
  await opened.close()
  await lab.close()
})

function run(target: OpenedSides['sides']['subject'], plan: Plan): Promise<History> {
  const { profile } = opened.sides
  return executeOnTarget(plan, target, {
    scope: settings.nextScope(),
    settings,
    oracles: [],
    profile,
  })
}

async function verdictOf(plan: Plan): Promise<Verdict> {
  const asked = references.get(plan) ?? run(opened.sides.reference, plan)
  references.set(plan, asked)
  const subject = await run(opened.sides.subject, plan)
  return differential.judge({ plan, reference: await asked, subject }, opened.sides.profile)
}

async function isShown(mutant: MutantName): Promise<boolean> {
  await lab.mutate(new Set([mutant]))
  for (const plan of PARTS) if ((await verdictOf(plan)).kind === 'mismatch') return true
  return false
}

describe('the first case of a campaign detects every value mutant', () => {
  test.each(VALUE_MUTANTS)('$name: $summary', async ({ name }) => {
    expect(await isShown(name)).toBe(true)
  })

  test('finds nothing without a mutant', async () => {
    await lab.mutate(NO_MUTATIONS)
    for (const plan of PARTS) expect(await verdictOf(plan)).toMatchObject({ kind: 'agree' })
  })
})
