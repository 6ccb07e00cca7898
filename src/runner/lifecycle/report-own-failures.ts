import type { Excuse } from '../../core/excuse.js'
import { EXIT } from '../../core/exit-codes.js'
import type { Observation } from '../../execute/both-sides/ledger.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { PROBE_WORKLOAD } from '../../report/case-tables.js'
import type { RunEvent } from '../../report/events.js'
import { describeExternalBlame, isCounted } from '../../report/findings.js'
import { summarizeRun } from '../../report/summary.js'
import { excuseObservation } from '../../triage/excuse/excuses.js'
import { listCaseDifferences } from '../../triage/group/differences.js'
import { buildFinding } from '../../triage/group/finding.js'
import { buildFindingEvents } from '../../triage/group/finding-events.js'
import { buildFailureTrial, type OwnFailure, type OwnFailures } from '../own-failures.js'
import type { RunRecord } from './run-record.js'

const WHEN: Readonly<Record<OwnFailure['phase'], string>> = {
  startup: 'at startup',
  cases: 'between the steps of the cases',
  cleanup: 'during the cleanup',
}

interface Reporting {
  readonly record: RunRecord
  readonly sides: Sides
}

/** Logs each failure of goldeneye's own requests as an observation. Unless it has an excuse, it is a finding as it was seen. */
export function reportOwnFailures(failures: OwnFailures, { record, sides }: Reporting): void {
  const { exitCode, findings } = summarizeRun(record.events)
  const mayBeDown = exitCode === EXIT.findings || hasUnansweredStep(record.events)
  // A crash stays unconfirmed if a process was killed from outside. Triage has then judged the connections that closed between cases.
  const wasKilled = findings.some(
    ({ status, mismatch }) => status === 'unconfirmed' && mismatch.mismatch === 'crash',
  )
  const isExplained = ({ outcome, phase }: OwnFailure): boolean => {
    if (outcome.kind !== 'unknown' || phase === 'startup') return false
    return mayBeDown || (wasKilled && phase === 'cases' && outcome.reason !== 'timeout')
  }
  const own = failures.all.filter((one) => !isExplained(one))
  failures.onEnd?.(own)
  const concluded = findings.filter((one) => isCounted(one) || describeExternalBlame(one))
  const triaged = [
    ...concluded.flatMap(({ seen }) => seen),
    ...record.events.filter((event) => event.type === 'known-matched'),
  ]
  for (const one of own) {
    if (triaged.some(({ workload, index }) => workload === PROBE_WORKLOAD && index === one.index))
      continue
    const from = { workload: PROBE_WORKLOAD, seed: '', index: one.index }
    const { execution } = record.ledger.add(buildFailureTrial(one, sides), from)
    for (const observation of execution?.observations ?? []) {
      const excuse = findExcuse(one, observation, { failures, record, sides })
      if (excuse) excuseObservation(observation, excuse)
      const observed = `it was goldeneye's own request ${WHEN[one.phase]}`
      if (!observation.excuse) reportAsSeen(observation, observed, { record, sides })
    }
  }
}

/** A step that crashes or blocks the server also leaves the requests after it without a response. */
function hasUnansweredStep(events: readonly RunEvent[]): boolean {
  const isUnanswered = (kind: string): boolean => kind === 'crash' || kind === 'hang'
  const logins = new Set(
    events.flatMap((one) =>
      one.type === 'mismatch-excused' && one.reason === 'failed-login' ? one.observation : [],
    ),
  )
  return events.some((event) =>
    event.type === 'execution-judged'
      ? event.observations.some(({ id, kind }) => isUnanswered(kind) && !logins.has(id))
      : event.type === 'known-matched' && isUnanswered(event.mismatch),
  )
}

function findExcuse(
  one: OwnFailure,
  { trial }: Observation,
  { failures, record, sides }: Reporting & { readonly failures: OwnFailures },
): Excuse | undefined {
  if (failures.ofBaseline.has(one.key)) return { reason: 'baseline', evidence: one.key }
  const [difference] = failures.known
    ? listCaseDifferences(trial, sides.profile, failures.known).all
    : []
  if (!difference?.known) return failures.findExcuse?.(one)
  const { name, known } = difference.known
  const { oracle, kind, shows } = difference.key
  const place = { workload: PROBE_WORKLOAD, index: one.index }
  const how = { oracle, mismatch: kind, shows, isReduced: false }
  record.emit({ type: 'known-matched', name, issue: known.issue, ...place, ...how })
  return { reason: 'known', evidence: name }
}

/** Reports an observation that has had no triage as a finding. */
export function reportAsSeen(one: Observation, observed: string, { record, sides }: Reporting) {
  const finding = buildFinding(one, { sides, from: undefined, observed })
  const where = { ...one.execution.from, types: sides.profile.types }
  const events = buildFindingEvents(finding, one.id, where)
  for (const event of record.withholding?.finding(events, one.trial.evidence) ?? events)
    record.emit(event)
}
