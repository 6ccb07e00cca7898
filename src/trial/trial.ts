import type { ClientPrograms } from '../execute/clients.js'
import { type Execution, type ExecutionObserver, executePlan } from '../execute/execute.js'
import type { CatalogLock } from '../execute/sharing/catalog-lock.js'
import { holdLockDuring, listLockedSteps } from '../execute/sharing/locked-steps.js'
import { pinToNode } from '../execute/turn.js'
import { createAllowedRowsFinder } from '../judge/determined/allowed/allowed-rows.js'
import { serializeClients } from '../judge/serial/serialize.js'
import { findNondeterministicResults } from '../judge/unrepeated.js'
import type { Check, CheckRecord } from '../model/check.js'
import type { ClientEvent } from '../model/client.js'
import { hasFaultSteps } from '../model/fault-step.js'
import type { Evidence, History } from '../model/history.js'
import { UNDONE_BY } from '../model/node-control.js'
import { isTimeout } from '../model/outcome.js'
import { type Plan, statementsOf } from '../model/plan.js'
import type { Prediction } from '../model/prediction.js'
import type { Profile } from '../model/profile.js'
import { comparesOnlyNodes } from '../model/replicas.js'
import type { Scope, Target } from '../model/target.js'
import {
  FAILOVER_ORACLE,
  type Mismatch,
  mismatchesIn,
  NODE_ORACLE,
  type Oracle,
  type Verdict,
} from '../model/verdict.js'
import { isAbsent } from '../targets/absent.js'
import { evaluateInDuckDB } from '../targets/duckdb/evaluate.js'
import { followFaults } from './follow-faults.js'
import {
  type DecidedCommit,
  type ResolvedEvidence,
  resolveLostCommits,
} from './indeterminate-commits.js'
import { followReference, listOracleChecks } from './oracle-checks.js'
import { executeWithRejections, listPermittedRejections } from './permitted-rejections.js'
import { buildWithheldHistory, hasCrashed, REFERENCE_CRASHED } from './reference-crash.js'
import { REPLAY_TIMEOUT_FACTOR, type RetriedReference, retryReference } from './retry-reference.js'
import { judgeSubject, markUpstreamBug } from './shared-mismatches.js'
import { selectOraclesForLogins, selectTargetForLogins } from './tenants.js'

/** The two sides of a campaign, and what is known about the subject. */
export interface Sides {
  readonly reference: Target
  readonly subject: Target
  readonly profile: Profile
}

/** Callbacks that fire only for executions on the subject. */
type SubjectListeners = Pick<Execution, 'onLost' | 'onStep' | 'onCut' | 'onClients'>

/** Settings that all executions of a campaign share. */
export interface TrialSettings extends SubjectListeners, Pick<Execution, 'opensInOrder'> {
  readonly timeoutMs: number
  readonly nowNs: () => bigint
  /** Returns a new scope for one case. */
  readonly nextScope: () => Scope
  /** Aborting this signal stops a running trial, which throws Interrupted. */
  readonly signal?: AbortSignal
  /** Keeps the run's time limit from ending a case during a fault, when its objects could not be dropped. */
  readonly outlastTimeLimit?: (work: () => Promise<History>) => Promise<History>
  /** The programs that a plan's concurrent clients run. */
  readonly programs?: ClientPrograms
  /** Maximum number of points within a plan at which an oracle may send checks. */
  readonly checkpointsMax?: number
  /**
   * Leaves a COMMIT whose response was lost unresolved. Set while investigating the lost connection
   * itself.
   */
  readonly keepsLostCommits?: boolean
  /**
   * Runs each plan twice on the reference and judges only the results that repeat. Set once the
   * reference has returned a nondeterministic result.
   */
  readonly repeatsReference?: boolean
  /**
   * Reruns a plan on the subject once after a hang. Set while reproducing a different mismatch,
   * which a hung run can neither confirm nor rule out.
   */
  readonly retriesHang?: boolean
  /** Whether every statement gets the full timeout, even after an earlier hang. */
  readonly isTimeoutFixed?: boolean
  /** Set during triage, where waiting for the full replication lag in every rerun would take minutes. */
  readonly isLagWaitShort?: boolean
  /** Set while cases with their own databases run concurrently on the subject. */
  readonly catalogLock?: CatalogLock
  /** Observers for the execution of a plan, one for each side. */
  readonly watches?: {
    readonly reference: ExecutionObserver
    readonly subject: ExecutionObserver
    readonly isLockstep?: boolean
  }
}

