import type { Case } from '../../core/case.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import { isUnfinished } from '../../core/history.js'
import { type CaseId, type Plan, SCRATCH_DATABASE, statementsOf } from '../../core/plan.js'
import { isDataMismatch, isNewInternalError } from '../../core/severity.js'
import { usesSecondLogin } from '../../core/tenants.js'
import type { Oracle } from '../../core/verdict.js'
import { comparesServers } from '../../core/verdict.js'
import { LONG_SILENCE_MS } from '../../execute/both-sides/answer-times.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import { describeMismatch } from '../../report/headline/describe-mismatch.js'
import { isAbsent } from '../../targets/absent.js'
import {
  checkReferenceStability,
  hasNondeterministicResults,
} from '../excuse/reference-stability.js'
import { attributeBlame } from '../explain/blame/attribute.js'
import { buildFinding } from '../group/finding.js'
import { buildObserved } from '../group/unreduced.js'
import type { FoundMismatch } from '../key/culprit.js'
import { buildOracleQueryFilter, embedOracleQuery } from '../reduce/embed-oracle-query.js'
import { type ReplacedHistory, replaceHistory } from '../reduce/history/replace-history.js'
import { tryTemplates } from '../reduce/repro-templates.js'
import { reduceAndConfirmCase } from '../reduce/shrink.js'
import { buildMismatchSignature, type MismatchSignature } from '../reduce/signature.js'
import { truncateAtMismatch } from '../reduce/up-to-mismatch.js'
import { FindingBudget, RESERVES, spendBudget } from './budget.js'
import {
  computeCandidateTimeoutMs,
  countRuns,
  mergeCounts,
  type ReproductionCounts,
} from './confirm.js'
import { explainStoppedNode } from './control.js'
import { investigateConcurrentRun } from './investigate-run.js'
import type {
  ConfirmedReduction,
  Investigation,
  InvestigationResult,
  ShrinkProgress,
} from './investigation.js'
import { isOnlyLag } from './only-lag.js'
import { findDoubt, isConfirmed, rerun } from './reruns.js'
import { investigateStop } from './stopped-node.js'
import { embedChecksOfEarlierOracles, embedTriggeringChecks } from './triggering-checks.js'

/** The maximum number of confirmation series. A series restarts if a process is killed during it. */
const CONFIRM_SERIES_MAX = 3

/** Consecutive hangs of `SELECT 1` needed to rule out chance. */
const HANGS_IN_A_ROW = 4

/**
 * Investigates a mismatch: checks that the reference agrees with itself, confirms the mismatch,
 * reduces the case, finds the component at fault, and computes the id. A mismatch that needs
 * concurrent clients is only rerun as a whole. One whose control fails is reported as it was observed.
 */
export async function investigateMismatch(
  found: FoundMismatch,
  from: CaseId | undefined,
  sides: Sides,
  given: Investigation,
): Promise<InvestigationResult> {
  if (found.mismatch.code === 'node-stopped') return investigateStop(found, { from, sides }, given)
  const before = explainStoppedNode(found, sides)
  if (before) return buildObserved(found, { from, sides, observed: before })
  const result = await confirmAndReduce(found, from, sides, given)
  // The reruns may have stopped the node, after which they could not reproduce anything.
  const isSure = result.kind !== 'finding' || result.status === 'confirmed'
  const observed = isSure ? undefined : explainStoppedNode(found, sides)
  return observed ? buildObserved(found, { from, sides, observed }) : result
}

async function confirmAndReduce(
  asFound: FoundMismatch,
  from: CaseId | undefined,
  sides: Sides,
  given: Investigation,
): Promise<InvestigationResult> {
  const { rerunBudget = new FindingBudget(given.reduceBudgetMs, given.nowMs) } = given
  const asked = { ...given, rerunBudget }
  const { concurrent } = asFound.trial.evidence
  asked.tell?.(`confirming: ${describeMismatch(asFound.mismatch)}`)
  if (concurrent) return investigateConcurrentRun(asFound, { concurrent, from, sides }, asked)
  const quick = shortenRerunTimeout(asFound, asked)
  const whole = asFound.oracle.checksFollowPlan
    ? asFound
    : await embedOracleQuery(asFound, sides, quick)
  const proceed = (needed: FoundMismatch, earlier?: HistoryStage) =>
    confirmAndReduceFrom({ asFound, whole, needed, from }, sides, deductExecutions(asked, earlier))
  if (asked.shrinking?.keepsWholeCase) return proceed(whole)
  const cut = truncateAtMismatch(whole, sides)
  const replaced = await shortenHistory(cut, sides, { ...quick, rerunBudget })
  const result = replaced?.found && (await proceed(replaced.found, replaced))
  // A shorter case that does not hold up says nothing about the original.
  const holds = result?.kind === 'finding' && (result.reduction || result.status === 'confirmed')
  return addExecutions(holds ? result : await proceed(cut, replaced), replaced)
}

