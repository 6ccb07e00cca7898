import { createAllowedRowsFinder } from '../../compare/determined/allowed/allowed-rows.js'
import { findFinalDrops, listRequiredReads } from '../../compare/required/table-reads.js'
import type { Check } from '../../core/check.js'
import { ConsentMissing } from '../../core/errors.js'
import { explainMissingConsent } from '../../core/fault-consent.js'
import { findFaultClient, hasFaultSteps } from '../../core/fault-step.js'
import type { Evidence, History } from '../../core/history.js'
import { isTimeout } from '../../core/outcome.js'
import { type Plan, statementsOf, WALK } from '../../core/plan.js'
import type { Prediction } from '../../core/prediction.js'
import type { Profile } from '../../core/profile.js'
import { comparesOnlyNodes } from '../../core/replicas.js'
import { IN_PROCESS, type Scope, type Target } from '../../core/target.js'
import { FAILOVER_ORACLE, NODE_ORACLE, type Oracle } from '../../core/verdict.js'
import { isAbsent } from '../../targets/absent.js'
import { getEvaluator } from '../../targets/duckdb/evaluate.js'
import { quack } from '../../targets/profile/quack.js'
import { repeatAfterAbortedLookup } from '../allowed-rows.js'
import { type Execution, type ExecutionObserver, executePlan } from '../execute.js'
import { holdLockDuring, listLockedSteps } from '../sharing/locked-steps.js'
import { EarlierReplies } from './earlier-replies.js'
import { followReference, listOracleChecks } from './oracle-checks.js'
import { executeWithRejections } from './permitted-rejections.js'
import { buildWithheldHistory, hasCrashed } from './reference-crash.js'
import { listRetriedRuns } from './retried-runs.js'
import { selectOraclesForLogins, selectTargetForLogins } from './tenants.js'
import { rerunAfterTransientErrors } from './transient-errors.js'
import type { Sides, TrialSettings } from './trial-settings.js'
import {
  hasUnfinishedState,
  listUnasked,
  listUnfinishedChecks,
  listUnfinishedSteps,
} from './withheld.js'

/** Runs a plan on the target's crash screen. Concurrent clients cannot be screened: their statements depend on the target's results. */
export async function runOnCrashScreen(
  plan: Plan,
  { crashScreen }: Target,
  { settings, oracles, readsLike }: OneSide,
): Promise<History | undefined> {
  if (!crashScreen || plan.clients) return undefined
  const { reference, profile } = crashScreen
  return executeOnTarget(plan, reference, {
    settings,
    oracles,
    profile,
    readsLike,
    isOnlyCompared: true,
  })
}