/** One plan that was executed on both sides, with the verdicts of all oracles in their order. */
export interface Trial {
  readonly evidence: Evidence
  readonly verdicts: readonly { readonly oracle: Oracle; readonly verdict: Verdict }[]
  /** The oracles that did not apply. */
  readonly notJudgedBy?: readonly Oracle[]
  /** The commits whose response was lost, and whether they were applied. */
  readonly commits?: readonly DecidedCommit[]
  /** Why the serial replay on the reference needed more than one attempt. */
  readonly lost?: readonly string[]
  /** For a repeated case, the number of runs including this one. */
  readonly runs?: number
}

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
  const scope = settings.nextScope()
  const { watches } = settings
  const common = { scope, settings, oracles, isAlone: isAbsent(sides.reference.facts) }
  const asReference = {
    ...common,
    profile: sides.profile,
    watch: watches?.reference,
    isOnlyCompared: true,
  }
  const asSubject = { ...common, profile: undefined, watch: watches?.subject }
  if (plan.clients) {
    const ran = await executeOnTarget(plan, sides.subject, asSubject)
    const on = { target: sides.reference, asReference }
    const { evidence, lost } = await buildConcurrentEvidence(plan, ran, on)
    const trial = judgeWithOracles(evidence, sides, oracles)
    return lost.length > 0 ? { ...trial, lost } : trial
  }
  const [reference, subject] = await executeOnBoth(plan, sides, { asReference, asSubject })
  if (hasCrashed(reference)) return judgeWithOracles({ plan, reference, subject }, sides, oracles)
  const { evidence, commits } = await followSubject({ plan, reference, subject }, sides, {
    settings,
    oracles,
  })
  const repeated = await markNondeterministicResults(evidence, sides, { settings, oracles })
  const trial = await judgeWithDeferredChecks(repeated, {
    sides,
    oracles,
    askReference: () =>
      executeWithRejections(evidence, (accepted) =>
        executeOnTarget(accepted, sides.reference, {
          ...asReference,
          scope: undefined,
          watch: undefined,
        }),
      ),
  })
  return commits.length > 0 ? { ...trial, commits } : trial
}

