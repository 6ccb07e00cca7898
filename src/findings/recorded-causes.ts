import { parseCase } from '../cases/case-file.js'
import type { MismatchKind } from '../model/verdict.js'
import type { EventOf, RunEvent } from '../report/events.js'
import { elsewhereText } from '../report/findings.js'
import { of } from '../report/summary.js'
import type { Causes } from './causes.js'

/**
 * Learns what other processes have found, in the order of their logs, so that each cause is reported once. Gives the id of the
 * cause of each finding, which is its own for the first one. `elsewhere`: the causes of findings that do not count.
 */
export function recordedCauses(
  logs: readonly (readonly RunEvent[])[],
  causes: Causes,
  elsewhere: Causes,
): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  for (const [event, reduction] of logs.flatMap(findingsIn)) {
    const { id, status, observed } = event
    // What proves nothing about others is no cause.
    if (found.has(id) || (status === 'unconfirmed' && observed === undefined)) continue
    const cause = addOne(elsewhereText(event) === undefined ? causes : elsewhere, event, reduction)
    found.set(id, found.get(event.cause ?? cause) ?? cause)
  }
  return found
}

type Reduced = EventOf<'finding-reduced'> | undefined

function findingsIn(log: readonly RunEvent[]) {
  const reduced = new Map(of(log, 'finding-reduced').map((event) => [event.finding, event]))
  return of(log, 'finding-closed').map((event) => [event, reduced.get(event.finding)] as const)
}

function addOne(causes: Causes, event: EventOf<'finding-closed'>, reduction: Reduced): string {
  const { id, status, observed, sighting, mismatch, write } = event
  if (!sighting) return id
  const smallest = parseCase(event.case, id)
  const { oracle = '' } = smallest.header
  const key = { ...sighting, oracle, kind: mismatch.mismatch as MismatchKind }
  if (observed !== undefined) {
    causes.addSeen(id, key)
    return id
  }
  const attribution = { diagnosis: event.diagnosis }
  return causes.add({ id, status, case: smallest, reduction, attribution, write }, key, key)
}
