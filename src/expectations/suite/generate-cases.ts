import { planOf } from '../../generate/sample.js'
import { caseSeed } from '../../generate/seed.js'
import { type Plan, statementsOf } from '../../model/plan.js'
import { shortHash } from '../../model/short-hash.js'
import type { Workload, WorkloadContext } from '../../model/workload.js'
import { SMOKE_CHECK_WORKLOAD } from '../../report/case-tables.js'
import { splitStatements } from '../../sql/split.js'
import type { SuiteCase } from './suite-folder.js'

export interface GenerationOptions {
  readonly seed: bigint
  readonly context: WorkloadContext
  /** The number of cases for each workload. Without it, each workload gets its default. */
  readonly count?: number
}

/** By default, a workload gets cases until they have this many statements in total. */
const STATEMENTS_PER_WORKLOAD = 300
const SEQUENTIAL_CASES_MAX = 16
/** Concurrent and large cases take seconds each. */
const EXPENSIVE_CASES = 1
const CANDIDATES_PER_CASE = 3

export function nameSmokeCases(plans: readonly Plan[], seed: bigint): SuiteCase[] {
  return plans.map((plan, index) => ({
    name: formatCaseName('smoke', index),
    id: { workload: SMOKE_CHECK_WORKLOAD, seed: seed.toString(), index },
    plan,
  }))
}

/** Generates a workload's cases for a new suite. */
export function generateCases(
  workload: Workload,
  { seed, context, count }: GenerationOptions,
): SuiteCase[] {
  const generate = (index: number): SuiteCase => ({
    name: formatCaseName(workload.name, index),
    id: { workload: workload.name, seed: seed.toString(), index },
    plan: planOf(workload, context, caseSeed(seed, workload.name, index)),
  })
  const first = generate(0)
  if (workload.isShownOnce) return [first]
  const wanted =
    count ?? (first.plan.clients || workload.isLarge ? EXPENSIVE_CASES : SEQUENTIAL_CASES_MAX)
  const length = wanted * CANDIDATES_PER_CASE
  return selectByFeatures(
    Array.from({ length }, (_, index) => generate(index)),
    wanted,
    count === undefined ? STATEMENTS_PER_WORKLOAD : Infinity,
  )
}

/** A fixed suite never draws again, so it takes the candidates that together cover the most features. */
function selectByFeatures(
  candidates: readonly SuiteCase[],
  count: number,
  statementsMax: number,
): SuiteCase[] {
  const covered = new Set<string>()
  const remaining = new Set(candidates)
  const countNew = ({ plan }: SuiteCase): number =>
    plan.features.filter((name) => !covered.has(name)).length
  let statements = 0
  for (let taken = 0; taken < count && statements < statementsMax; taken += 1) {
    const best = [...remaining].reduce((one, other) =>
      countNew(other) > countNew(one) ? other : one,
    )
    remaining.delete(best)
    statements += statementsOf(best.plan).flatMap(({ sql }) => splitStatements(sql)).length
    for (const name of best.plan.features) covered.add(name)
  }
  return candidates.filter((candidate) => !remaining.has(candidate))
}

function formatCaseName(group: string, index: number): string {
  return `${toFileName(group)}/${String(index).padStart(3, '0')}`
}

const FILE_NAME_LENGTH_MAX = 80

/** A portable file name. If the text has to change, a hash keeps different texts apart. */
export function toFileName(text: string): string {
  const name = text
    .toLowerCase()
    .replaceAll(/[^\w-]+/g, '-')
    .slice(-FILE_NAME_LENGTH_MAX)
  return name === text ? name : `${name}-${shortHash(text, 6)}`
}
