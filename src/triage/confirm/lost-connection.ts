import { TargetLost } from '../../core/errors.js'
import type { Evidence, History, StepRecord } from '../../core/history.js'
import { OWN_SESSION } from '../../core/liveness-check.js'
import type { Failure, Unknown, Violation } from '../../core/outcome.js'
import { type Plan, planOfStatements } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import type { Mismatch, Oracle } from '../../core/verdict.js'
import type { CutShort } from '../../execute/both-sides/cut-short.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import { findFirstMismatch, judgeWithOracles } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { buildLossMismatch, unanswered } from '../../execute/both-sides/unanswered.js'
import { findLostOutcome } from '../../execute/ends-connection.js'
import type { LostConnection, PlanProgress } from '../../execute/execute.js'
import { NOT_RUN } from '../../execute/replies.js'
import { PROBE_WORKLOAD } from '../../report/case-tables.js'
import type { EventBody } from '../../report/events.js'
import { parseOwnName } from '../../targets/own-names.js'
import { buildFinding, type Observation } from '../group/finding.js'
import { buildFindingEvents } from '../group/finding-events.js'
import { type FoundMismatch, getCulpritSql } from '../key/culprit.js'

export function getLostSql({ plan, records }: LostConnection): string {
  return getCulpritSql(records.at(-1) ?? {}, plan)
}

/**
 * Turns a lost connection into a mismatch, preferring one from the server's log. Also runs the
 * steps that the subject reached on the reference.
 */
export async function judgeLostConnection(
  loss: LostConnection,
  sides: Sides,
  { settings, oracles }: { readonly settings: TrialSettings; readonly oracles: readonly Oracle[] },
): Promise<FoundMismatch> {
  const { reference: target, subject: lost, profile } = sides
  const { records } = loss
  const steps = loss.plan.steps.slice(0, records.length)
  const plan: Plan = { ...loss.plan, steps, clients: undefined }
  const side = { settings, oracles: [], profile }
  const nothing: History = { target: target.facts, records: [], state: [] }
  // The loss is reported even if the reference fails.
  const reference = await executeOnTarget(plan, target, side).catch(() => nothing)
  const subject: History = { target: lost.facts, records, state: [] }
  const evidence: Evidence = { plan, reference, subject }
  const reading = oracles.filter(({ readsLog }) => readsLog)
  const said = judgeWithOracles(evidence, sides, reading)
  const reported = findFirstMismatch(said)
  if (reported) return { trial: said, ...reported }
  const mismatch = buildLossMismatch(loss, profile, reference.records[records.length - 1])
  const trial = { evidence, verdicts: [{ oracle: unanswered, verdict: mismatch }] }
  return { trial, oracle: unanswered, mismatch }
}

/** Describes what was observed and what happened since, without claiming a cause. */
export function describeObservation(
  { summary }: Pick<Mismatch, 'summary'>,
  because: CutShort | undefined,
  isLast = true,
): Observation {
  if (!(because instanceof TargetLost))
    return { observed: `${summary}; time ran out before a rerun` }
  const since = isLast
    ? `afterward, ${lowercaseFirstLetter(because.reason)}`
    : 'the server kept running, but became unreachable before a rerun'
  return { observed: `${summary}; ${since}`, isServerLost: isLast }
}

/**
 * Lowercases the first letter of a reason such as `Nothing listens on ...`, so that it fits into a
 * sentence. Acronyms are kept.
 */
function lowercaseFirstLetter(text: string): string {
  return /^[A-Z][a-z]* /.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text
}

/** Matches names that goldeneye may have generated. In a case they are replaced with placeholders. */
const OWN_NAME = /"?\b(goldeneye_\w+)"?/g
const LITERAL = /('[^']*(?:''[^']*)*')/

/**
 * Turns unanswered internal statements into a plan that can be rerun. Generated names become
 * placeholders.
 */
export function buildInternalLoss(
  statements: readonly Statement[],
  outcome: Unknown | Violation | Failure,
): LostConnection {
  const plan = planOfStatements(
    statements.map((one) => ({ ...one, sql: replaceGeneratedNames(one.sql) })),
  )
  const records = plan.steps.map(({ session }, stepIndex) => ({
    ...NOT_RUN,
    stepIndex,
    session,
    // The other statements' results do not matter, because none of them lost the connection.
    outcomes: stepIndex === statements.length - 1 ? [outcome] : [],
  }))
  return { plan, records }
}

/** Whether the server was down before the only statement was sent. Then that statement is not the cause. */
export function isUnsentAlone({ records: [only, ...more] }: LostConnection): boolean {
  return only !== undefined && more.length === 0 && findLostOutcome(only)?.isSent === false
}

/**
 * Appends a lost internal statement to the plan that ran before it, so that both are rerun. An
 * internal statement rarely crashes a server by itself. Returns undefined if the lost statement
 * belongs to a case, or if that plan has concurrent clients or lost a session itself.
 */
export function appendToPreviousPlan(last: PlanProgress | undefined, lost: LostConnection) {
  const [own, step, session] = [lost.records[0], lost.plan.steps[0], OWN_SESSION]
  if (!last || !step || own?.completedNs !== 0n || !findLostOutcome(own)) return undefined
  const { plan } = last
  const records = dropUnsentAfterViolation(last.records)
  const isTaken = plan.sessions.some(({ name }) => name === session)
  if (isTaken || plan.clients || records.some((one) => findLostOutcome(one) && !one.isReopened))
    return undefined
  const sessions = [...plan.sessions, { name: session, node: 'leader' } as const]
  const steps = [...plan.steps.slice(0, records.length), { ...step, session }]
  const record = { ...own, stepIndex: records.length, session }
  return { plan: { ...plan, sessions, steps }, records: [...records, record] }
}

/**
 * goldeneye itself closes a connection after an unreadable response, so the session's later steps are not sent.
 * They say nothing about the server, which the messages of that last statement may still have crashed.
 */
function dropUnsentAfterViolation(records: readonly StepRecord[]): readonly StepRecord[] {
  const end = records.findLastIndex((one) => findLostOutcome(one)?.isSent !== false)
  return records[end]?.outcomes.at(-1)?.kind === 'violation' ? records.slice(0, end + 1) : records
}

function replaceGeneratedNames(sql: string): string {
  return sql
    .split(LITERAL)
    .map((part, at) => (at % 2 === 0 ? part.replaceAll(OWN_NAME, toPlaceholder) : part))
    .join('')
}

/**
 * Replaces a name only if goldeneye created an object with it. Other names, such as a column that
 * is meant not to exist, are part of the statement.
 */
function toPlaceholder(written: string, name: string): string {
  return parseOwnName(name) ? '${schema:own}' : written
}

/** Builds the findings for a subject that was lost before the first case or after the last one. */
export async function buildEarlyFindings(
  losses: readonly LostConnection[],
  because: TargetLost,
  { sides, settings }: { readonly sides: Sides; readonly settings: TrialSettings },
): Promise<readonly EventBody[]> {
  const events: EventBody[] = []
  for (const [index, lost] of losses.entries()) {
    const found = await judgeLostConnection(lost, sides, { settings, oracles: [] })
    const observation = describeObservation(found.mismatch, because)
    const finding = buildFinding(found, { from: undefined, sides, ...observation })
    const where = { workload: PROBE_WORKLOAD, index, types: sides.profile.types }
    events.push(...buildFindingEvents(finding, `F${index + 1}`, where))
  }
  return events
}
