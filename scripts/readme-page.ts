import { readFileSync } from 'node:fs'
import { assert } from '../src/core/errors.js'
import { listCombinations, type Plan } from '../src/core/plan.js'
import type { WorkloadContext } from '../src/core/workload.js'
import { getCaseList } from '../src/generate/combinations/sequence.js'
import { selectWorkloads } from '../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../src/runner/tracks.js'

export const README_PATH = 'README.md'

const FIGURE = /[\d,]+(?= basic combinations)/

/** A subject with every capability, and the syntax of the bundled DuckDB. */
const CONTEXT: WorkloadContext = { supports: () => true, maxSteps: 80 }

/** Returns the README with the current number of basic combinations. The rest is written by hand. */
export function renderReadme(): string {
  const text = readFileSync(new URL(`../${README_PATH}`, import.meta.url), 'utf8')
  assert(FIGURE.test(text), `${README_PATH} must give the number of basic combinations`)
  const basics = selectWorkloads(MAIN_WORKLOADS).flatMap((one) => getCaseList(one, CONTEXT).basics)
  return text.replace(FIGURE, countCombinations(basics).toLocaleString('en-US'))
}

function countCombinations(plans: readonly Plan[]): number {
  return plans.reduce((count, plan) => count + listCombinations(plan).size, 0)
}
