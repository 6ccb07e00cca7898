import { listCombinations, type Plan, statementsOf } from '../../../../core/plan.js'
import { shortHash } from '../../../../core/short-hash.js'
import type { Workload, WorkloadContext } from '../../../../core/workload.js'
import { getCaseList, isWalkTurn } from '../../../../generate/combinations/sequence.js'
import { planOfCase } from '../../../../generate/sample.js'
import { SMOKE_CHECK_WORKLOAD } from '../../../../report/case-tables.js'
import { CLUSTER_WORKLOADS, MAIN_WORKLOADS } from '../../../../runner/tracks.js'
import { splitStatements } from '../../../../sql/split.js'
import type { SuiteCase } from './suite-folder.js'

export interface GenerationOptions {
  readonly seed: bigint
  readonly context: WorkloadContext
  /** The number of cases for each workload. Without it, each workload gets its default. */
  readonly count?: number
}

/** A workload gets cases until they have `min` statements, and then until `max` as long as they add features. */
interface StatementBudget {
  readonly min: number
  readonly max: number
}

/** The main workloads get this many statements of random cases, besides their listed ones. */
const MAIN_BUDGET: StatementBudget = { min: 225, max: 275 }
const CLUSTER_BUDGET: StatementBudget = { min: 300, max: 300 }
const OTHER_BUDGET: StatementBudget = { min: 150, max: 300 }
const NO_BUDGET: StatementBudget = { min: Infinity, max: Infinity }
const SEQUENTIAL_CASES_MAX = 16
/** Concurrent and large cases take seconds each. */
const EXPENSIVE_CASES = 1
const CANDIDATES_PER_CASE = 3
/** How many cases with other combinations a suite gets for each case of basics. A list without basics gets one. */
const REST_PER_BASIC_CASE = 0.08

export function nameSmokeCases(plans: readonly Plan[], seed: bigint): SuiteCase[] {
  return plans.map((plan, index) => ({
    name: formatCaseName('smoke', index),
    id: { workload: SMOKE_CHECK_WORKLOAD, seed: seed.toString(), index },
    plan,
  }))
}

/** Takes a workload's cases for a new suite from the sequence that a run follows: all basics, and some of the later ones. */
export function generateCases(
  workload: Workload,
  { seed, context, count }: GenerationOptions,
): SuiteCase[] {
  const generate = (from: number, length: number): SuiteCase[] =>
    Array.from({ length }, (_, at) => from + at)
      // Without a count, the suite's walks are among its fixed cases.
      .filter((index) => count !== undefined || !isWalkTurn(workload, context, index))
      .map((index) => {
        const id = { workload: workload.name, seed: seed.toString(), index }
        return nameCase(planOfCase(workload, context, { seed, index }), id)
      })
  const basics = generate(
    0,
    Math.min(getCaseList(workload, context).basics.length, count ?? Infinity),
  )
  const isConcurrent = generate(basics.length, 1)[0]?.plan.clients !== undefined
  // A suite has only one case with concurrent clients, so it skips the small ones.
  const from = Math.max(basics.length, workload.smallCaseCount ?? 0)
  if (workload.isShownOnce) return generate(from, 1)
  const usual = isConcurrent || workload.isLarge ? EXPENSIVE_CASES : SEQUENTIAL_CASES_MAX
  const wanted = count === undefined ? usual : count - basics.length
  const candidates = generate(from, wanted * CANDIDATES_PER_CASE)
  if (count !== undefined) return [...basics, ...selectByFeatures(candidates, wanted, NO_BUDGET)]
  const listed = candidates.filter(({ plan }) => listCombinations(plan).size > 0)
  const random = candidates.filter((one) => !listed.includes(one))
  const budget = getBudget(workload)
  const fitting = random.filter((one) => countStatements(one) <= budget.max)
  return [
    ...basics,
    ...listed.slice(0, Math.max(1, Math.ceil(basics.length * REST_PER_BASIC_CASE))),
    ...selectByFeatures(fitting.length > 0 ? fitting : random, wanted, budget),
    ...listFixedCases(workload, { seed, context }),
  ]
}

/** The cases that every suite has, unless it is recorded with a number of cases. Their indexes follow those of the candidates. */
export function listFixedCases(
  workload: Workload,
  { seed, context, count }: GenerationOptions,
): SuiteCase[] {
  if (count !== undefined) return []
  const { name, suitePlans, requires } = workload
  const list = requires.every(context.supports) ? getCaseList(workload, context) : undefined
  const first = (list?.basics.length ?? 0) + SEQUENTIAL_CASES_MAX * CANDIDATES_PER_CASE
  const plans = [...(suitePlans?.(context) ?? []), ...(list?.listInventory?.() ?? [])]
  return plans.map((plan, at) =>
    nameCase(plan, { workload: name, seed: seed.toString(), index: first + at }),
  )
}

function nameCase(plan: Plan, id: SuiteCase['id']): SuiteCase {
  return { name: formatCaseName(id.workload, id.index), id, plan }
}

function getBudget({ name }: Workload): StatementBudget {
  if (MAIN_WORKLOADS.includes(name)) return MAIN_BUDGET
  return CLUSTER_WORKLOADS.includes(name) ? CLUSTER_BUDGET : OTHER_BUDGET
}

export function countStatements({ plan }: SuiteCase): number {
  return statementsOf(plan).flatMap(({ sql }) => splitStatements(sql)).length
}

/**
 * A recorded suite is never regenerated by a check, so pick the candidates that together cover the
 * most features.
 */
function selectByFeatures(
  candidates: readonly SuiteCase[],
  count: number,
  { min, max }: StatementBudget,
): SuiteCase[] {
  const covered = new Set<string>()
  const remaining = new Set(candidates)
  const countNew = ({ plan }: SuiteCase): number =>
    plan.features.filter((name) => !covered.has(name)).length
  let statements = 0
  for (let taken = 0; taken < count; taken += 1) {
    // Every workload gets one case, however long it is.
    const fitting = [...remaining].filter(
      (one) => taken === 0 || statements + countStatements(one) <= max,
    )
    if (fitting.length === 0) break
    const best = fitting.reduce((one, other) => (countNew(other) > countNew(one) ? other : one))
    if (statements >= min && countNew(best) === 0) break
    remaining.delete(best)
    statements += countStatements(best)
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
