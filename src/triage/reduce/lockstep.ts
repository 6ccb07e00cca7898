import { isOutage } from '../../compare/outage.js'
import type { ClientEvent } from '../../core/client.js'
import type { Concurrent, History } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import { toStatementStep } from '../../core/plan.js'
import { isDataMismatch } from '../../core/severity.js'
import { LONG_SILENCE_MS } from '../../execute/both-sides/answer-times.js'
import { judgeWithOracles, tryPlan } from '../../execute/both-sides/trial.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import type { TriageContext } from '../confirm/isolate.js'
import { isMissedConflict } from '../explain/symptoms.js'
import { hasReconnected, listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import type { FoundMismatch } from '../key/culprit.js'
import { isReportingDifference } from '../key/key.js'
import { truncateEvidenceAfterStep } from './up-to-mismatch.js'

/**
 * The approximate limit on replayed statements. Thousands would take minutes and could not be
 * reduced in time.
 */
const STATEMENTS_MAX = 500

/** A serial replay, and the difference in it that may explain the concurrent clients' mismatch. */
export type Replay = Pick<WaitingDifference, 'trial' | 'difference'>

/**
 * Replays the clients one after another. A mismatch that still appears is a bug in a statement and
 * does not need concurrency.
 */
export async function replaySerially(
  {
    trial: { evidence },
    oracle,
    mismatch: { stepIndex, code, summary, mismatch: kind },
  }: FoundMismatch,
  context: TriageContext,
): Promise<Replay | undefined> {
  const { plan, concurrent } = evidence
  if (!concurrent || oracle.needsRepetition) return undefined
  const isInOrder = stepIndex !== undefined || concurrent.positions.some((at) => at !== undefined)
  const events = orderEventsByClient(concurrent)
  const steps = isInOrder
    ? plan.steps.slice(0, Math.min(STATEMENTS_MAX, (stepIndex ?? Infinity) + 1))
    : [...plan.steps, ...events.filter((one) => one.kind === 'statement').map(toStatementStep)]
  const { trial, all } = await runReplay({ ...plan, steps }, context)
  // Ignore reporting differences: a wrong tag appears in every replay and does not explain a lost
  // commit. Binary sent instead of text does explain a misread value.
  const shown = all.filter((one) => {
    const { key } = one
    if (isOutage({ code, summary }))
      return key.kind === kind && !isReportingDifference(key) && !hasReconnected(one)
    return (
      key.kind === kind ||
      !isReportingDifference(key) ||
      (kind === 'value' && key.fault === 'binary')
    )
  })
  const isWrong = ({ records }: History) => {
    const clients = [attachResults(records.slice(plan.steps.length), events)]
    const told = { ...evidence, concurrent: { ...concurrent, clients } }
    return oracle.judge(told, context.sides.profile).kind === 'mismatch'
  }
  const difference = shown.find(({ known }) => !known) ?? shown[0]
  if (!difference) return undefined
  const isAlike = isInOrder || [kind, ...shown.map(({ key }) => key.kind)].every(isDataMismatch)
  // If the clients would have sent different statements in this order, the reference looks wrong too.
  const { reference, subject } = trial.evidence
  return isAlike || (isWrong(subject) && !isWrong(reference)) ? { trial, difference } : undefined
}

/**
 * Replays all clients' statements in response order, so that their transactions overlap again.
 * Writers never wait in DuckDB, so each statement has exactly one correct result. Returns the first
 * wrong rows or the first missed conflict.
 */
export async function replayInterleaved(
  found: FoundMismatch,
  context: TriageContext,
): Promise<Replay | undefined> {
  const { concurrent, faults } = found.trial.evidence
  const { reference, subject } = context.sides
  const canReplay = !isAbsent(reference.facts) && !reference.writersWait && !subject.writersWait
  // A replay kills no node, so it cannot explain a loss caused by an injected fault.
  if (!concurrent || !canReplay || faults) return undefined
  const { clients, ...plan } = concurrent.plan
  const sent = orderEventsByClient(concurrent).filter((event) => event.kind === 'statement')
  // Move each BEGIN to just before its client's next statement, because a server may take the
  // snapshot at either.
  const turns = sent.map((event, at) => {
    const next = statementKind(event.statement.sql) === 'BEGIN' ? sent[at + 1] : undefined
    return { event, atNs: (next?.session === event.session ? next : event).completedNs }
  })
  turns.sort((one, other) => Number(one.atNs - other.atNs))
  const steps = [
    ...plan.steps.slice(0, clients?.[0]?.at),
    ...turns.map((one) => toStatementStep(one.event)),
  ]
  // On a server with a connection pool, this order may block forever. That is not a finding.
  const { oracles, settings: usual } = context.investigation
  const timeoutMs = Math.min(usual.timeoutMs, LONG_SILENCE_MS)
  const investigation = { oracles, settings: { ...usual, timeoutMs, onLost: undefined } }
  const { trial, all } = await runReplay({ ...plan, steps }, { ...context, investigation })
  if (all.some((one) => isUnanswered(one.mismatch))) return undefined
  const difference = all.find(
    ({ key, known }) =>
      !known && (isDataMismatch(key.kind) ? !isReportingDifference(key) : isMissedConflict(key)),
  )
  if (!difference) return undefined
  // The two sides' transactions diverge at this step, so later differences are inconclusive.
  const evidence = truncateEvidenceAfterStep(trial.evidence, difference.mismatch.stepIndex)
  return { trial: judgeWithOracles(evidence, context.sides, oracles), difference }
}

async function runReplay(plan: Plan, { sides, known, investigation }: TriageContext) {
  const { oracles, settings } = investigation
  const trial = await tryPlan({ ...plan, features: [] }, sides, oracles, settings)
  return { trial, all: listCaseDifferences(trial, sides.profile, known).all }
}

/**
 * Returns each client's first events, grouped by client. The client that finished last comes last,
 * because it reads the others' writes.
 */
function orderEventsByClient({ clients }: Concurrent): readonly ClientEvent[] {
  const bySession = new Map<string, ClientEvent[]>()
  for (const event of clients.flat()) {
    const events = bySession.get(event.session) ?? []
    events.push(event)
    bySession.delete(event.session)
    bySession.set(event.session, events)
  }
  const share = STATEMENTS_MAX / bySession.size
  return [...bySession.values()].flatMap((events) => {
    // Cut only between transactions, because an open one would interfere with the next client.
    const last = events.findIndex(
      (event, at) => at >= share && event.kind === 'statement' && (event.status ?? 'I') === 'I',
    )
    return last < 0 ? events : events.slice(0, last + 1)
  })
}

function attachResults(
  records: History['records'],
  events: readonly ClientEvent[],
): readonly ClientEvent[] {
  const answers = records.values()
  return events.map((event) =>
    event.kind === 'statement' ? { ...event, ...answers.next().value } : event,
  )
}
