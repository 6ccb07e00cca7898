import { listUncovered } from '../../compare/required/uncovered.js'
import { findNondeterministicResults, mergeNondeterministic } from '../../compare/unrepeated.js'
import { findFaultClient, hasFaultSteps } from '../../core/fault-step.js'
import { buildGap } from '../../core/gap.js'
import type { Evidence, History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import { needsBarrier } from '../../core/topology.js'
import {
  buildInconclusive,
  type Mismatch,
  mismatchesIn,
  type Oracle,
  type Verdict,
} from '../../core/verdict.js'
import { isAbsent } from '../../targets/absent.js'
import { pinToNode } from '../turn.js'
import { buildConcurrentEvidence } from './concurrent-evidence.js'
import { findDisruption, maskAfterDisruption } from './disruptions.js'
import { followAnswers } from './follow-answers.js'
import { followChoices } from './follow-choices.js'
import { followFaults } from './follow-faults.js'
import { type ResolvedEvidence, resolveLostCommits } from './indeterminate-commits.js'
import { listPlacedMismatches } from './ledger.js'
import { observeExecutions } from './observe.js'
import type { OneSide } from './one-side.js'
import {
  type BothSides,
  collectOracleChecks,
  describeBothSides,
  executeOnTarget,
  keepExecutedSteps,
  repeatAsReference,
  runOnCrashScreen,
  selectOraclesForPlan,
} from './one-side.js'
import { executeWithRejections, listPermittedRejections } from './permitted-rejections.js'
import { hasCrashed, REFERENCE_CRASHED } from './reference-crash.js'
import { findWorstRun } from './retried-runs.js'
import { judgeSubject, markUpstreamBug } from './shared-mismatches.js'
import { executeWatched } from './stopped-nodes.js'
import type { Sides, Trial, TrialSettings } from './trial-settings.js'

export type { Trial }

/**
 * Runs one plan on both sides, in a new scope, and judges it. A plan with clients runs on the subject
 * first, and then on the reference in the serial order of that run.
 */
export async function tryPlan(
  given: Plan,
  sides: Sides,
  oracles: readonly Oracle[],
  settings: TrialSettings,
): Promise<Trial> {
  const plan = pinToNode(given, sides.subject)
  const { outlastTimeLimit, ...inner } = settings
  // Without the reference's rerun, the faults of a long case would have been in vain.
  const trials = await (outlastTimeLimit && hasFaultSteps(plan)
    ? outlastTimeLimit(() => executeAndObserve(plan, sides, oracles, inner))
    : executeAndObserve(plan, sides, oracles, settings))
  for (const trial of trials) settings.onTrial?.(trial)
  return findWorstRun(trials)
}

function executeAndObserve(
  plan: Plan,
  sides: Sides,
  oracles: readonly Oracle[],
  settings: TrialSettings,
): Promise<readonly Trial[]> {
  const { observer } = settings
  const both = describeBothSides(sides, oracles, settings)
  const judge = (evidence: Evidence, some = oracles) => judgeWithOracles(evidence, sides, some)
  const execute = (given: BothSides) =>
    executeWatched({ plan, sides, oracles, settings, judge }, (onStep) =>
      executeAndJudge(plan, sides, onStep ? addStepListener(given, onStep) : given),
    )
  return observer
    ? observeExecutions({ observer, plan, sides, both, judge }, execute)
    : execute(both)
}

function addStepListener(both: BothSides, added: NonNullable<TrialSettings['onStep']>): BothSides {
  const { settings } = both.asSubject
  const onStep: typeof added = (step) => {
    added(step)
    settings.onStep?.(step)
  }
  return { ...both, asSubject: { ...both.asSubject, settings: { ...settings, onStep } } }
}

async function executeAndJudge(
  plan: Plan,
  sides: Sides,
  { asReference, asSubject }: BothSides,
): Promise<readonly Trial[]> {
  const { oracles, settings } = asReference
  if (plan.clients) {
    const run = () => tryClients(plan, sides, { asReference, asSubject })
    // A case that is cut short could not report a node that stays down.
    const outlast = findFaultClient(plan) && sides.subject.control && settings.outlastTimeLimit
    const trials = await (outlast ? outlast(run) : run())
    if (!showsOnlyLag(trials)) return trials
    const again = { scope: { ...settings.nextScope(), clientsWait: true }, watch: undefined }
    return tryClients(plan, sides, {
      asReference: { ...asReference, ...again },
      asSubject: { ...asSubject, ...again },
    })
  }
  const [reference, subject] = await executeOnBoth(plan, sides, { asReference, asSubject })
  if (hasCrashed(reference)) return [judgeWithOracles({ plan, reference, subject }, sides, oracles)]
  const again = { ...asReference, scope: undefined, watch: undefined }
  return judgeEveryRun(subject, async (run) => {
    const sent = keepExecutedSteps(plan, run)
    const expected = sent === plan ? reference : await executeOnTarget(sent, sides.reference, again)
    return judgeRun({ plan: sent, reference: expected, subject: run }, sides, again)
  })
}

async function judgeRun(executed: Evidence, sides: Sides, asReference: OneSide): Promise<Trial> {
  const { evidence, commits } = await followSubject(executed, sides, asReference)
  const repeated = asReference.settings.repeatsReference
    ? await markNondeterministicResults(evidence, sides, asReference)
    : evidence
  const trial = await judgeWithDeferredChecks(repeated, sides, asReference)
  return commits.length > 0 ? { ...trial, commits } : trial
}

async function tryClients(
  plan: Plan,
  sides: Sides,
  { asReference, asSubject }: BothSides,
): Promise<readonly Trial[]> {
  const ran = await executeOnTarget(plan, sides.subject, asSubject)
  const on = { target: sides.reference, asReference }
  return judgeEveryRun(ran, async (run) => {
    const { evidence, lost } = await buildConcurrentEvidence(plan, run, on)
    const trial = judgeWithOracles(evidence, sides, asSubject.oracles)
    return lost.length > 0 ? { ...trial, lost } : trial
  })
}

/** A node may lag only under load. With eventual reads, a stale read counts only if the client had waited. */
function showsOnlyLag(trials: readonly Trial[]): boolean {
  const { subject, faults } = findWorstRun(trials).evidence
  const { topology } = subject.target
  if (faults || !topology || topology.hasEntry || !needsBarrier(topology)) return false
  const all = trials.flatMap(listPlacedMismatches)
  return all.length > 0 && all.every(({ mismatch }) => mismatch.mismatch === 'stale-read')
}

/**
 * Judges the last run, and each earlier one that had a retryable error.
 * The reference follows each run's rejections, so they explain no remaining mismatch.
 */
async function judgeEveryRun(
  last: History,
  judge: (run: History) => Promise<Trial>,
): Promise<readonly Trial[]> {
  const trials = [await judge(last)]
  for (const run of last.rejectedRuns ?? [])
    trials.push(await judge({ ...run, unasked: last.unasked, retries: last.retries }))
  return trials
}

/** Runs both sides concurrently, unless the subject must wait for the reference to survive the plan or to supply follow-up checks. */
async function executeOnBoth(
  plan: Plan,
  { reference, subject }: Sides,
  { asReference, asSubject }: BothSides,
): Promise<[History, History]> {
  // Sides that advance in lockstep wait for each other, so their screening needs a separate run.
  const waits =
    subject.crashScreen ||
    collectOracleChecks(plan, subject, asSubject).some((one) => one.followUps)
  if (waits && !asSubject.settings.watches?.isLockstep) {
    const deferredChecks = subject.crashScreen ? 'fixed' : 'all'
    const screened = await executeOnTarget(plan, reference, { ...asReference, deferredChecks })
    return [screened, await executeOnTarget(plan, subject, { ...asSubject, screened })]
  }
  const screened = await runOnCrashScreen(plan, subject, asSubject)
  return awaitBoth(
    executeOnTarget(plan, reference, { ...asReference, deferredChecks: 'all' }),
    executeOnTarget(plan, subject, { ...asSubject, screened }),
  )
}

/**
 * Judges the evidence. If an oracle that checks the subject first finds a mismatch, runs its checks
 * on the reference too and judges again.
 */
async function judgeWithDeferredChecks(
  evidence: Evidence,
  sides: Sides,
  asReference: OneSide,
): Promise<Trial> {
  const { oracles } = asReference
  const trial = judgeWithOracles(evidence, sides, oracles)
  const asked = new Set(evidence.subject.checks?.map(({ check }) => check.oracle))
  for (const { check } of evidence.reference.checks ?? []) asked.delete(check.oracle)
  // A check that fails on the reference alone can show that another oracle's mismatch is an upstream bug.
  const isWrong = findFirstMismatch(trial) !== undefined
  const needsReference = trial.verdicts.some(
    ({ oracle, verdict }) =>
      oracle.asksSubjectFirst &&
      asked.has(oracle.name) &&
      (verdict.kind === 'mismatch' ||
        (isWrong && oracle.reportsUpstream) ||
        oracle.needsReferenceChecks?.(evidence)),
  )
  if (!needsReference || isAbsent(sides.reference.facts)) return trial
  const { checks } = await repeatAsReference(evidence, sides.reference, asReference)
  const reference = { ...evidence.reference, checks }
  return judgeWithOracles({ ...evidence, reference }, sides, oracles)
}

/** Reruns the reference, and adds its nondeterministic results to the evidence. */
export async function markNondeterministicResults(
  evidence: Evidence,
  { reference, profile }: Sides,
  { settings, oracles }: Pick<OneSide, 'settings' | 'oracles'>,
): Promise<Evidence> {
  const again = await repeatAsReference(evidence, reference, { settings, oracles, profile })
  const found = findNondeterministicResults(
    evidence.plan,
    { first: evidence.reference, again },
    profile,
  )
  return { ...evidence, unrepeated: mergeNondeterministic([evidence.unrepeated ?? found, found]) }
}

/**
 * Makes the reference follow the subject wherever more than one outcome is correct: in the sessions
 * that faults took away, in permitted rejections, in the choice of rows, and (unless `keepsLostCommits` is set) in commits whose response was lost.
 * After a wrong outcome, it also finds the state that the subject's answers promise.
 */
export async function followSubject(
  executed: Evidence,
  { reference, profile }: Sides,
  { settings, oracles }: Pick<OneSide, 'settings' | 'oracles'>,
): Promise<ResolvedEvidence> {
  const runReference = (plan: Plan, some = oracles) =>
    executeOnTarget(plan, reference, { settings, oracles: some, profile })
  const asRun = await followFaults(executed, profile, runReference)
  const found = listPermittedRejections(asRun)
  const rejected = found.length > 0 ? found : undefined
  const execute = (plan: Plan) => executeWithRejections({ ...asRun, plan, rejected }, runReference)
  const evidence = rejected ? { ...asRun, rejected, reference: await execute(asRun.plan) } : asRun
  const resolved = settings.keepsLostCommits
    ? { evidence, commits: [] }
    : await resolveLostCommits(evidence, profile, execute)
  const chosen = await followChoices(resolved.evidence, { profile, oracles, run: runReference })
  return { ...resolved, evidence: await followAnswers(chosen, profile, runReference) }
}

/** Judges evidence with every oracle that applies to it. */
export function judgeWithOracles(
  asRun: Evidence,
  { profile }: Sides,
  oracles: readonly Oracle[],
): Trial {
  const evidence = markUpstreamBug(asRun, oracles, profile)
  const isCrashed = !evidence.concurrent && hasCrashed(evidence.reference)
  const disruption = findDisruption(evidence)
  const judge = (oracle: Oracle): Verdict | undefined => {
    const unasked = evidence.subject.unasked?.filter((one) => one.oracle === oracle.name) ?? []
    const gaps = unasked.map(({ oracle: _, ...gap }) => gap)
    if (oracle.appliesTo?.(evidence, profile) === false)
      return gaps[0] && { ...buildInconclusive(gaps[0].because, gaps), isOutOfScope: true }
    if (isCrashed)
      return buildInconclusive(REFERENCE_CRASHED, [
        buildGap('reference-failed', 'case', 'a case', REFERENCE_CRASHED),
      ])
    const judged = judgeSubject(oracle, evidence, profile)
    const verdict = disruption ? maskAfterDisruption(judged, disruption) : judged
    return gaps.length > 0 ? { ...verdict, ignored: [...verdict.ignored, ...gaps] } : verdict
  }
  const verdicts = selectOraclesForPlan(evidence.plan, oracles).flatMap((oracle) => {
    const verdict = judge(oracle)
    return verdict ? { oracle, verdict } : []
  })
  const notJudgedBy = oracles.filter((oracle) => !verdicts.some((one) => one.oracle === oracle))
  return { evidence, verdicts, notJudgedBy, uncovered: listUncovered(evidence, verdicts, profile) }
}

/** Like Promise.all, but waits for both promises to settle before throwing. */
async function awaitBoth<T>(left: Promise<T>, right: Promise<T>): Promise<[T, T]> {
  await Promise.allSettled([left, right])
  return [await left, await right]
}

/** A mismatch of a trial, and the oracle that found it. */
export interface JudgedMismatch {
  readonly oracle: Oracle
  readonly mismatch: Mismatch
}

/** The first mismatch of a trial. */
export function findFirstMismatch(trial: Trial): JudgedMismatch | undefined {
  return listFirstOracleMismatches(trial)[0]
}

/** All mismatches of the first oracle that found any. Those of later oracles may follow from them. */
export function listFirstOracleMismatches({ verdicts }: Trial): readonly JudgedMismatch[] {
  const first = verdicts.find(({ verdict }) => verdict.kind === 'mismatch')
  if (!first) return []
  return mismatchesIn(first.verdict).map((mismatch) => ({ oracle: first.oracle, mismatch }))
}
