import { findMismatchOwners } from '../../compare/combination-owners.js'
import type { Case } from '../../core/case.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import {
  computeRequiredAttempts,
  countRuns,
  FLAKY_RUNS,
  isOftenEnough,
  isRare,
  mergeCounts,
  type ReproductionCounts,
} from '../confirm/confirm.js'
import type { ConfirmedReduction, ShrinkOptions } from '../confirm/investigation.js'
import type { CandidateSettings } from './candidates.js'
import { createCandidateRunner } from './candidates.js'
import { buildOracleQueryFilter } from './embed-oracle-query.js'
import { createDialectFilter } from './plans/dialects.js'
import { type Reduction, reduceCase } from './plans/reduce.js'
import type { ReduceOptions } from './plans/search.js'

const REDUCE_EXECUTIONS_MAX = 2_000

export interface ShrinkTask extends Omit<CandidateSettings, 'attempts' | 'isKept'> {
  readonly runs: ReproductionCounts
  readonly grammar: Grammar | undefined
  readonly shouldStop: () => boolean
}

/**
 * Reduces a case and confirms the result. If the result does not reproduce every time, there are
 * two possible reasons. Concurrent candidates may have interfered, so the reduction is repeated
 * serially. Or the finding is flaky, so each candidate is run several times. Returns undefined if
 * the finding never reproduced.
 */
export async function reduceAndConfirmCase(
  task: ShrinkTask,
  sides: Sides,
  options: ShrinkOptions = {},
): Promise<ConfirmedReduction | undefined> {
  const isDeterministic = task.runs.seen === task.runs.of
  const alone = isDeterministic ? { ...options, lanes: undefined, journal: undefined } : options
  let small = isDeterministic ? await reduceDeterministic(task, sides, options) : undefined
  let { runs } = task
  if (!small) {
    const times = { ...task, times: FLAKY_RUNS }
    const more = await countRuns(task.original.plan, task.signature, sides, times)
    runs = isDeterministic ? more : mergeCounts(runs, more)
    if (runs.seen === 0) return undefined
    if (runs.seen === runs.of) small = await reduceDeterministic(task, sides, alone)
  }
  if (small && (small.runs.seen === small.runs.of || task.shouldStop())) return small
  const flaky = () => reduceFlaky({ ...task, runs }, sides, alone)
  if (!small) return flaky()
  const often = await ignoreLossOrInterrupt(flaky)
  // A small case that rarely reproduces is more useful than the original, which is reported as well.
  const isReduced = often?.reduction.minimal || often?.reduction.case !== task.original
  return often?.runs.seen && isReduced ? often : small
}

export function buildReduceOptions(
  { original, shouldStop, grammar, signature }: Omit<ShrinkTask, 'runs'>,
  { profile }: Sides,
  { lanes, maxExecutions = REDUCE_EXECUTIONS_MAX, journal, onProgress }: ShrinkOptions,
): ReduceOptions {
  const workers = lanes?.length ?? 1
  const filters = [buildOracleQueryFilter(original.plan), createDialectFilter(original, profile)]
  const mayFail = (plan: Case['plan']) => filters.every((accepts) => accepts?.(plan) !== false)
  const limits = { maxExecutions, shouldStop, mayFail, workers }
  return { ...limits, grammar, onProgress, ...journal?.(signature) }
}

/**
 * Reduces a finding that reproduces in every run, and confirms the result on the campaign's own
 * targets. The result may still be flaky: a large case can hit a flaky bug every time, and a small
 * candidate can hit it by chance.
 */
async function reduceDeterministic(
  task: ShrinkTask,
  sides: Sides,
  options: ShrinkOptions,
): Promise<ConfirmedReduction | undefined> {
  const runner = createRunner(task, sides, options)
  const { last } = task.runs
  const combination = last && findMismatchOwners(last.trial.evidence, last.mismatch)[0]?.number
  const how = { ...buildReduceOptions(task, sides, options), mismatch: last?.mismatch, combination }
  const reduction = await reduceCase(task.original, runner.stillFails, how)
  const count = (times: number) =>
    ignoreLossOrInterrupt(() =>
      countRuns(reduction.case.plan, task.signature, sides, { ...task, times }),
    )
  // Rerun a crash or hang only once, because each costs a restart or a timeout.
  const isOnce = isUnanswered(task.signature) || task.runs.of === 0
  const isUnreduced = reduction.case === task.original && !reduction.minimal && task.runs.last
  const again = isUnreduced ? task.runs : await count(isOnce ? 1 : task.runs.of)
  if (!again || again.seen === again.of) {
    const shown = again?.last ?? runner.shown(reduction.case) ?? task.runs.last
    return shown && { reduction, tiers: runner.tiers, runs: task.runs, shown }
  }
  const more = isUnanswered(task.signature) ? undefined : await count(FLAKY_RUNS - again.of)
  const runs = more ? mergeCounts(again, more) : again
  // Each candidate of this flaky finding ran only once, so the result may not be minimal.
  return (
    runs.last && {
      reduction: markNotMinimal(reduction),
      tiers: runner.tiers,
      runs,
      shown: runs.last,
    }
  )
}

/** Reduces a flaky finding. Each candidate is retried often enough that few reproducing ones are missed. */
async function reduceFlaky(
  task: ShrinkTask,
  sides: Sides,
  options: ShrinkOptions,
): Promise<ConfirmedReduction | undefined> {
  let current = task.runs
  const runner = createRunner(task, sides, options, () => computeRequiredAttempts(current))
  const count = (candidate: Case) =>
    countRuns(candidate.plan, task.signature, sides, { ...task, times: FLAKY_RUNS })
  const reduction = await reduceCase(task.original, runner.stillFails, {
    ...buildReduceOptions(task, sides, options),
    isFlaky: true,
    onlySteps: isRare(task.runs),
    isSound: async (smaller) => {
      const now = await count(smaller)
      const isSound = isOftenEnough(now, task.runs)
      if (isSound && now.seen > 0) current = now
      return isSound
    },
  })
  const final = await count(reduction.case)
  const shown = final.last ?? runner.shown(reduction.case) ?? task.runs.last
  // If the result no longer reproduces, smaller candidates may also have missed the bug by chance.
  const proven = final.seen > 0 ? reduction : markNotMinimal(reduction)
  return shown && { reduction: proven, tiers: runner.tiers, runs: final, shown }
}

function markNotMinimal(reduction: Reduction): Reduction {
  return { ...reduction, minimal: false, mattered: [] }
}

function createRunner(task: ShrinkTask, sides: Sides, options: ShrinkOptions, attempts = () => 1) {
  const isKept = options.journal !== undefined
  return createCandidateRunner(options.lanes ?? [sides], { ...task, attempts, isKept })
}
