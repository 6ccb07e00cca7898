import type { Case } from '../../../core/case.js'
import { type Plan, statementAt } from '../../../core/plan.js'
import { usesSecondLogin } from '../../../core/tenants.js'
import { splitTexts } from '../../../sql/split.js'
import { simplifyBetween, simplifyDelivery } from './delivery.js'
import { INSIDE_PHASES } from './inside/inside.js'
import { shortenRepeats } from './inside/repeats.js'
import { listFinalCandidates } from './removals.js'
import { type ReduceOptions, Search, type StillFails } from './search.js'
import { reduceSpelling } from './spelling.js'
import {
  cutToMismatch,
  reduceActions,
  reduceEnds,
  reduceFaults,
  reduceSessions,
  removeUnneededSteps,
  simplifySchedule,
} from './steps.js'
import { minimizeByChunks } from './sweep.js'
import { replaceStepSql } from './with-text.js'

export interface Reduction {
  readonly case: Case
  /** The number of candidates that were executed and whose result was needed. */
  readonly executions: number
  /** The number of candidates whose result came from an earlier, interrupted reduction. */
  readonly recalled: number
  /** The number of executed candidates, including speculative ones whose result was not needed. */
  readonly runs: number
  /**
   * Whether no single step, row, item or clause can be removed. False if the budget ran out before
   * that was proven.
   */
  readonly minimal: boolean
  /**
   * Each removal tried in the last round, and what happened without that part. Empty if the case is
   * not minimal.
   */
  readonly mattered: readonly FailedRemoval[]
}

interface FailedRemoval {
  /** Example: `without DELETE FROM t0`. */
  readonly what: string
  /** Example: `this mismatch does not occur`. */
  readonly instead: string
}

interface PhaseOptions extends ReduceOptions {
  readonly isCut: boolean
}

interface Phase {
  readonly run: (search: Search, options: PhaseOptions) => Promise<void>
  /** The phase changes statements, not just the list of steps. */
  readonly isInside?: true
}

/** The phases in order. They repeat until none of them makes the case smaller. */
const PHASES: readonly Phase[] = [
  { run: reduceFaults },
  { run: (search, { isCut }) => reduceEnds(search, isCut) },
  { run: shortenRepeats, isInside: true },
  { run: reduceSessions },
  { run: reduceActions },
  { run: removeUnneededSteps },
  { run: reduceSpelling, isInside: true },
  { run: reduceMultiStatements, isInside: true },
  { run: simplifySchedule },
  { run: simplifyDelivery, isInside: true },
  { run: simplifyBetween, isInside: true },
  ...INSIDE_PHASES.map(
    (inside): Phase => ({ run: (search, { grammar }) => inside(search, grammar), isInside: true }),
  ),
]

/**
 * Reduces a case. `stillFails` says whether a candidate reproduces the same finding. The result
 * depends only on the case.
 */
export async function reduceCase(
  original: Case,
  stillFails: StillFails,
  asked: ReduceOptions,
): Promise<Reduction> {
  // Without its WHERE clause, a tenant's catalog query would list the user's own objects.
  const given = usesSecondLogin(original.plan) ? { ...asked, onlySteps: true } : asked
  const resumed = await recallSmallestCase(original, given)
  // The mismatch names a step of the original case.
  const options = resumed ? { ...given, mismatch: undefined } : given
  const search = new Search(resumed?.case ?? original, stillFails, options)
  search.recalled = resumed?.recalled ?? 0
  await reduceAll(search, options)
  const { executions, recalled, runs, isStopped } = search
  const mattered = isStopped ? [] : listFailedRemovals(search, options)
  return { case: search.case, executions, recalled, runs, minimal: !isStopped, mattered }
}

/** Limits the search for the smallest case of a journal, which stores only hashes. */
const UNKNOWN_CANDIDATES_MAX = 200

/**
 * Finds the smallest case of a journal that skips some of the candidates, without executing any. Returns
 * undefined for a journal that skips none, because the search then retraces it.
 */
async function recallSmallestCase(
  original: Case,
  { known, isSound, ...options }: ReduceOptions,
): Promise<Pick<Reduction, 'case' | 'recalled'> | undefined> {
  if (!known?.values().some(({ fails }) => fails)) return undefined
  let [smallest, hasSkipped] = [original, false]
  const dry: ReduceOptions = {
    ...options,
    known,
    workers: 1,
    remember: undefined,
    maxExecutions: UNKNOWN_CANDIDATES_MAX,
    shouldStop: () => search.recalled >= known.size || options.shouldStop(),
    onProgress: () => {
      hasSkipped ||= search.case !== smallest && search.executions > 0
      smallest = search.case
    },
  }
  const search: Search = new Search(original, async () => ({ fails: false }), dry)
  await reduceAll(search, dry)
  if (!hasSkipped || (isSound && !(await isSound(smallest)))) return undefined
  return { case: smallest, recalled: search.recalled }
}

async function reduceAll(search: Search, options: ReduceOptions): Promise<void> {
  const phases = PHASES.filter(({ isInside }) => !(isInside && options.onlySteps))
  let before: Plan | undefined
  for (let round = 1; before !== search.plan && !search.isStopped; round += 1) {
    if (options.isFlaky) search.beginRound(`round ${round}`)
    const isCut = round === 1 && (await cutToMismatch(search, options))
    before = search.plan
    const ofRound = { ...options, isCut }
    for (const phase of phases) await runPhase(phase, search, ofRound)
    if (before === search.plan) await removeOne(search, options)
  }
}

/**
 * Tries every single removal, including those that no phase tried. If none still fails often
 * enough, the case is minimal.
 */
async function removeOne(search: Search, options: ReduceOptions): Promise<void> {
  const { case: before } = search
  const listPlans = () => listFinalCandidates(before.plan, options).map(({ plan }) => plan)
  while ((await search.first(listPlans())) !== undefined) {
    if (!options.isSound || (await options.isSound(search.case))) return
    search.returnTo(before)
  }
}

async function runPhase({ run }: Phase, search: Search, options: PhaseOptions): Promise<void> {
  const { case: before, isStopped } = search
  if (isStopped) return
  await run(search, options)
  if (search.case === before || !options.isSound) return
  if (!(await options.isSound(search.case))) search.returnTo(before)
}

function listFailedRemovals(search: Search, options: ReduceOptions): readonly FailedRemoval[] {
  const failed = new Map<string, FailedRemoval>()
  for (const { what, plan } of listFinalCandidates(search.plan, options)) {
    const answer = search.answerTo(plan)
    if (!answer || answer.fails) continue
    const instead = answer.instead ?? 'it does not reproduce'
    failed.set(`${what}: ${instead}`, { what, instead })
  }
  return [...failed.values()]
}

/**
 * Removes statements from multi-statement queries. A query that creates thirty tables rarely needs
 * them all.
 */
async function reduceMultiStatements(search: Search): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    const { plan } = search
    const all = splitTexts(statementAt(plan, index)?.sql ?? '')
    if (all.length < 2) continue
    await minimizeByChunks(search, all, (kept) => replaceStepSql(plan, index, kept.join('; ')))
  }
}
