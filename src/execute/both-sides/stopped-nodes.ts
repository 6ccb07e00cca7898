import { defineOracle } from '../../compare/define.js'
import { clipLine } from '../../core/clip.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import { findFaultClient, hasFaultSteps } from '../../core/fault-step.js'
import { buildGap } from '../../core/gap.js'
import type { Evidence } from '../../core/history.js'
import { type Plan, statementAt } from '../../core/plan.js'
import { isFatalMismatch } from '../../core/severity.js'
import type { Target } from '../../core/target.js'
import {
  agree,
  buildInconclusive,
  type Mismatch,
  mismatchesIn,
  NODE_ORACLE,
  type Oracle,
  type Verdict,
  verdictOf,
} from '../../core/verdict.js'
import { findFirstMissedWrite } from './controls/missed-write.js'
import { type NodeStop, ServerWatch } from './controls/server-watch.js'
import { ignoreLossOrInterrupt } from './cut-short.js'
import { buildWithheldHistory } from './reference-crash.js'
import { isolateReference } from './shared-mismatches.js'
import type { Sides, Trial, TrialSettings } from './trial-settings.js'

interface WatchedRun {
  readonly plan: Plan
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
  readonly judge: (evidence: Evidence) => Trial
}

/** Receives the listener that must follow the subject's steps. */
type Execute = (onStep: TrialSettings['onStep']) => Promise<readonly Trial[]>

/**
 * Executes a plan, and sends the replication control if the nodes then differ. A node that has stopped is logged once,
 * as an execution of its own, and no result that depends on it is judged. A command without a ledger gets it as the result.
 */
export async function executeWatched(run: WatchedRun, execute: Execute): Promise<readonly Trial[]> {
  const { plan, sides } = run
  const { subject } = sides
  const watch = ServerWatch.of(subject)
  if (watch && subject.facts.topology?.tables === 'replicated')
    return executeOnCluster(run, watch, execute)
  const trials = await execute(undefined)
  for (const { evidence } of plan.clients ? [] : trials) watch?.learnStatements(evidence)
  return trials
}

async function executeOnCluster(run: WatchedRun, watch: ServerWatch, execute: Execute) {
  const { plan, sides, settings } = run
  const { subject } = sides
  const { observer, timeoutMs, signal, outlastTimeLimit = (work) => work() } = settings
  if (observer)
    watch.onStop = (stop) => observer.ledger.add(buildStopTrial(stop, subject), observer.from)
  watch.findMissedStep = (stop, suspects) =>
    ignoreLossOrInterrupt(() => findFirstMissedWrite(stop, suspects, run))
  rejectUnusableCluster(watch, subject)
  const hasFaults = hasFaultSteps(plan) || findFaultClient(plan) !== undefined
  // With one node lost, a fault could take away the majority.
  if (hasFaults && watch.stops.length > 0) return [buildWithheldTrial(run, watch)]
  const suspect = watch.begin(plan)
  const trials = await execute(({ records }) => {
    suspect.sent = { plan, records }
  }).finally(() => {
    suspect.endedNs = settings.nowNs()
  })
  const evidence = trials[0]?.evidence
  if (evidence) watch.learnStatements(evidence)
  const differs = evidence && watch.learnReplication(suspect, evidence, subject)
  const nodes = evidence?.subject.state.map(({ node }) => node) ?? []
  const isExplained = nodes.some((node) => watch.stoppedNodes.includes(node))
  // The recovery from a fault has its own oracle.
  if (differs && !isExplained && !hasFaults)
    await ignoreLossOrInterrupt(() =>
      outlastTimeLimit(() => watch.checkNodes(subject, { timeoutMs, signal }, nodes[0])),
    )
  if (watch.stops.length === 0) return trials
  if (watch.needsAllNodes) rejectUnusableCluster(watch, subject)
  const stops = watch.stops.filter(({ atNs }) => atNs >= suspect.startedNs)
  if (stops[0] && !watch.onStop) return [buildStopTrial(stops[0], subject)]
  const used = stops.flatMap((stop) => stop.nodes)
  return trials.map((trial) =>
    addGap(used.length > 0 ? dropNodes(trial, used, run) : trial, run, watch),
  )
}

const STATEMENTS_NAMED_MAX = 5
const STATEMENT_LENGTH_MAX = 80

function rejectUnusableCluster(
  { stops: [stop], needsAllNodes }: ServerWatch,
  { facts }: Target,
): void {
  if (!stop) return
  const message = describeStop(stop.nodes)
  // An entry point may send any session to that node.
  if (!needsAllNodes && facts.topology?.hasEntry) throw new TargetLost(facts.name, message)
  if (!needsAllNodes) return
  const { sent, missedStep } = stop
  const suspectSteps = missedStep === undefined ? (stop.suspectSteps ?? []) : [missedStep]
  const named = suspectSteps
    .slice(0, STATEMENTS_NAMED_MAX)
    .map((at) => clipLine(statementAt(sent.plan, at)?.sql ?? '', STATEMENT_LENGTH_MAX))
  const more = suspectSteps.length - named.length
  const lines = [...named, ...(more > 0 ? [`and ${more} more`] : [])]
  throw new UsageError(
    `nothing was recorded, because ${message}; ${missedStep === undefined ? 'the writes since the nodes last agreed' : 'the first write that it lacks'}: ${lines.join('; ')}`,
    'repair the node and fix the bug, or record other workloads; run reports all these statements as a finding',
  )
}