export function selectOraclesForPlan(plan: Plan, oracles: readonly Oracle[]): readonly Oracle[] {
  if (!comparesOnlyNodes(plan)) return selectOraclesForLogins(plan, oracles)
  return oracles.filter(
    ({ name, readsLog }) => name === NODE_ORACLE || name === FAILOVER_ORACLE || readsLog,
  )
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
  /** Set for the serial replay of concurrent clients, which has no earlier states to compare with. */
  readonly readsOnlyAtEnd?: boolean
  /** The plan with whose history this one is compared, if some steps differ. It decides when tables are read. */
  readonly readsLike?: Plan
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

export type BothSides = Readonly<Record<'asReference' | 'asSubject', OneSide>>

/** How each side executes a plan, in the same new scope. */
export function describeBothSides(
  { reference, profile }: Sides,
  oracles: readonly Oracle[],
  settings: TrialSettings,
): BothSides {
  const { watches } = settings
  const scope = settings.nextScope()
  const common = { scope, settings, oracles, isAlone: isAbsent(reference.facts) }
  return {
    asReference: { ...common, profile, watch: watches?.reference, isOnlyCompared: true },
    asSubject: { ...common, profile: undefined, watch: watches?.subject },
  }
}

/**
 * Executes a plan on one target with the campaign's settings. This is the only place that adds the
 * oracles' checks and predictions.
 */
export async function executeOnTarget(plan: Plan, on: Target, asked: OneSide): Promise<History> {
  const target = selectTargetForLogins(plan, on, asked.profile !== undefined)
  const lack = explainMissingConsent(plan, on)
  if (lack !== undefined) throw new ConsentMissing(lack)
  const side = { ...asked, oracles: selectOraclesForPlan(plan, asked.oracles) }
  const screened = side.screened ?? (await runOnCrashScreen(plan, target, side))
  if (target.crashScreen && screened && hasCrashed(screened)) {
    side.watch?.ended?.()
    return buildWithheldHistory(plan, target.facts)
  }
  const execution = buildExecutionOptions(plan, target, { ...side, screened })
  const lock = target.crashScreen && side.settings.catalogLock
  const withLock = (watch: OneSide['watch']) =>
    lock && screened
      ? holdLockDuring(listLockedSteps(plan, screened, execution.checks ?? []), lock, watch)
      : watch
  const replyJudge = createReplyJudge(plan, target, { ...side, screened })
  const executeOnce = (isFirst: boolean) =>
    repeatAfterAbortedLookup((mayAsk, isUnaborted) =>
      executePlan(plan, target, {
        ...execution,
        ...(isFirst && { replyJudge }),
        ...(!(isFirst && isUnaborted) && { scope: side.settings.nextScope() }),
        watch: withLock(isFirst && isUnaborted ? side.watch : undefined),
        mayAskInTransaction: side.settings.watches?.isLockstep ? undefined : mayAsk,
      }),
    )
  const execute = () => executeOnce(true)
  const outlast = execution.injectsFaults && hasFaultSteps(plan) && side.settings.outlastTimeLimit
  const hasty = await (outlast ? outlast(execute) : execute())
  const first = hasty.staleReply ? await executeOnce(false) : hasty
  // A rerun would repeat the faults, and would leave a side that advances in lockstep behind.
  const ran =
    hasFaultSteps(plan) || side.settings.watches?.isLockstep
      ? first
      : await rerunAfterTransientErrors(first, screened, () => executeOnce(false))
  // The steps before a stale reply are judged too, and above all the state that they left.
  const isJudged = hasty.staleReply && side.settings.staleRuns !== 'discard'
  const unasked = [
    ...listUnasked(plan, ran, screened),
    ...(isJudged && replyJudge ? await replyJudge.listUnexplained(hasty) : []),
  ]
  const earlier = [...(isJudged ? [hasty] : []), ...(ran.rejectedRuns ?? [])]
  const others = [...earlier, ...[...earlier, ran].flatMap(listRetriedRuns)]
  const history = {
    ...ran,
    ...(unasked.length > 0 && { unasked }),
    ...(others.length > 0 && { rejectedRuns: others }),
  }
  if (execution.limits.isRetried && history.records.some((one) => one.outcomes.some(isTimeout))) {
    const settings = { ...side.settings, retriesHang: false }
    return executeOnTarget(plan, target, { ...side, settings, scope: undefined })
  }
  if (plan.clients || isAbsent(target.facts)) return history
  const predict = (run: History) =>
    addPredictions(run, { plan: keepExecutedSteps(plan, run), target, side })
  if (!history.rejectedRuns) return predict(history)
  const rejectedRuns: History[] = []
  for (const run of history.rejectedRuns) rejectedRuns.push(await predict(run))
  return predict({ ...history, rejectedRuns })
}

/** A stale reply needs a rerun, which would repeat faults and lose an observer. Triage expects unexpected replies. */
function createReplyJudge(plan: Plan, target: Target, side: OneSide): EarlierReplies | undefined {
  const { settings, screened, watch } = side
  const isPlain = !hasFaultSteps(plan) && !target.writersWait && (!watch || watch.isPassive)
  const waits = settings.staleRuns === 'avoid' || settings.onTrial || settings.isLagWaitShort
  if (!target.crashScreen || !screened || !isPlain || waits) return undefined
  const { reference, profile } = target.crashScreen
  return new EarlierReplies({
    plan,
    reference: screened,
    profile,
    maxLagMs: target.facts.topology?.maxLagMs ?? 0,
    runReference: (one, options) => {
      const oracles = options?.readsState ? side.oracles.filter(({ readsState }) => readsState) : []
      return executeOnTarget(one, reference, { settings, oracles, profile })
    },
  })
}

/** Returns the plan itself, unless the execution ended at a difference. */
export function keepExecutedSteps(plan: Plan, { records: { length } }: History): Plan {
  return length < plan.steps.length ? { ...plan, steps: plan.steps.slice(0, length) } : plan
}

async function addPredictions(
  history: History,
  { plan, target, side }: { readonly plan: Plan; readonly target: Target; readonly side: OneSide },
): Promise<History> {
  const evaluate = async (sql: string) => getEvaluator(await target.findLibrary?.())(sql)
  const predictions = new Map<string, readonly Prediction[]>()
  for (const oracle of side.oracles) {
    if (side.isOnlyCompared && !oracle.reportsUpstream) continue
    const made = await oracle.predict?.(plan, history, evaluate)
    if (made) predictions.set(oracle.name, made)
  }
  return predictions.size > 0 ? { ...history, predictions } : history
}

/** Builds the options for executing a plan on one target. */
export function buildExecutionOptions(plan: Plan, target: Target, side: OneSide): Execution {
  const { settings, scope = settings.nextScope(), oracles, profile, watch, screened } = side
  const { programs } = settings
  // A reference with the same profile as the subject does not need to emulate it.
  const dialect = target.facts.profile === profile?.name ? undefined : profile
  const isRetried = settings.retriesHang && !profile && !plan.clients && !target.writersWait
  const unfinished = new Set(listUnfinishedChecks(screened).map(({ statement }) => statement.sql))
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
    ...(settings.stopsAfterFailedSetup &&
      !plan.clients &&
      !hasFaultSteps(plan) && { expectedSetup: screened?.records }),
    expected: screened?.records,
    withheldSteps: listUnfinishedSteps(plan, screened),
    earlierReads: side.readsOnlyAtEnd
      ? undefined
      : {
          tables: listRequiredReads(side.readsLike ?? plan, target.facts),
          finalDrops: findFinalDrops(plan),
          reference: screened?.state[0]?.kind === 'state' ? screened : undefined,
        },
    readState:
      !hasUnfinishedState(screened) &&
      oracles.some(
        ({ readsState, name }) =>
          readsState &&
          // After a fault, the case's own node may be the wrong one, which only the reference shows.
          (name !== NODE_ORACLE || target.facts.nodes.length > 1 || hasFaultSteps(plan)),
      ),
    stateOptions: {
      volatileColumns: plan.volatileColumns,
      missingCatalog: profile?.missingCatalog,
      ...((hasFaultSteps(plan) || findFaultClient(plan)) && { isAfterFault: true }),
      expected: side.isAlone ? [] : (screened?.state ?? 'unknown'),
      isLagWaitShort: settings.isLagWaitShort,
      waitAside: settings.waitAside,
      signal: settings.signal,
    },
    checks: collectOracleChecks(plan, target, side)
      .flatMap((one) => followReference(one, screened))
      .filter(({ statement }) => !unfinished.has(statement.sql)),
    watch,
    programs,
    allowedRows:
      profile && isRepeatable(plan) ? createAllowedRowsFinder(profile.unstable) : undefined,
    // Without a profile, the target is the subject.
    ...(profile === undefined && {
      runsProtocolTests: true,
      injectsFaults: true,
      endsAtDifference:
        settings.endsWalkAtDifference &&
        plan.features.includes(WALK) &&
        !hasFaultSteps(plan) &&
        oracles.some(({ name }) => name === NODE_ORACLE),
      onLost: settings.onLost,
      onStep: settings.onStep,
      onCut: settings.onCut,
      awaitResponse: settings.awaitResponse,
      onClients: settings.onClients,
      isTimeUp: settings.isTimeUp,
    }),
    everyErrorFailsTransaction: dialect?.statusAfterError === 'postgres',
    ignoresExtensionSettings: profile !== undefined && target.facts.duckdb !== undefined,
    getsTranslations: target.facts.address === IN_PROCESS || target.facts.profile === quack.name,
    countsUpdatedRowsOnce: dialect?.sql === 'postgres' && target.facts.duckdb !== undefined,
    batchesAreTransactions: dialect?.batches === 'transaction',
  }
}

/**
 * A query may advance a sequence, even through a view or macro. In that case it must not be rerun
 * on the reference. No query evaluates a column's default, such as the one that replaces a random UUID.
 */
function isRepeatable(plan: Plan): boolean {
  return !statementsOf(plan).some(({ sql }) =>
    /nextval(?<!\bDEFAULT(?:[\s(]|md5)*nextval)/i.test(sql),
  )
}

/** The checks for a plan. A target with a single node skips those that repeat a check on another node. */
export function collectOracleChecks(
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

/** Runs the plan of some evidence again, with the same rejections and the same choices of rows. */
export function repeatAsReference(
  evidence: Evidence,
  target: Target,
  side: OneSide,
): Promise<History> {
  return executeWithRejections(evidence, (plan) => executeOnTarget(plan, target, side))
}
