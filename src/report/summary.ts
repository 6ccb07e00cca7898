import { UsageError } from '../core/errors.js'
import { summarizeBasics } from './basics/basics-summary.js'
import { buildCaseTables, mergeReasons } from './case-tables.js'
import { listCheckClaims, summarizeChecks } from './checks/check-summary.js'
import { findMissingEvidence } from './claims.js'
import { buildClusterClaims, summarizeCluster } from './cluster/cluster-summary.js'
import { buildRunConclusion } from './conclusion.js'
import { listCorpusClaims, summarizeCorpus } from './corpus/corpus-summary.js'
import { balanceLedger } from './decide.js'
import { type EventOf, type EventType, type RunEvent, stripEventEnvelope } from './events.js'
import { listCaseFaults } from './faults.js'
import { groupFindings } from './findings.js'
import { summarizeInput } from './input/input-summary.js'
import { summarizeKnown } from './known.js'
import { listClaims, listRequestedFaultClaims } from './run-claims.js'
import { listUnrepaired } from './unrepaired.js'
import { pickLargestGroupPerCase } from './waited.js'

export type RunSummary = Readonly<ReturnType<typeof summarizeRun>>

/** Summarizes an event log. Throws UsageError if it has no `run-started` event. */
export function summarizeRun(events: readonly RunEvent[]) {
  const started = eventsOfType(events, 'run-started')[0]
  if (!started)
    throw new UsageError(
      'the event log has no run-started event',
      'the run stopped during startup; run it again',
    )
  const finish = eventsOfType(events, 'run-finished').at(-1)
  const waited = pickLargestGroupPerCase(eventsOfType(events, 'clients-waited'))
  const finished = eventsOfType(events, 'case-finished')
  const notRun = deduplicateEvents(eventsOfType(events, 'case-not-run'))
  const checks = summarizeChecks(events)
  const tables = buildCaseTables(finished, waited)
  const faults = listCaseFaults(eventsOfType(events, 'faults-caused'), finished)
  const accounts = eventsOfType(events, 'input-accounted')
  // Only a suite has generated cases beside its files.
  const accounted = new Set(accounts.flatMap(({ found, name }) => (found > 0 ? [name] : [])))
  const isAccounted = ({ workload }: EventOf<'case-finished'>): boolean =>
    checks ? accounted.has(workload) : accounted.size > 0
  const corpus = summarizeCorpus(events)
  const stated = eventsOfType(events, 'claim')
  const parts = {
    corpus,
    checks,
    ledger: balanceLedger(events),
    cluster: summarizeCluster(findTargetFacts(events, 'subject'), finished),
    claims: [
      // A recording that stops before its first case has stated why.
      ...(checks && (finished.length > 0 || !findMissingEvidence(stated))
        ? listCheckClaims(checks, tables.totals)
        : []),
      ...listClaims({ stated, finished, notRun, faults, checks }),
      ...(checks ? [] : listRequestedFaultClaims(started.config, { finished, faults })),
      ...buildClusterClaims(finished),
      ...listCorpusClaims(corpus),
    ],
    ...tables,
    requiredOracles: eventsOfType(events, 'oracles-required').flatMap(({ names }) => names),
    input: summarizeInput(accounts),
    /** The skips of the cases that `input` does not account for. */
    otherSkips: mergeReasons(finished.flatMap((one) => (isAccounted(one) ? [] : one.skipped))),
    waited,
    faults,
    faultSteps: finished.flatMap(({ faultSteps = [] }) => faultSteps),
    ...groupFindings(events),
    /** Mismatches that did not become a finding and whose case did not finish. */
    unfollowed: listUntriaged(events),
    notRun,
    /** Cases that now agree although they had a mismatch when they were recorded. */
    fixedCases: eventsOfType(events, 'case-finished').filter((event) => event.mended !== undefined),
    incidents: countIncidents(eventsOfType(events, 'incident').filter(({ fault }) => !fault)),
    unrepaired: listUnrepaired(
      eventsOfType(events, 'incident').flatMap(({ fault }) => fault ?? []),
    ),
    changes: eventsOfType(events, 'version-change'),
    lost: eventsOfType(events, 'target-lost'),
    known: summarizeKnown(events),
    canary: wereAllCanariesCaught(eventsOfType(events, 'canary')),
    coverage: eventsOfType(events, 'coverage').at(-1),
    reference: findTargetFacts(events, 'reference'),
  }
  return {
    ...parts,
    ...buildRunConclusion(parts, finish),
    basics: summarizeBasics(events, parts.findings),
    started: stripEventEnvelope(started),
    subject: findTargetFacts(events, 'subject'),
    elapsedMs: events.at(-1)?.t ?? 0,
    finished: finish !== undefined,
    /** Set if goldeneye chose to run several cases concurrently. */
    chosenWorkers: eventsOfType(events, 'workers-chosen').at(-1)?.count,
  }
}

/** Removes duplicate events, which each process of a resumed or sharded run logs again. */
function deduplicateEvents<T extends RunEvent>(events: readonly T[]): readonly T[] {
  return groupIdentical(events).map((same) => same.at(-1) as T)
}

/** Merges identical incidents, and counts how often a process died or was restarted. */
function countIncidents(all: readonly EventOf<'incident'>[]) {
  return groupIdentical(all).map((same) => {
    const one = same.at(-1) as EventOf<'incident'>
    return { ...one, ...(one.kind !== 'other' && same.length > 1 && { times: same.length }) }
  })
}

function groupIdentical<T extends RunEvent>(events: readonly T[]): readonly (readonly T[])[] {
  return [...Map.groupBy(events, (event) => JSON.stringify(stripEventEnvelope(event))).values()]
}

function wereAllCanariesCaught(all: readonly EventOf<'canary'>[]): boolean | undefined {
  return all.length === 0 ? undefined : all.every(({ caught }) => caught)
}

function listUntriaged(events: readonly RunEvent[]): readonly EventOf<'mismatch-seen'>[] {
  const ends = events.filter(
    (event) =>
      event.type === 'case-finished' ||
      event.type === 'finding-opened' ||
      event.type === 'known-matched' ||
      event.type === 'incident',
  )
  const isFollowed = ({ workload, index, seq }: EventOf<'mismatch-seen'>) =>
    ends.some((end) => end.seq > seq && end.workload === workload && end.index === index)
  return eventsOfType(events, 'mismatch-seen').filter((event) => !isFollowed(event))
}

export function eventsOfType<T extends EventType>(
  events: readonly RunEvent[],
  type: T,
): EventOf<T>[] {
  return events.filter((event): event is EventOf<T> => event.type === type)
}

function findTargetFacts(events: readonly RunEvent[], role: 'reference' | 'subject') {
  return eventsOfType(events, 'target-described').findLast((event) => event.role === role)?.facts
}