export function describeStop(nodes: readonly string[]): string {
  return `node${nodes.length > 1 ? 's' : ''} ${nodes.join(', ')} stopped applying writes`
}

export function buildStopTrial(
  { nodes, home, sent, suspectSteps, missedStep }: NodeStop,
  { facts }: Target,
  isMinimal = false,
): Trial {
  const { plan, records } = sent
  const verdict: Mismatch = {
    kind: 'mismatch',
    mismatch: 'nodes',
    code: 'node-stopped',
    // Only the statements of a minimal case belong in the id.
    facts: {
      nodes: [home, ...nodes],
      ...(!isMinimal && { operations: [], suspectSteps, missedStep }),
    },
    stepIndex: undefined,
    summary: describeStop(nodes),
    reference: `a later CREATE TABLE and INSERT through ${home} arrive, as earlier writes did`,
    subject: `they never reach ${nodes.join(', ')}`,
    ignored: [],
  }
  const evidence: Evidence = {
    ...isolateReference({ plan, reference: { target: facts, records, state: [] } }),
    // No result of the reference matters, so it need not run again.
    unrepeated: { answers: [], objects: [] },
  }
  const oracle = defineOracle({
    name: NODE_ORACLE,
    summary: 'A node that has applied writes keeps applying them.',
    judgesSubjectAlone: true,
    // The control has given this verdict, which no history shows.
    judge: (judged) => (judged.plan === plan ? verdict : agree()),
  })
  return { evidence, verdicts: [{ oracle, verdict }] }
}

/** Whether a session may have run on one of these nodes. The history of concurrent clients does not say. */
export function mayHaveUsed({ subject, concurrent }: Evidence, nodes: readonly string[]): boolean {
  if (concurrent || subject.target.topology?.hasEntry) return true
  return [...(subject.sessionNodes?.values() ?? [])].some((node) => nodes.includes(node))
}

/** Judges an execution that began before the stop was known. */
function dropNodes(trial: Trial, nodes: readonly string[], { judge }: WatchedRun): Trial {
  const { evidence } = trial
  const state = evidence.subject.state.filter(({ node }) => !nodes.includes(node))
  const rest = { ...trial, ...judge({ ...evidence, subject: { ...evidence.subject, state } }) }
  if (!mayHaveUsed(evidence, nodes)) return rest
  const mask = (verdict: Verdict): Verdict => {
    if (verdict.kind !== 'mismatch') return verdict
    const fatal = mismatchesIn(verdict).filter(isFatalMismatch)
    return fatal.length > 0 ? verdictOf(fatal, verdict.ignored) : buildMasked(nodes, 'a case')
  }
  return { ...rest, verdicts: rest.verdicts.map((one) => ({ ...one, verdict: mask(one.verdict) })) }
}

function buildMasked(nodes: readonly string[], what: string): Verdict {
  const because = describeStop(nodes)
  return buildInconclusive(because, [buildGap('masked', 'case', what, because)])
}

const AGREEMENT = 'the agreement of the nodes'

/** Whether a verdict is inconclusive only because of a stop, which has failed the command already. */
export function isMaskedByStop({ ignored }: Verdict): boolean {
  return ignored.some(({ reason, what }) => reason === 'masked' && what === AGREEMENT)
}

/** Agreement of the remaining nodes does not show that the case is replicated. */
function addGap(trial: Trial, { oracles }: WatchedRun, { stoppedNodes }: ServerWatch): Trial {
  const oracle = oracles.find(({ name }) => name === NODE_ORACLE)
  const own = trial.verdicts.find((one) => one.oracle === oracle)
  if (!oracle || own?.verdict.kind === 'mismatch') return trial
  const verdict = buildMasked(stoppedNodes, AGREEMENT)
  return {
    ...trial,
    verdicts: [...trial.verdicts.filter((one) => one !== own), { oracle, verdict }],
    notJudgedBy: trial.notJudgedBy?.filter((one) => one !== oracle),
  }
}

function buildWithheldTrial({ plan, sides, oracles }: WatchedRun, watch: ServerWatch): Trial {
  const because = describeStop(watch.stoppedNodes)
  const withhold = ({ facts }: Target) => buildWithheldHistory(plan, facts, because)
  const verdict = buildMasked(watch.stoppedNodes, 'a case with faults')
  return {
    evidence: { plan, reference: withhold(sides.reference), subject: withhold(sides.subject) },
    verdicts: oracles.map((oracle) => ({ oracle, verdict })),
  }
}