type BudgetedInvestigation = Investigation & { readonly rerunBudget: FindingBudget }

type HistoryStage = ReplacedHistory & { readonly elapsedMs: number }

async function shortenHistory(
  found: FoundMismatch,
  sides: Sides,
  all: BudgetedInvestigation,
): Promise<HistoryStage | undefined> {
  const { rerunBudget, signal, nowMs, shrinking } = all
  if (all.skipsReduction || all.reduceBudgetMs === 0) return undefined
  const deadlineMs = rerunBudget.findDeadline(RESERVES.reduction)
  const task = {
    oracles: selectOraclesUpTo(found, all.oracles),
    settings: enableReferenceRerunsIfUsed(all, found.trial).settings,
    shouldStop: () => signal.aborted || nowMs() > deadlineMs,
    shrinking,
  }
  const startedMs = nowMs()
  const replaced = await rerunBudget.charge(() =>
    ignoreLossOrInterrupt(() => replaceHistory(found, sides, task)),
  )
  return replaced && { ...replaced, elapsedMs: nowMs() - startedMs }
}

function deductExecutions<T extends Investigation>(all: T, earlier: HistoryStage | undefined): T {
  const { shrinking } = all
  if (!earlier || !shrinking) return all
  const maxExecutions = shrinking.maxExecutions && shrinking.maxExecutions - earlier.executions
  const onProgress = ({ case: smallest, executions, recalled }: ShrinkProgress) =>
    shrinking.onProgress?.({
      case: smallest,
      executions: executions + earlier.executions,
      recalled: recalled + earlier.recalled,
    })
  return { ...all, shrinking: { ...shrinking, maxExecutions, onProgress } }
}

function addExecutions(
  result: InvestigationResult,
  earlier: HistoryStage | undefined,
): InvestigationResult {
  if (!earlier || result.kind !== 'finding' || !result.reduction) return result
  const { reduction } = result
  return {
    ...result,
    reduceMs: result.reduceMs + earlier.elapsedMs,
    reduction: {
      ...reduction,
      executions: reduction.executions + earlier.executions,
      recalled: reduction.recalled + earlier.recalled,
      runs: reduction.runs + earlier.runs,
    },
  }
}

/** Earlier oracles must still agree, or else reduction has drifted to a different mismatch. Later oracles are not used. */
function selectOraclesUpTo({ oracle, trial }: FoundMismatch, all: readonly Oracle[]) {
  return comparesServers(oracle, trial.evidence) ? [oracle] : all.slice(0, all.indexOf(oracle) + 1)
}

interface MismatchForms {
  readonly asFound: FoundMismatch
  /** With its oracle's query in the plan. */
  readonly whole: FoundMismatch
  /** The shortest form so far, which is confirmed and reduced. */
  readonly needed: FoundMismatch
  readonly from: CaseId | undefined
}

