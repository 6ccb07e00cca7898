import * as fc from 'fast-check'
import { parseCase } from '../../src/cases/case-file.js'
import type { Workload } from '../../src/core/workload.js'

/** A workload that takes these case files in turn, whatever the seed. For commands, see test/e2e/fixed-workloads.ts. */
export function defineFixedWorkload(name: string, first: string, ...others: string[]): Workload {
  const plans = [first, ...others].map((text) => fc.constant(parseCase(text, name).plan))
  const planAt = (index: number) => plans[index % plans.length] as (typeof plans)[number]
  return {
    name,
    summary: '',
    requires: [],
    features: [],
    isVerbatim: true,
    plan: () => planAt(0),
    planAt: (_, { index }) => planAt(index),
  }
}
