import { groupBy } from '../model/group-by.js'
import type { Mismatch, Oracle } from '../model/verdict.js'
import type { EventOf, RunEvent } from '../report/events.js'
import { NOT_TRIAGED } from '../report/findings.js'
import { of } from '../report/summary.js'
import { isUnanswered } from '../triage/unanswered.js'
import type { Trial } from '../trial/trial.js'
import { caseKey } from './schedule.js'

/** What the log of a run says that was killed, for the process that goes on with it. */
export type RunSoFar = Readonly<ReturnType<typeof soFar>>

/** Said of a finding from before the run was killed. */
export const SEEN_BEFORE = 'before the run was killed; its case agrees now'

/**
 * Cases with differences that nobody may have looked into are run again: what is known by then is recognised, and the rest waits
 * in the queue as if nothing had happened.
 */
export function soFar(whole: readonly RunEvent[]) {
  const log = dropUntriaged(whole)
  const hasEnded = log.some(({ type }) => type === 'run-finished')
  // A run that has ended lists what it left open, behind what earlier versions call a checkpoint.
  const settled = hasEnded ? -1 : log.findLastIndex(({ type }) => type === 'checkpoint')
  const open = of(log.slice(settled + 1), 'mismatch-seen')
  const again = new Set(open.map(caseKey))
  const found = of(log, 'finding-closed')
  const closed = new Set(found.map(({ finding }) => finding))
  const isKept = (event: RunEvent) => {
    if ('finding' in event) return closed.has(event.finding)
    if (event.type === 'case-finished') return !again.has(caseKey(event))
    const isEnd = event.type === 'run-finished' || event.type === 'target-lost'
    return !isEnd && !(hasEnded && event.type === 'checkpoint')
  }
  const events = log.filter(isKept).map((event, seq) => ({ ...event, seq }))
  return {
    /** What stays of the log. */
    events,
    /** By `caseKey`: the cases that need not be run again. */
    finished: new Set(of(events, 'case-finished').map(caseKey)),
    /** The number of the last finding; those of a killed shard are missing among them. */
    opened: Math.max(0, ...found.map(({ finding }) => Number(finding.replaceAll(/\D/g, '')))),
    /** By `caseKey`: wrong answers that nobody has looked into. A lost connection proves less, as the killed run may have ended it. */
    left: groupBy(
      open.filter((seen) => isLeft(seen, log)),
      caseKey,
    ),
  }
}

/** Removes the findings that an interrupted run reported without triage. Their cases run again, so they can still be reduced. */
function dropUntriaged(log: readonly RunEvent[]): readonly RunEvent[] {
  if (!log.some(({ type }) => type === 'run-finished')) return log
  const untriaged = of(log, 'finding-closed').filter(({ observed }) => observed === NOT_TRIAGED)
  const names = new Set(untriaged.flatMap(({ id, finding }) => [id, finding]))
  return log.filter((event) =>
    'finding' in event
      ? !names.has(event.finding)
      : event.type !== 'finding-seen' || !names.has(event.id),
  )
}

function isLeft(seen: EventOf<'mismatch-seen'>, log: readonly RunEvent[]): boolean {
  const isFollowed = log.some(
    (event) =>
      event.seq > seen.seq &&
      ['finding-opened', 'finding-seen', 'known-matched', 'incident'].includes(event.type) &&
      'workload' in event &&
      event.workload === seen.workload &&
      event.index === seen.index,
  )
  return !isFollowed && !isUnanswered(seen.mismatch as Mismatch)
}

/** The trial with a mismatch that an earlier run of the case has shown; undefined where its statement is not sent any more. */
export function asSeenIn(
  trial: Trial,
  { mismatch, oracle: name, statement }: EventOf<'mismatch-seen'>,
  oracles: readonly Oracle[],
): Trial | undefined {
  const oracle = oracles.find((one) => one.name === name)
  const stepIndex = trial.evidence.plan.steps.findIndex(
    (step) => step.kind === 'statement' && step.statement.sql === statement,
  )
  const isOfState = mismatch.stepIndex === undefined
  if (!oracle || (stepIndex < 0 && !isOfState)) return undefined
  const verdict = { ...mismatch, ...(!isOfState && { stepIndex }) } as Mismatch
  return { ...trial, verdicts: [{ oracle, verdict }] }
}
