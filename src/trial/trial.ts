import type { ClientPrograms } from '../execute/clients.js'
import { type Execution, type ExecutionObserver, executePlan } from '../execute/execute.js'
import { createAllowedRowsFinder } from '../judge/determined/allowed/allowed-rows.js'
import { serializeClients } from '../judge/serial/serialize.js'
import { findNondeterministicResults } from '../judge/unrepeated.js'
import type { Check, CheckRecord } from '../model/check.js'
import type { ClientEvent } from '../model/client.js'
import type { Evidence, History } from '../model/history.js'
import { UNDONE_BY } from '../model/node-control.js'
import { isTimeout } from '../model/outcome.js'
import { type Plan, statementsOf } from '../model/plan.js'
import type { Prediction } from '../model/prediction.js'
import type { Profile } from '../model/profile.js'
import type { Scope, Target } from '../model/target.js'
import { type Mismatch, mismatchesIn, type Oracle, type Verdict } from '../model/verdict.js'
import { isAbsent } from '../targets/absent.js'
import { evaluateInDuckDB } from '../targets/duckdb/evaluate.js'
import {
  type DecidedCommit,
  followCommits,
  type ResolvedEvidence,
} from './indeterminate-commits.js'
import { buildWithheldHistory, hasCrashed, REFERENCE_CRASHED } from './reference-crash.js'
import { REPLAY_PATIENCE, type RetriedReference, retryReference } from './retry-reference.js'
import { judgeSubject, markUpstreamBug } from './shared-mismatches.js'

/** The two sides of a campaign, and what is known about the subject. */
export interface Sides {
  readonly reference: Target
  readonly subject: Target
  readonly profile: Profile
}

/** Only the executions on the subject call these. */
type SubjectListeners = Pick<Execution, 'onLost' | 'onStep' | 'onCut' | 'onClients'>

/** Settings that all executions of a campaign share. */
export interface TrialSettings extends SubjectListeners, Pick<Execution, 'opensInOrder'> {
  readonly timeoutMs: number
  readonly nowNs: () => bigint
  /** Returns a new scope for one case. */
  readonly nextScope: () => Scope
  /** When this signal is aborted, a trial ends in the middle, and Interrupted is thrown. */
  readonly signal?: AbortSignal
  /** The programs that the clients of plans run. */
  readonly programs?: ClientPrograms
  /** The number of places in the middle of a plan at which an oracle may send checks. */
  readonly checkpointsMax?: number
  /** Whether a COMMIT without an answer stays undetermined. Set while the lost connection itself is investigated. */
  readonly keepsLostCommits?: boolean
  /**
   * Whether the reference runs each plan twice, so that only what it repeats is judged. Set once it was seen not to
   * repeat something.
   */
  readonly repeatsReference?: boolean
  /** Whether the subject runs a plan once more after a hang. Set while another mismatch is sought, of which that run says nothing. */
  readonly retriesHang?: boolean
  /** Whether every statement gets the full timeout, even after an earlier hang. */
  readonly isTimeoutFixed?: boolean
  /** Observers for the execution of a plan, one for each side. */
  readonly watches?: { readonly reference: ExecutionObserver; readonly subject: ExecutionObserver }
}

/** One plan that was executed on both sides, with the verdicts of all oracles in their order. */
export interface Trial {
  readonly evidence: Evidence
  readonly verdicts: readonly { readonly oracle: Oracle; readonly verdict: Verdict }[]
  /** The oracles that had nothing to judge. */
  readonly notJudgedBy?: readonly Oracle[]
  /** The commits whose answer was lost, and whether they were applied. */
  readonly commits?: readonly DecidedCommit[]
  /** Why the reference needed more than one attempt to execute the serial order of the clients. */
  readonly lost?: readonly string[]
  /** Of a repeated case: how often it was run, this trial included. */
  readonly runs?: number
}

/**
 * Runs one plan on both sides, in a new scope, and judges it. A plan with clients runs on the subject
 * first, and then on the reference in the serial order of that run.
 */
export async function tryPlan(
  plan: Plan,
  sides: Sides,
  oracles: readonly Oracle[],
  settings: TrialSettings,
): Promise<Trial> {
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
    const ran = await execute(plan, sides.subject, asSubject)
    const on = { target: sides.reference, asReference }
    const { evidence, lost } = await followed(plan, ran, on)
    const trial = judged(evidence, sides, oracles)
    return lost.length > 0 ? { ...trial, lost } : trial
  }
  const [reference, subject] = await executeOnBoth(plan, sides, { asReference, asSubject })
  if (hasCrashed(reference)) return judged({ plan, reference, subject }, sides, oracles)
  const { evidence, commits } = await settled({ plan, reference, subject }, sides, {
    settings,
    oracles,
  })
  const repeated = await asRepeated(evidence, sides, { settings, oracles })
  const trial = await judgedInFull(repeated, {
    sides,
    oracles,
    askReference: () =>
      execute(plan, sides.reference, { ...asReference, scope: undefined, watch: undefined }),
  })
  return commits.length > 0 ? { ...trial, commits } : trial
}

