import type { Concurrent } from '../../core/history.js'
import type { CaseId, Plan } from '../../core/plan.js'
import { mismatchesIn } from '../../core/verdict.js'
import { moveFinalChecks } from '../../execute/both-sides/concurrent-evidence.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { computeWrapUpMs } from '../../execute/cluster/wrap-up.js'
import { buildFinding } from '../group/finding.js'
import { buildObserved } from '../group/unreduced.js'
import type { FoundMismatch } from '../key/culprit.js'
import { extractConcurrentExcerpt } from '../reduce/concurrent-excerpt.js'
import { listRounds, reduceSeries } from '../reduce/plans/fault-series.js'
import { buildMismatchSignature } from '../reduce/signature.js'
import { countRuns, mergeCounts, type ReproductionCounts } from './confirm.js'
import type { Investigation, InvestigationResult } from './investigation.js'
import { findDoubt, isConfirmed, judgeReruns, rerun, type Tally } from './reruns.js'

const NOT_REPEATED = 'no rerun finished'

interface ConcurrentRun {
  readonly concurrent: Concurrent
  readonly from: CaseId | undefined
  readonly sides: Sides
}

/**
 * Triages a mismatch that appears only with concurrent clients. The whole run is repeated to
 * confirm it. Only a series of faults is reduced, but an excerpt of the serial order shows what happened.
 */
export async function investigateConcurrentRun(
  found: FoundMismatch,
  run: ConcurrentRun,
  investigation: Investigation,
): Promise<InvestigationResult> {
  const { concurrent, sides, from } = run
  if (listRounds(concurrent.plan).length === 0) return confirmRun(found, run, investigation)
  const { nowMs, reduceBudgetMs, signal, oracles, settings } = investigation
  const deadlineMs = nowMs() + reduceBudgetMs
  const rounds = concurrent.clients
    .flat()
    .filter((one) => one.kind === 'note' && one.note.kind === 'round')
  let smallest = found
  const stillFails = async (candidate: Plan): Promise<boolean> => {
    if (nowMs() >= deadlineMs || signal.aborted || settings.isTimeUp?.()) return false
    const trial = await ignoreLossOrInterrupt(() => tryPlan(candidate, sides, oracles, settings))
    // A signature would not match, because it names the injected faults.
    const mismatch = trial?.verdicts
      .flatMap(({ oracle, verdict }) => (oracle === found.oracle ? mismatchesIn(verdict) : []))
      .find(
        ({ code, mismatch: kind }) =>
          code === found.mismatch.code && kind === found.mismatch.mismatch,
      )
    if (trial && mismatch) smallest = { ...found, trial, mismatch }
    return mismatch !== undefined
  }
  const { programs } = settings
  const plan = await reduceSeries(concurrent.plan, {
    roundsRun: rounds.length,
    programs,
    stillFails,
  })
  const reduced = { ...(smallest.trial.evidence.concurrent ?? concurrent), plan }
  // Each run takes minutes, so only a mismatch that may be a matter of timing gets more than one.
  const confirm = found.oracle.needsRepetition ? investigation.confirm : 1
  const result = await confirmRun(
    smallest,
    { ...run, concurrent: reduced },
    { ...investigation, confirm },
  )
  return result.kind === 'finding'
    ? { ...result, original: { header: { from }, plan: concurrent.plan } }
    : result
}

async function confirmRun(
  found: FoundMismatch,
  { concurrent, from, sides }: ConcurrentRun,
  investigation: Investigation,
): Promise<InvestigationResult> {
  const plan = appendOracleQuery(found, concurrent)
  const { oracle, mismatch } = found
  // A busy machine can cause a freeze, but no crash.
  const doubt = findDoubt(oracle, mismatch.code === 'outage-freeze')
  const reruns = await repeatConcurrentRun(plan, found, sides, investigation)
  const { failedControl } = reruns
  if (failedControl) return buildObserved(found, { sides, from, observed: failedControl })
  // The original run counts too, because no two runs are alike.
  const runs = { ...reruns, seen: reruns.seen + 1, of: reruns.of + 1 }
  if (doubt === 'timing' && !isConfirmed(doubt, reruns)) {
    const reason =
      runs.of === 1
        ? 'no time was left to repeat it; increase --duration'
        : `it reproduced in only ${runs.seen} of ${runs.of} runs`
    return { kind: 'doubtful', because: `${mismatch.summary}; ${reason}` }
  }
  const excerpt = extractConcurrentExcerpt(found, concurrent)
  if (runs.of === 1) return buildFinding(excerpt, { sides, from, plan, observed: NOT_REPEATED })
  const counted = isConfirmed(doubt, reruns) ? runs : reruns
  return buildFinding(excerpt, { sides, from, plan, runs: counted })
}

/**
 * Repeats a concurrent run. A run with injected faults takes half a minute, so after one reproduction
 * the remaining runs are limited to the reduction budget.
 */
async function repeatConcurrentRun(
  plan: Plan,
  found: FoundMismatch,
  sides: Sides,
  investigation: Investigation,
): Promise<ReproductionCounts> {
  const { signal, confirm, nowMs, reduceBudgetMs, settings } = investigation
  const signature = buildMismatchSignature(found, sides.profile)
  const deadlineMs = nowMs() + reduceBudgetMs
  const run = async (): Promise<ReproductionCounts | undefined> => {
    const startedMs = nowMs()
    const once = { ...investigation, times: 1 }
    const again = await ignoreLossOrInterrupt(() => countRuns(plan, signature, sides, once))
    // A series that the time limit has shortened says nothing against the finding.
    const isShortened =
      listRounds(plan).length > 0 && settings.isTimeUp?.(computeWrapUpMs(nowMs() - startedMs))
    return isShortened && again?.seen === 0 ? undefined : again
  }
  const isEnough = (now: Tally): boolean =>
    found.oracle.needsRepetition
      ? judgeReruns('timing', now, confirm) !== 'open'
      : now.seen > 0 && nowMs() > deadlineMs
  const isDecided = (done: readonly ReproductionCounts[]): boolean =>
    signal.aborted || isEnough(mergeCounts(...done))
  return mergeCounts(...(await rerun(run, { runsMax: confirm, isDecided })))
}

/**
 * Returns the run's plan. If a check query found the mismatch, the plan also sends that query after
 * its clients finish.
 */
function appendOracleQuery({ oracle, trial, mismatch }: FoundMismatch, { plan }: Concurrent): Plan {
  const { evidence } = trial
  const sent = evidence.subject.checks
  const checks = sent && moveFinalChecks(plan, evidence.plan, sent)
  const asRun = { ...evidence, plan, subject: { ...evidence.subject, checks } }
  // The candidate plans are not tried here, so use the last one, which has the most general query.
  return oracle.askInPlan?.(asRun, mismatch).at(-1) ?? plan
}