async function confirmAndReduceFrom(
  { asFound, whole, needed, from }: MismatchForms,
  sides: Sides,
  asked: BudgetedInvestigation,
): Promise<InvestigationResult> {
  const { rerunBudget, tell = () => undefined } = asked
  const quick = shortenRerunTimeout(asFound, asked)
  const perturbed = await quick.perturbed()
  const embedsQueryLast = asFound.oracle.checksFollowPlan === true
  const { found, doubt } = await checkReferenceStability(needed, sides, {
    settings: quick.settings,
    oracles: quick.oracles,
    perturbed,
  })
  if (!found) return { kind: 'doubtful', because: doubt }
  const all = enableReferenceRerunsIfUsed(quick, found.trial)
  const isOfNodes = comparesServers(found.oracle, found.trial.evidence)
  const oracles = selectOraclesUpTo(found, all.oracles)
  const investigation: Investigation = { ...all, oracles, perturbed: async () => perturbed }
  const signature = buildMismatchSignature(found, sides.profile)
  const first = await confirmUndisturbed(found.trial.evidence.plan, signature, sides, investigation)
  if (first.failedControl)
    return buildObserved(asFound, { from, sides, observed: first.failedControl })
  const triggered = first.seen === 0 && (await embedTriggeringChecks(asFound, sides, investigation))
  if (triggered) return investigateMismatch(triggered, from, sides, asked)
  const original: Case = { header: { from }, plan: whole.trial.evidence.plan }
  const upToHere: Case = { ...original, plan: found.trial.evidence.plan }
  tell('trying simpler cases')
  const startedMs = all.nowMs()
  const deadlineMs = rerunBudget.findDeadline(RESERVES.reduction)
  const seen = { original: upToHere, signature, first, deadlineMs }
  const { easy, small } =
    (await rerunBudget.charge(async () => {
      if (asked.skipsReduction) return undefined
      // A journal must not store a candidate that the budget has cut off, and its reduction stops by itself.
      const settings = asked.shrinking?.journal ? all.settings : rerunBudget.limit(all.settings)
      const limited = { ...investigation, settings }
      const easy = await reproduceInTrivialCase(found, seen, { sides, all: { ...all, settings } })
      const reduced = easy ?? (await reduceConfirmed(seen, sides, limited))
      const isLag = reduced && isOfNodes && (await isOnlyLag(reduced, sides, limited))
      return { easy, small: isLag ? undefined : reduced }
    })) ?? {}
  // A candidate may have broken the server, after which every later one seemed to reproduce.
  const isSpoiled = small?.runs.failedControl !== undefined
  if (isSpoiled) return buildFinding(found, { sides, from, runs: first })
  const shrunk =
    small && embedsQueryLast
      ? await embedQueryAfterReduction(small, found.oracle, sides, all)
      : small
  const reduceMs = all.nowMs() - startedMs
  const start = { ...found, oracle: easy?.oracle ?? found.oracle }
  const isReliable = first.seen > 0 && first.seen === first.of
  const embedded =
    isReliable &&
    (await spendBudget(investigation, (settings) =>
      embedChecksOfEarlierOracles({ ...start, ...shrunk?.shown, oracle: start.oracle }, sides, {
        ...investigation,
        settings,
      }),
    ))
  if (embedded) {
    // The journal's entries refer to the case without the added steps.
    const shrinking = { ...asked.shrinking, journal: undefined }
    const again = { ...asked, oracles: embedded.oracles, shrinking }
    return investigateMismatch(embedded.found, from, sides, again)
  }
  return concludeInvestigation(start, { ...seen, original, shrunk, reduceMs, sides }, investigation)
}

async function embedQueryAfterReduction(
  small: ConfirmedReduction,
  oracle: Oracle,
  sides: Sides,
  all: Investigation,
): Promise<ConfirmedReduction> {
  const { reduction, shown } = small
  const asked = await embedOracleQuery({ ...shown, oracle }, sides, all)
  const { plan } = asked.trial.evidence
  return { ...small, shown: asked, reduction: { ...reduction, case: { ...reduction.case, plan } } }
}

/** Makes reruns exclude nondeterministic reference results if the trial did. */
export function enableReferenceRerunsIfUsed(
  all: Investigation,
  { evidence }: Trial,
): Investigation {
  if (!hasNondeterministicResults(evidence)) return all
  return { ...all, settings: { ...all.settings, repeatsReference: true } }
}

/** Shortens the timeout, because repeating a hang with the user's own timeout would take up most of a run. */
export function shortenRerunTimeout(
  found: Pick<FoundMismatch, 'trial' | 'mismatch'>,
  all: Investigation,
): Investigation {
  const isHang = found.mismatch.mismatch === 'hang'
  if (!isHang && found.trial.evidence.concurrent) return all
  const { settings } = all
  // A server that hangs occasionally also does so in reruns of other mismatches.
  const leastMs = isHang ? 0 : Math.min(settings.timeoutMs, LONG_SILENCE_MS)
  const timeoutMs = Math.max(
    leastMs,
    computeCandidateTimeoutMs(settings.timeoutMs, { last: found }),
  )
  return {
    ...all,
    settings: {
      ...settings,
      timeoutMs,
      retriesHang: !isUnanswered(found.mismatch),
      isLagWaitShort: true,
    },
  }
}