/** Runs both sides concurrently, unless the subject must wait for the reference to survive the plan. */
async function executeOnBoth(
  plan: Plan,
  { reference, subject }: Sides,
  { asReference, asSubject }: Readonly<Record<'asReference' | 'asSubject', OneSide>>,
): Promise<[History, History]> {
  // Observers may wait for each other, so with them the screening is a run of its own.
  if (subject.crashScreen && !asSubject.watch) {
    const screened = await execute(plan, reference, asReference)
    return [screened, await execute(plan, subject, { ...asSubject, screened })]
  }
  const screened = await screenPlan(plan, subject, asSubject)
  return bothOrNeither(
    execute(plan, reference, { ...asReference, isAskedLater: true }),
    execute(plan, subject, { ...asSubject, screened }),
  )
}

/** Runs a plan on the target's crash screen. Concurrent clients cannot be screened: their statements depend on the target's results. */
async function screenPlan(
  plan: Plan,
  { crashScreen }: Target,
  { settings, oracles }: OneSide,
): Promise<History | undefined> {
  if (!crashScreen || plan.clients) return undefined
  const { reference, profile } = crashScreen
  return execute(plan, reference, { settings, oracles, profile, isOnlyCompared: true })
}

/** Judges with the checks that the reference has not got yet, where the subject's answers to them are a mismatch. */
async function judgedInFull(
  evidence: Evidence,
  { sides, oracles, askReference }: InFull,
): Promise<Trial> {
  const trial = judged(evidence, sides, oracles)
  const asked = new Set(evidence.subject.checks?.map(({ check }) => check.oracle))
  const isDoubted = trial.verdicts.some(
    ({ oracle, verdict }) =>
      oracle.asksSubjectFirst && asked.has(oracle.name) && verdict.kind === 'mismatch',
  )
  if (!isDoubted || isAbsent(sides.reference.facts)) return trial
  const { checks } = await askReference()
  return judged({ ...evidence, reference: { ...evidence.reference, checks } }, sides, oracles)
}

interface InFull {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly askReference: () => Promise<History>
}

/** The evidence with what the reference does not repeat, where the settings ask for it. */
export async function asRepeated(
  evidence: Evidence,
  { reference, profile }: Sides,
  { settings, oracles }: { readonly settings: TrialSettings; readonly oracles: readonly Oracle[] },
): Promise<Evidence> {
  if (!settings.repeatsReference) return evidence
  const { plan } = evidence
  const again = await execute(plan, reference, { settings, oracles, profile })
  const unrepeated = findNondeterministicResults(
    plan,
    { first: evidence.reference, again },
    profile,
  )
  return { ...evidence, unrepeated }
}

/** The evidence after commits without an answer were determined as applied or not. */
export function settled(
  evidence: Evidence,
  { reference, profile }: Sides,
  by: { readonly settings: TrialSettings; readonly oracles: readonly Oracle[] },
): Promise<ResolvedEvidence> {
  const { settings, oracles } = by
  if (settings.keepsLostCommits) return Promise.resolve({ evidence, commits: [] })
  return followCommits(evidence, profile, (plan) => {
    return execute(plan, reference, { settings, oracles, profile })
  })
}

/**
 * The evidence of a concurrent run: its statements are executed on the reference one after the other. Where the
 * reference is lost, only that part is repeated, not the concurrent run.
 */
async function followed(
  plan: Plan,
  ran: History,
  on: { readonly target: Target; readonly asReference: OneSide },
): Promise<{ readonly evidence: Evidence; readonly lost: readonly string[] }> {
  const { plan: serial, records, faults, positions, leftOut } = serializeClients(plan, ran)
  const isWhole = faults.length === 0
  const { history: reference, lost } = await doneAgain(serial, on)
  const { clients = [], ownLoads } = ran
  const concurrent = { plan, clients, ownLoads, positions, leftOut }
  const evidence: Evidence = {
    plan: serial,
    reference: isWhole ? reference : { ...reference, state: [] },
    subject: {
      target: ran.target,
      records,
      state: isWhole ? ran.state : [],
      checks: ran.checks && atEndOf(serial, plan, ran.checks),
    },
    concurrent,
    faults: faultsText(clients.flat()),
  }
  return { evidence, lost }
}

/**
 * Executes the serial order on the reference. Every attempt after the first has a new scope, because a process that
 * died may have left something in the old one.
 */
function doneAgain(
  serial: Plan,
  { target, asReference }: { readonly target: Target; readonly asReference: OneSide },
): Promise<RetriedReference> {
  const { settings } = asReference
  const patient = { ...settings, timeoutMs: settings.timeoutMs * REPLAY_PATIENCE }
  let times = 0
  const run = () => {
    const scope = times === 0 ? asReference.scope : undefined
    times += 1
    return execute(serial, target, { ...asReference, scope, settings: patient })
  }
  return retryReference(run, () => settings.signal?.aborted === true)
}

