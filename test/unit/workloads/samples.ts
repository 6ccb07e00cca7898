import { type Plan, statementsOf } from '../../../src/core/plan.js'
import type { Workload, WorkloadContext } from '../../../src/core/workload.js'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import { postgres } from '../../../src/targets/profile/postgres.js'

export const EVERYTHING: WorkloadContext = { supports: () => true, maxSteps: 80 }
export const POSTGRES: WorkloadContext = {
  supports: (capability) => postgres.capabilities.has(capability),
  maxSteps: 80,
}

/** A search misses something that one plan in 700 has with a probability below one in a million. */
const SEARCHED_MAX = 10_000

/** An endless series of plans. Each is generated once, when a test first needs it. */
export class Sample {
  private readonly plans: Plan[] = []

  constructor(private readonly generate: (index: number) => Plan) {}

  at(index: number): Plan {
    const plan = this.plans[index] ?? this.generate(index)
    this.plans[index] = plan
    return plan
  }

  take(count: number): readonly Plan[] {
    return Array.from({ length: count }, (_, index) => this.at(index))
  }

  /** The matching plans. Throws if the search for the next one is in vain. */
  filter(matches: (plan: Plan) => boolean): Sample {
    let next = 0
    const found: Plan[] = []
    return new Sample((index) => {
      for (let misses = 0; found.length <= index; next += 1) {
        const plan = this.at(next)
        misses = matches(plan) ? 0 : misses + 1
        if (misses === 0) found.push(plan)
        if (misses > SEARCHED_MAX) throw new Error(`no plan satisfies ${matches}`)
      }
      return found[index] as Plan
    })
  }

  withFeatures(...names: readonly string[]): Sample {
    return this.filter(({ features }) => names.every((name) => features.includes(name)))
  }

  /** Searches until `list` has returned every wanted item for some plan. Returns those that it never did. */
  findMissing<T>(wanted: readonly T[], list: (plan: Plan) => readonly T[]): readonly T[] {
    const missing = new Set(wanted)
    for (let index = 0; index < SEARCHED_MAX && missing.size > 0; index += 1)
      for (const one of list(this.at(index))) missing.delete(one)
    return [...missing]
  }

  findMissingFeatures(names: readonly string[]): readonly string[] {
    return this.findMissing(names, ({ features }) => features)
  }

  /** Returns the patterns that match the SQL of no plan. */
  findMissingForms(forms: readonly RegExp[]): readonly RegExp[] {
    const missing = new Set(forms)
    return this.findMissing(forms, (plan) => {
      const text = printSql(plan)
      return [...missing].filter((form) => form.test(text) && missing.delete(form))
    })
  }
}

const samples = new WeakMap<WorkloadContext, Map<Workload, Sample>>()

/** The plans of a workload. Tests that pass the same context object share them. */
export function sampleOf(workload: Workload, context = EVERYTHING): Sample {
  const known = samples.get(context) ?? new Map<Workload, Sample>()
  const sample =
    known.get(workload) ??
    new Sample((index) => planOf(workload, context, caseSeed(7n, workload.name, index)))
  samples.set(context, known.set(workload, sample))
  return sample
}

export function listSql(plan: Plan): readonly string[] {
  return statementsOf(plan).map(({ sql }) => sql)
}

/** One statement per line. */
export function printSql(plan: Plan): string {
  return listSql(plan).join('\n')
}

/**
 * Checks a share or a count on a sample of `count` items. A small sample can miss a threshold by chance,
 * so a failure is final only if samples of 4 and 16 times the size fail too. Each sample must start
 * with the items of the smaller one, so that a single wrong item fails them all.
 */
export async function checkOnGrowingSample(
  count: number,
  check: (count: number) => void | Promise<void>,
): Promise<void> {
  for (const size of [count, 4 * count]) {
    try {
      return await check(size)
    } catch (error) {
      if (!(error instanceof Error) || error.name !== 'AssertionError') throw error
    }
  }
  await check(16 * count)
}