/**
 * Tries to reproduce a finding in trivial cases first, unless it is in an oracle's query. This also
 * covers a mismatch that only seems flaky because another bug sometimes ends its case early.
 */
async function reproduceInTrivialCase(
  found: FoundMismatch,
  { original, first, deadlineMs }: ConfirmedCase,
  { sides, all }: { readonly sides: Sides; readonly all: Investigation },
): Promise<(ConfirmedReduction & Pick<FoundMismatch, 'oracle'>) | undefined> {
  const isSure = first.seen === first.of
  if (usesSecondLogin(original.plan)) return undefined
  if (all.reduceBudgetMs === 0 || buildOracleQueryFilter(original.plan)) return undefined
  const {
    shown,
    executions,
    tries = 1,
  } = await tryTemplates(found, sides.profile, {
    isFlaky: !isSure,
    run: (plan) => tryPlan(plan, sides, all.oracles, all.settings),
    // Keep some of the budget for reduction, so that an interrupted reduction makes progress when it resumes.
    shouldStop: () => all.signal.aborted || all.nowMs() > deadlineMs - all.reduceBudgetMs / 3,
  })
  if (!shown) return undefined
  // A different oracle may have reported the trivial case.
  const { oracle, mismatch, trial } = shown
  const { plan } = trial.evidence
  const oracles = all.oracles.slice(0, all.oracles.indexOf(oracle) + 1)
  const signature = buildMismatchSignature(shown, sides.profile)
  // A single plain query cannot get smaller, and each unanswered run costs a timeout.
  if (isUnanswered(mismatch) && plan.steps.length === 1) {
    const counts = { executions, recalled: 0, runs: executions }
    const reduction = { ...counts, case: { ...original, plan }, minimal: true, mattered: [] }
    const tiers = { reference: 0, subject: executions }
    const isOfAny = mismatch.mismatch === 'hang' && statementsOf(plan)[0]?.sql === 'SELECT 1'
    const start = isOfAny ? { ...first, seen: 1, of: tries } : first
    const again = () => countRuns(plan, signature, sides, { ...all, oracles, times: 1 })
    const more = await rerun(() => ignoreLossOrInterrupt(again), {
      runsMax: isOfAny && tries === 1 ? HANGS_IN_A_ROW - 1 : 0,
      isDecided: (done) => done.at(-1)?.seen === 0,
    })
    const runs = mergeCounts(start, ...more)
    return { reduction, tiers, runs, shown, oracle }
  }
  const runs = isSure
    ? { ...first, last: shown }
    : await confirmUndisturbed(plan, signature, sides, { ...all, oracles })
  if (runs.seen < runs.of) return undefined
  const seen = { original: { ...original, plan }, signature, first: runs, deadlineMs }
  const shrunk = await reduceConfirmed(seen, sides, { ...all, oracles })
  if (!shrunk) return undefined
  const reduction = { ...shrunk.reduction, executions: shrunk.reduction.executions + executions }
  return { ...shrunk, reduction, oracle }
}

interface ConfirmedCase {
  readonly original: Case
  readonly signature: MismatchSignature
  readonly first: ReproductionCounts
  readonly deadlineMs: number
}

async function reduceConfirmed(
  { original, signature, first, deadlineMs }: ConfirmedCase,
  sides: Sides,
  investigation: Investigation,
): Promise<ConfirmedReduction | undefined> {
  const { reduceBudgetMs, nowMs, signal, settings, oracles, shrinking, tell } = investigation
  if (isUnconfirmed(first) || reduceBudgetMs === 0) return undefined
  const grammar = await investigation.grammar?.()
  const shouldStop = () => signal.aborted || nowMs() > deadlineMs
  const limited = { ...settings, timeoutMs: computeCandidateTimeoutMs(settings.timeoutMs, first) }
  const task = { original, signature, runs: first, oracles, grammar, shouldStop, settings: limited }
  tell?.('reducing')
  const onProgress = (progress: ShrinkProgress) => {
    shrinking?.onProgress?.(progress)
    const { steps } = progress.case.plan
    tell?.(`reducing: ${steps.length} steps after ${progress.executions} executions`)
  }
  return reduceAndConfirmCase(task, sides, { ...shrinking, onProgress })
}

