import type { Mismatch, Oracle } from '../core/verdict.js'
import type { Trial } from '../execute/both-sides/trial.js'
import { isUnanswered } from '../execute/both-sides/unanswered.js'
import { balanceLedger } from '../report/decide.js'
import type { LoggedObservation } from '../report/event-schemas/ledger.js'
import type { EventOf, RunEvent } from '../report/events.js'
import { isCounted, NOT_TRIAGED } from '../report/findings.js'
import { eventsOfType } from '../report/summary.js'
import { prefixLedgerIds } from './merged-log.js'
import { buildCaseKey } from './schedule.js'

/** The progress of a killed run, read from its log so that another process can resume it. */
export type RunProgress = Readonly<ReturnType<typeof readRunProgress>>

/** The note for a finding that was observed only before the run was killed. */
export const SEEN_BEFORE = 'before the run was killed; its case agrees now'

/** Keeps the ledger ids of earlier processes apart from those of the new one. */
const EARLIER = 'r/'

/**
 * Reads a run's progress from its log. Cases whose mismatches may not have been triaged run again:
 * mismatches that are known by then are recognized, and the rest are queued as usual.
 */
export function readRunProgress(whole: readonly RunEvent[]) {
  const log = dropUntriaged(whole).map((event) => prefixLedgerIds(event, EARLIER))
  const hasEnded = log.some(({ type }) => type === 'run-finished')
  // Earlier versions logged a finished run's untriaged mismatches before a final checkpoint, so its
  // checkpoints are ignored.
  const settled = hasEnded ? -1 : log.findLastIndex(({ type }) => type === 'checkpoint')
  const open = eventsOfType(log.slice(settled + 1), 'mismatch-seen')
  const found = eventsOfType(log, 'finding-closed')
  const judged = new Set(eventsOfType(log, 'execution-judged').map(({ execution }) => execution))
  const unjudged = eventsOfType(log, 'execution-started').filter(
    ({ execution }) => !judged.has(execution),
  )
  // Once a finding fails the run, no excuse can change the verdict.
  const [unexcused, unfinished] = found.some(isCounted) ? [[], []] : [listUnexcused(log), unjudged]
  const again = new Set([...open, ...unexcused, ...unfinished].map(buildCaseKey))
  const closed = new Set(found.map(({ finding }) => finding))
  const isKept = (event: RunEvent) => {
    if ('finding' in event) return closed.has(event.finding)
    if (event.type === 'execution-started') return judged.has(event.execution)
    if (event.type === 'case-finished') return !again.has(buildCaseKey(event))
    const isEnd = event.type === 'run-finished' || event.type === 'target-lost'
    return !isEnd && !(hasEnded && event.type === 'checkpoint')
  }
  // A case that was cut off runs again, so its last steps are no gap.
  const events = log
    .filter(isKept)
    .map((event, seq) => ({ ...event, seq, ...('cutSteps' in event && { cutSteps: undefined }) }))
  return {
    /** The events to keep in the log. */
    events,
    /** The `buildCaseKey` of each case that need not run again. */
    finished: new Set(eventsOfType(events, 'case-finished').map(buildCaseKey)),
    /** The mismatches that still fail the run, unless they recur and have an excuse then. */
    unexcused,
    /** The highest finding number. The numbers can have gaps, where a killed shard's findings are missing. */
    opened: Math.max(0, ...found.map(({ finding }) => Number(finding.replaceAll(/\D/g, '')))),
    /**
     * Untriaged wrong results, by `buildCaseKey`. Lost connections are excluded, because killing the run
     * may have caused them.
     */
    left: Map.groupBy(
      open.filter((seen) => isUntriagedMismatch(seen, log)),
      buildCaseKey,
    ),
  }
}

function listUnexcused(log: readonly RunEvent[]): readonly LoggedObservation[] {
  const ids = new Set(balanceLedger(log).unexcused)
  const starts = new Map(eventsOfType(log, 'execution-started').map((one) => [one.execution, one]))
  return eventsOfType(log, 'execution-judged').flatMap(({ execution, observations }) => {
    const { workload = '', index = 0 } = starts.get(execution) ?? {}
    return observations.filter(({ id }) => ids.has(id)).map((one) => ({ ...one, workload, index }))
  })
}

/** Removes the findings that an interrupted run reported without triage. Their cases run again, so they can still be reduced. */
function dropUntriaged(log: readonly RunEvent[]): readonly RunEvent[] {
  if (!log.some(({ type }) => type === 'run-finished')) return log
  const untriaged = eventsOfType(log, 'finding-closed').filter(
    ({ observed }) => observed === NOT_TRIAGED,
  )
  const names = new Set(untriaged.flatMap(({ id, finding }) => [id, finding]))
  return log.filter((event) =>
    'finding' in event
      ? !names.has(event.finding)
      : event.type !== 'finding-seen' || !names.has(event.id),
  )
}

function isUntriagedMismatch(seen: EventOf<'mismatch-seen'>, log: readonly RunEvent[]): boolean {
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

/**
 * Returns the trial with a mismatch from an earlier run of the same case. Undefined if that
 * statement is no longer sent.
 */
export function restoreEarlierMismatch(
  trial: Trial,
  { mismatch, oracle: name, statement }: EventOf<'mismatch-seen'>,
  oracles: readonly Oracle[],
): Trial | undefined {
  const oracle = oracles.find((one) => one.name === name)
  const stepIndex = trial.evidence.plan.steps.findIndex(
    (step) => step.kind === 'statement' && step.statement.sql === statement,
  )
  const isStateMismatch = mismatch.stepIndex === undefined
  if (!oracle || (stepIndex < 0 && !isStateMismatch)) return undefined
  const verdict = { ...mismatch, ...(!isStateMismatch && { stepIndex }) } as Mismatch
  return { ...trial, verdicts: [{ oracle, verdict }] }
}
