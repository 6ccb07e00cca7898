import { setTimeout as pause } from 'node:timers/promises'
import { parseCase } from '../../cases/case-file.js'
import { EXIT } from '../../core/exit-codes.js'
import { LIVENESS_PAUSE_MS } from '../../core/liveness-check.js'
import type { RunEvent } from '../../report/events.js'
import { listSeenKnownDifferences, summarizeKnown } from '../../report/known.js'
import { summarizeRun } from '../../report/summary.js'
import { pingEndpoint } from '../../targets/postgres-protocol/connection/ping.js'
import type { RunEnd } from '../loop/pipeline.js'
import type { OpenedSides } from '../open-targets/sides.js'
import type { RunRecord } from './run-record.js'

const PING_TIMEOUT_MS = 2_000

/** Waits a moment, because a server may crash after its last response. Returns whether no node listens then. */
export async function isSubjectDown({ endpoints = [] }: OpenedSides): Promise<boolean> {
  if (endpoints.length === 0) return false
  await pause(LIVENESS_PAUSE_MS)
  const pings = await Promise.all(
    endpoints.map((one) => pingEndpoint({ ...one, over: undefined }, PING_TIMEOUT_MS)),
  )
  return pings.every((presence) => presence === 'absent')
}

/** Ends a run as lost if its server went down after the last case, unless the run has a finding or that case has a known crash. */
export async function checkForLateCrash(
  end: RunEnd,
  { opened, record }: { readonly opened: OpenedSides; readonly record: RunRecord },
): Promise<RunEnd> {
  if (end.kind !== 'budget' || !(await isSubjectDown(opened))) return end
  const { events } = record
  if (summarizeRun(events).exitCode === EXIT.findings || endsWithKnownCrash(events)) return end
  const reason = 'it went down after the last case'
  return { kind: 'lost', target: opened.sides.subject.facts.name, reason }
}

function endsWithKnownCrash(events: readonly RunEvent[]): boolean {
  const last = events.findLast((event) => event.type === 'case-finished')
  const withoutOtherCases = events.filter(
    (event) =>
      event.type !== 'known-matched' ||
      (event.workload === last?.workload && event.index === last.index),
  )
  return listSeenKnownDifferences(summarizeKnown(withoutOtherCases)).some(
    (one) => one.case && parseCase(one.case, one.name).header.kind === 'crash',
  )
}