async function concludeInvestigation(
  found: FoundMismatch,
  {
    original,
    first,
    shrunk,
    reduceMs,
    sides,
  }: ConfirmedCase & {
    readonly shrunk: ConfirmedReduction | undefined
    readonly reduceMs: number
    readonly sides: Sides
  },
  investigation: Investigation,
): Promise<InvestigationResult> {
  const counted = countOriginalRun(shrunk?.runs ?? first, found, sides, investigation)
  const shown = { ...found, ...shrunk?.shown, oracle: found.oracle }
  const { reduction, tiers } = shrunk ?? {}
  // It is unknown which of the original's features the reduced case still has, but a safety rule
  // needs this one.
  const features = original.plan.features.filter((one) => one === SCRATCH_DATABASE)
  const plan = reduction ? { ...reduction.case.plan, features } : found.trial.evidence.plan
  const runs = { ...counted, instead: first.instead }
  const finding = buildFinding(shown, { sides, from: original.header.from, plan, runs, reduction })
  investigation.tell?.('finding the component at fault')
  const isUnseen = !shrunk && isUnconfirmed(first)
  const attribution =
    isUnseen ||
    investigation.reduceBudgetMs === 0 ||
    found.oracle.readsLog ||
    usesSecondLogin(plan) ||
    hasFaultSteps(plan)
      ? undefined
      : await attributeBlame({ ...shown, isFlaky: finding.status === 'flaky' }, sides, {
          ...investigation,
          perturbed: await investigation.perturbed(),
        })
  const whole = { ...finding.case, plan: original.plan }
  return { ...finding, tiers, reduceMs, original: whole, attribution }
}

/**
 * Counts the original run of a mismatch that did not reproduce. The reference returns the right
 * result every time, so one wrong result, closed connection or internal error is a flaky bug. A busy
 * machine can cause a single timeout, and one of goldeneye's own processes that is killed during the case can
 * cause anything but an internal error.
 */
function countOriginalRun(
  counted: ReproductionCounts,
  { oracle, mismatch, trial }: FoundMismatch,
  { reference }: Sides,
  { disturbances = () => 0 }: Investigation,
): ReproductionCounts {
  const kind = mismatch.mismatch
  // A sanitizer may report a bug only once per process, and no busy machine makes a response endless.
  const isCertain =
    kind === 'server-report' || mismatch.code === 'endless-response' || isNewInternalError(mismatch)
  const isData = isDataMismatch(kind)
  const isUnchecked = kind !== 'crash' && !isData && isAbsent(reference.facts)
  const { records } = trial.evidence.subject
  const [first] = records
  const wasDown = first?.outcomes.some((one) => one.kind === 'unknown' && one.isSent === false)
  // A kill can explain wrong data only after the case has lost a connection to it.
  const isStruck =
    disturbances(wasDown ? undefined : first?.invokedNs) > 0 &&
    (!isData || records.slice(0, mismatch.stepIndex).some(isUnfinished))
  const doubt = findDoubt(oracle, !isCertain && (kind === 'hang' || isUnchecked || isStruck))
  if (!isUnconfirmed(counted) || !isConfirmed(doubt, counted)) return counted
  return { ...counted, seen: 1, of: counted.of + 1 }
}

function isUnconfirmed({ seen, of }: ReproductionCounts): boolean {
  return seen === 0 && of > 0
}

/**
 * Confirms a mismatch. If only some runs reproduce it and a process was killed meanwhile,
 * the series is inconclusive and starts again.
 */
async function confirmUndisturbed(
  plan: Plan,
  signature: MismatchSignature,
  sides: Sides,
  investigation: Investigation,
): Promise<ReproductionCounts> {
  const { disturbances = () => 0, confirm: times, extraConfirmRuns, signal } = investigation
  const runSeries = async () => {
    const before = disturbances()
    const counts = await countRuns(plan, signature, sides, { ...investigation, times })
    return { counts, isClear: [0, counts.of].includes(counts.seen) || disturbances() === before }
  }
  const series = await rerun(runSeries, {
    runsMax: CONFIRM_SERIES_MAX,
    isDecided: (done) => done.some(({ isClear }) => isClear),
  })
  const all = mergeCounts(...series.slice(-1).map(({ counts }) => counts))
  if (all.seen > 0 || times === 0 || !extraConfirmRuns) return all
  const extended = { ...investigation, times: extraConfirmRuns, shouldStop: () => signal.aborted }
  return mergeCounts(all, await countRuns(plan, signature, sides, extended))
}