/** Runs both sides concurrently, unless the subject must wait for the reference to survive the plan or to supply follow-up checks. */
async function executeOnBoth(
  plan: Plan,
  { reference, subject }: Sides,
  { asReference, asSubject }: Readonly<Record<'asReference' | 'asSubject', OneSide>>,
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

/** Runs a plan on the target's crash screen. Concurrent clients cannot be screened: their statements depend on the target's results. */
async function runOnCrashScreen(
  plan: Plan,
  { crashScreen }: Target,
  { settings, oracles }: OneSide,
): Promise<History | undefined> {
  if (!crashScreen || plan.clients) return undefined
  const { reference, profile } = crashScreen
  return executeOnTarget(plan, reference, { settings, oracles, profile, isOnlyCompared: true })
}

/**
 * Judges the evidence. If an oracle that checks the subject first finds a mismatch, runs its checks
 * on the reference too and judges again.
 */
async function judgeWithDeferredChecks(
  evidence: Evidence,
  { sides, oracles, askReference }: DeferredCheckContext,
): Promise<Trial> {
  const trial = judgeWithOracles(evidence, sides, oracles)
  const asked = new Set(evidence.subject.checks?.map(({ check }) => check.oracle))
  for (const { check } of evidence.reference.checks ?? []) asked.delete(check.oracle)
  // A check that fails on the reference alone can show that another oracle's mismatch is an upstream bug.
  const hasMismatch = findFirstMismatch(trial) !== undefined
  const needsReference = trial.verdicts.some(
    ({ oracle, verdict }) =>
      oracle.asksSubjectFirst &&
      asked.has(oracle.name) &&
      (verdict.kind === 'mismatch' ||
        (hasMismatch && oracle.reportsUpstream) ||
        oracle.needsReferenceChecks?.(evidence)),
  )
  if (!needsReference || isAbsent(sides.reference.facts)) return trial
  const { checks } = await askReference()
  return judgeWithOracles(
    { ...evidence, reference: { ...evidence.reference, checks } },
    sides,
    oracles,
  )
}

interface DeferredCheckContext {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly askReference: () => Promise<History>
}

/**
 * If `repeatsReference` is set, reruns the reference and adds its nondeterministic results to the
 * evidence.
 */
export async function markNondeterministicResults(
  evidence: Evidence,
  { reference, profile }: Sides,
  { settings, oracles }: { readonly settings: TrialSettings; readonly oracles: readonly Oracle[] },
): Promise<Evidence> {
  if (!settings.repeatsReference) return evidence
  const { plan } = evidence
  const again = await executeWithRejections(evidence, (accepted) =>
    executeOnTarget(accepted, reference, { settings, oracles, profile }),
  )
  const unrepeated = findNondeterministicResults(
    plan,
    { first: evidence.reference, again },
    profile,
  )
  return { ...evidence, unrepeated }
}

/**
 * Makes the reference follow the subject wherever more than one outcome is correct: in the sessions
 * that faults took away, in permitted rejections, and (unless `keepsLostCommits` is set) in commits whose response was lost.
 */
export async function followSubject(
  executed: Evidence,
  { reference, profile }: Sides,
  { settings, oracles }: { readonly settings: TrialSettings; readonly oracles: readonly Oracle[] },
): Promise<ResolvedEvidence> {
  const runReference = (plan: Plan) =>
    executeOnTarget(plan, reference, { settings, oracles, profile })
  const asRun = await followFaults(executed, profile, runReference)
  const found = listPermittedRejections(asRun)
  const rejected = found.length > 0 ? found : undefined
  const execute = (plan: Plan) => executeWithRejections({ plan, rejected }, runReference)
  const evidence = rejected ? { ...asRun, rejected, reference: await execute(asRun.plan) } : asRun
  return settings.keepsLostCommits
    ? { evidence, commits: [] }
    : resolveLostCommits(evidence, profile, execute)
}

/**
 * Builds the evidence for a concurrent run by replaying its statements serially on the reference.
 * If the reference is lost, only the replay is retried.
 */
async function buildConcurrentEvidence(
  plan: Plan,
  ran: History,
  on: { readonly target: Target; readonly asReference: OneSide },
): Promise<{ readonly evidence: Evidence; readonly lost: readonly string[] }> {
  const { plan: serial, records, faults, positions, leftOut } = serializeClients(plan, ran)
  const isWhole = faults.length === 0
  const { history: reference, lost } = await replaySerialOrder(serial, on)
  const { clients = [], ownLoads } = ran
  const concurrent = { plan, clients, ownLoads, positions, leftOut }
  const evidence: Evidence = {
    plan: serial,
    reference: isWhole ? reference : { ...reference, state: [] },
    subject: {
      target: ran.target,
      records,
      state: ran.state,
      writes: ran.writes,
      checks: ran.checks && moveFinalChecks(serial, plan, ran.checks),
    },
    concurrent,
    faults: formatInjectedFaults(clients.flat()),
  }
  return { evidence, lost }
}

/**
 * Executes the serial order on the reference. Each retry gets a new scope, because a crashed
 * process may have left objects in the old one.
 */
function replaySerialOrder(
  serial: Plan,
  { target, asReference }: { readonly target: Target; readonly asReference: OneSide },
): Promise<RetriedReference> {
  const { settings } = asReference
  const withLongerTimeout = { ...settings, timeoutMs: settings.timeoutMs * REPLAY_TIMEOUT_FACTOR }
  let times = 0
  const run = () => {
    const scope = times === 0 ? asReference.scope : undefined
    times += 1
    return executeOnTarget(serial, target, { ...asReference, scope, settings: withLongerTimeout })
  }
  return retryReference(run, () => settings.signal?.aborted === true)
}

/** Moves the checks that were sent after all clients to the end of the serial plan. */
function moveFinalChecks(
  { steps }: Plan,
  plan: Plan,
  checks: readonly CheckRecord[],
): readonly CheckRecord[] {
  return checks.map(({ check, outcome }) => {
    const isEnd = check.after === plan.steps.length
    return { check: isEnd ? { ...check, after: steps.length } : check, outcome }
  })
}

/** Judges evidence with every oracle that applies to it. */
export function judgeWithOracles(
  asRun: Evidence,
  { profile }: Sides,
  oracles: readonly Oracle[],
): Trial {
  const evidence = markUpstreamBug(asRun, oracles, profile)
  const isCrashed = !evidence.concurrent && hasCrashed(evidence.reference)
  const able = selectOraclesForPlan(evidence.plan, oracles).filter(
    (oracle) => oracle.appliesTo?.(evidence, profile) ?? true,
  )
  const judge = (oracle: Oracle): Verdict =>
    isCrashed
      ? { kind: 'inconclusive', because: REFERENCE_CRASHED, ignored: [] }
      : judgeSubject(oracle, evidence, profile)
  return {
    evidence,
    verdicts: able.map((oracle) => ({ oracle, verdict: judge(oracle) })),
    notJudgedBy: oracles.filter((oracle) => !able.includes(oracle)),
  }
}

function selectOraclesForPlan(plan: Plan, oracles: readonly Oracle[]): readonly Oracle[] {
  if (!comparesOnlyNodes(plan)) return selectOraclesForLogins(plan, oracles)
  return oracles.filter(
    ({ name, readsLog }) => name === NODE_ORACLE || name === FAILOVER_ORACLE || readsLog,
  )
}

/** Like Promise.all, but waits for both promises to settle before throwing. */
async function awaitBoth<T>(left: Promise<T>, right: Promise<T>): Promise<[T, T]> {
  await Promise.allSettled([left, right])
  return [await left, await right]
}

/**
 * Default number of points within a plan at which an oracle may send checks. It is low because
 * DuckDB takes about 100 ms to plan a check, and running more cases finds more bugs than checking
 * one case everywhere.
 */
const CHECKPOINTS_MAX = 1

/** Enough for a check after every step, except in the longest recordings. */
export const CHECKPOINTS_EVERYWHERE = 500

export interface OneSide {
  /** Without it, the execution gets a new scope. */
  readonly scope?: Scope
  readonly settings: TrialSettings
  /** The oracles that judge the execution. They decide whether end states are read and which checks are sent. */
  readonly oracles: readonly Oracle[]
  /** The subject's profile. Set only if the target acts as the reference. */
  readonly profile: Profile | undefined
  readonly watch?: ExecutionObserver
  readonly isAlone?: boolean
  /**
   * The history is only a baseline for comparison, so only oracles that report upstream bugs make
   * predictions for it.
   */
  readonly isOnlyCompared?: boolean
  /** Skips the checks of the oracles that check the subject first: all of them, or those with fixed checks. */
  readonly deferredChecks?: 'all' | 'fixed'
  /** The reference's history of this plan, which saves a run on the target's crash screen. */
  readonly screened?: History
}

/**
 * Executes a plan on one target with the campaign's settings. This is the only place that adds the
 * oracles' checks and predictions.
 */
export async function executeOnTarget(plan: Plan, on: Target, asked: OneSide): Promise<History> {
  const target = selectTargetForLogins(plan, on, asked.profile !== undefined)
  const side = { ...asked, oracles: selectOraclesForPlan(plan, asked.oracles) }
  const screened = side.screened ?? (await runOnCrashScreen(plan, target, side))
  if (target.crashScreen && screened && hasCrashed(screened)) {
    side.watch?.ended?.()
    return buildWithheldHistory(plan, target.facts)
  }
  const execution = buildExecutionOptions(plan, target, { ...side, screened })
  const lock = target.crashScreen && side.settings.catalogLock
  const watch =
    lock && screened
      ? holdLockDuring(listLockedSteps(plan, screened, execution.checks ?? []), lock, side.watch)
      : side.watch
  const execute = () => executePlan(plan, target, { ...execution, watch })
  const outlast = execution.injectsFaults && hasFaultSteps(plan) && side.settings.outlastTimeLimit
  const history = await (outlast ? outlast(execute) : execute())
  if (execution.limits.isRetried && history.records.some((one) => one.outcomes.some(isTimeout))) {
    const settings = { ...side.settings, retriesHang: false }
    return executeOnTarget(plan, target, { ...side, settings, scope: undefined })
  }
  if (plan.clients || isAbsent(target.facts)) return history
  const predictions = new Map<string, readonly Prediction[]>()
  for (const oracle of side.oracles) {
    if (side.isOnlyCompared && !oracle.reportsUpstream) continue
    const made = await oracle.predict?.(plan, history, evaluateInDuckDB)
    if (made) predictions.set(oracle.name, made)
  }
  return predictions.size > 0 ? { ...history, predictions } : history
}

/** Builds the options for executing a plan on one target. */
export function buildExecutionOptions(plan: Plan, target: Target, side: OneSide): Execution {
  const { settings, scope = settings.nextScope(), oracles, profile, watch } = side
  const { programs } = settings
  // A reference with the same profile as the subject does not need to emulate it.
  const dialect = target.facts.profile === profile?.name ? undefined : profile
  const isRetried = settings.retriesHang && !profile && !plan.clients && !target.writersWait
  return {
    scope,
    limits: {
      timeoutMs: settings.timeoutMs,
      signal: settings.signal,
      isRetried,
      isTimeoutFixed: settings.isTimeoutFixed,
    },
    nowNs: settings.nowNs,
    opensInOrder: settings.opensInOrder,
    readState: oracles.some(
      ({ readsState, name }) =>
        readsState && (name !== NODE_ORACLE || target.facts.nodes.length > 1),
    ),
    stateOptions: {
      volatileColumns: plan.volatileColumns,
      ...(hasFaultSteps(plan) && { isAfterFault: true }),
      expected: side.isAlone ? [] : (side.screened?.state ?? 'unknown'),
      isLagWaitShort: settings.isLagWaitShort,
      signal: settings.signal,
    },
    checks: collectOracleChecks(plan, target, side).flatMap((one) =>
      followReference(one, side.screened),
    ),
    watch,
    programs,
    allowedRows:
      profile && isRepeatable(plan) ? createAllowedRowsFinder(profile.unstable) : undefined,
    // Without a profile, the target is the subject.
    ...(profile === undefined && {
      runsProtocolTests: true,
      injectsFaults: true,
      onLost: settings.onLost,
      onStep: settings.onStep,
      onCut: settings.onCut,
      onClients: settings.onClients,
    }),
    everyErrorFailsTransaction: dialect?.statusAfterError === 'postgres',
    batchesAreTransactions: dialect?.batches === 'transaction',
  }
}

/**
 * A query may advance a sequence, even through a view or macro. In that case it must not be rerun
 * on the reference.
 */
function isRepeatable(plan: Plan): boolean {
  return !statementsOf(plan).some(({ sql }) => /nextval/i.test(sql))
}

/** The checks for a plan. A target with a single node skips those that repeat a check on another node. */
function collectOracleChecks(
  plan: Plan,
  { facts }: Target,
  { oracles, settings, isAlone, deferredChecks }: OneSide,
): readonly Check[] {
  const most = settings.checkpointsMax ?? CHECKPOINTS_MAX
  const isDeferred = ({ asksSubjectFirst, hasFixedChecks }: Oracle): boolean | undefined =>
    asksSubjectFirst && (deferredChecks === 'all' || (deferredChecks === 'fixed' && hasFixedChecks))
  const asking = oracles.filter((oracle) => !isDeferred(oracle))
  const all = asking.flatMap((oracle) => listOracleChecks(oracle, plan, { most, isAlone }))
  return facts.nodes.length > 1 ? all : all.filter(({ isRepeat }) => !isRepeat)
}

/** Merges two trials of one case: the later verdicts, except where the earlier trial found a mismatch. */
export function keepEarlierMismatches(earlier: Trial, later: Trial): Trial {
  const verdicts = later.verdicts.map((one) => {
    const before = earlier.verdicts.find(({ oracle }) => oracle === one.oracle)
    return before?.verdict.kind === 'mismatch' ? before : one
  })
  return { ...later, verdicts }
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

function formatInjectedFaults(events: readonly ClientEvent[]): string | undefined {
  const actions = events.flatMap((event) =>
    event.kind === 'fault' && (event.action in UNDONE_BY || event.action === 'cut')
      ? [event.action]
      : [],
  )
  return actions.length === 0 ? undefined : [...new Set(actions)].join(', ')
}