/** Moves the checks that were sent after all clients to the end of the serial plan. */
function atEndOf(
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
export function judged(asRun: Evidence, { profile }: Sides, oracles: readonly Oracle[]): Trial {
  const evidence = markUpstreamBug(asRun, oracles, profile)
  const isCrashed = !evidence.concurrent && hasCrashed(evidence.reference)
  const able = oracles.filter((oracle) => oracle.appliesTo?.(evidence, profile) ?? true)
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

/** Waits for both, so that neither still runs when the first failure is thrown. */
async function bothOrNeither<T>(left: Promise<T>, right: Promise<T>): Promise<[T, T]> {
  await Promise.allSettled([left, right])
  return [await left, await right]
}

/**
 * The default number of places in the middle of a plan at which an oracle may send checks. It is low because DuckDB
 * needs a tenth of a second to plan such a query, and many cases find more than one case that is checked everywhere.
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
  /** The subject's profile, where the target is the reference for that subject. */
  readonly profile: Profile | undefined
  readonly watch?: ExecutionObserver
  readonly isAlone?: boolean
  /** Only another history is judged by this one, so only oracles that report upstream bugs predict for it. */
  readonly isOnlyCompared?: boolean
  /** The checks of oracles that ask the subject first are left out. */
  readonly isAskedLater?: boolean
  /** The reference's history of this plan, which saves a run on the target's crash screen. */
  readonly screened?: History
}

/**
 * Executes a plan on one target with the settings of a campaign. Only here the checks and predictions of oracles are
 * added.
 */
export async function execute(plan: Plan, target: Target, side: OneSide): Promise<History> {
  const screened = side.screened ?? (await screenPlan(plan, target, side))
  if (target.crashScreen && screened && hasCrashed(screened)) {
    side.watch?.ended?.()
    return buildWithheldHistory(plan, target.facts)
  }
  const execution = executionOf(plan, target, side)
  const history = await executePlan(plan, target, execution)
  if (execution.limits.isRetried && history.records.some((one) => one.outcomes.some(isTimeout))) {
    const settings = { ...side.settings, retriesHang: false }
    return execute(plan, target, { ...side, settings, scope: undefined })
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

/** How a plan is executed on one target with the settings of a campaign. */
export function executionOf(plan: Plan, target: Target, side: OneSide): Execution {
  const { settings, scope = settings.nextScope(), oracles, profile, watch } = side
  const { programs } = settings
  // A reference of the subject's own kind needs no imitation of the subject.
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
    readState: oracles.some((oracle) => oracle.readsState === true),
    checks: checksOf(plan, target, side),
    watch,
    programs,
    allowedRows:
      profile && isRepeatable(plan) ? createAllowedRowsFinder(profile.unstable) : undefined,
    // Without a profile, the target is the subject.
    ...(profile === undefined && {
      onLost: settings.onLost,
      onStep: settings.onStep,
      onCut: settings.onCut,
      onClients: settings.onClients,
    }),
    everyErrorFailsTransaction: dialect?.statusAfterError === 'postgres',
    batchesAreTransactions: dialect?.batches === 'transaction',
  }
}

/** A query may draw a number from a sequence, also by a view or macro. Then the reference must not be asked again. */
function isRepeatable(plan: Plan): boolean {
  return !statementsOf(plan).some(({ sql }) => /nextval/i.test(sql))
}

/** The checks for a plan. A target with a single node skips those that repeat a check on another node. */
function checksOf(
  plan: Plan,
  { facts }: Target,
  { oracles, settings, isAlone, isAskedLater }: OneSide,
): readonly Check[] {
  const most = settings.checkpointsMax ?? CHECKPOINTS_MAX
  const asking = isAskedLater ? oracles.filter((oracle) => !oracle.asksSubjectFirst) : oracles
  const all = asking.flatMap((oracle) => oracle.checks?.(plan, most, isAlone) ?? [])
  return facts.nodes.length > 1 ? all : all.filter(({ isRepeat }) => !isRepeat)
}

/** The later of two trials of one case, with the mismatches that the oracles found in the earlier one. */
export function withMismatchesOf(earlier: Trial, later: Trial): Trial {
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
export function mismatchOf(trial: Trial): JudgedMismatch | undefined {
  return mismatchesOf(trial)[0]
}

/** All mismatches of the first oracle that found any. Those of later oracles may follow from them. */
export function mismatchesOf({ verdicts }: Trial): readonly JudgedMismatch[] {
  const first = verdicts.find(({ verdict }) => verdict.kind === 'mismatch')
  if (!first) return []
  return mismatchesIn(first.verdict).map((mismatch) => ({ oracle: first.oracle, mismatch }))
}

function faultsText(events: readonly ClientEvent[]): string | undefined {
  const actions = events.flatMap((event) =>
    event.kind === 'fault' && (event.action in UNDONE_BY || event.action === 'cut')
      ? [event.action]
      : [],
  )
  return actions.length === 0 ? undefined : [...new Set(actions)].join(', ')
}
