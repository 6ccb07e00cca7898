import { setTimeout as pause } from 'node:timers/promises'
import { parseCase } from '../../cases/case-file.js'
import { TargetLost } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { LIVENESS_CHECK, LIVENESS_PAUSE_MS } from '../../core/liveness-check.js'
import { statement } from '../../core/statement.js'
import { countExecuted } from '../../report/conclusion-facts.js'
import type { RunEvent } from '../../report/events.js'
import { listSeenKnownDifferences, summarizeKnown } from '../../report/known.js'
import { summarizeRun } from '../../report/summary.js'
import { moveToAddress } from '../../targets/postgres-protocol/cluster-nodes.js'
import { pingEndpoint } from '../../targets/postgres-protocol/connection/ping.js'
import { buildEarlyFindings, buildInternalLoss } from '../../triage/confirm/lost-connection.js'
import { buildTrialSettings } from '../build-trial-settings.js'
import type { RunEnd } from '../loop/pipeline.js'
import type { OpenedSides } from '../open-targets/sides.js'
import type { RunRecord } from './run-record.js'

const PING_TIMEOUT_MS = 2_000

/** Waits a moment, because a server may crash after its last response. Returns undefined if every node listens then. */
export async function describeLateCrash({
  endpoints = [],
  sides,
}: OpenedSides): Promise<string | undefined> {
  const [first] = endpoints
  if (!first) return undefined
  // The target lists the hosts of its URL first, and then the nodes behind them.
  const { nodes } = sides.subject.facts
  const members = nodes.slice(endpoints.length).map((address) => moveToAddress(first, address))
  await pause(LIVENESS_PAUSE_MS)
  const pings = await Promise.all(
    [...endpoints, ...members].map((one) =>
      pingEndpoint({ ...one, over: undefined }, PING_TIMEOUT_MS),
    ),
  )
  const downAt = pings.indexOf('absent')
  if (downAt < 0) return undefined
  const isWhole = pings.every((presence) => presence === 'absent')
  return `${isWhole ? 'it' : `its node ${nodes[downAt]}`} went down after the last case`
}

/**
 * Ends a run as lost if a node went down after the last case, unless the run has a finding or that case has a known
 * crash. That is a finding, provided that the server has executed a statement of a case.
 */
export async function checkForLateCrash(
  end: RunEnd,
  { opened, record }: { readonly opened: OpenedSides; readonly record: RunRecord },
): Promise<RunEnd> {
  const reason = end.kind === 'budget' && (await describeLateCrash(opened))
  if (!reason) return end
  const { events } = record
  const summary = summarizeRun(events)
  if (summary.exitCode === EXIT.findings || endsWithKnownCrash(events)) return end
  const { sides } = opened
  const lost = new TargetLost(sides.subject.facts.name, reason)
  const closed = {
    kind: 'unknown',
    reason: 'connection-lost',
    detail: reason,
    isSent: false,
  } as const
  const isCrash = countExecuted(summary).executedOnBoth > 0
  const losses = isCrash ? [buildInternalLoss([statement(LIVENESS_CHECK)], closed)] : []
  const settings = buildTrialSettings(PING_TIMEOUT_MS)
  for (const event of await buildEarlyFindings(losses, lost, { sides, settings }))
    record.emit(event)
  return { kind: 'lost', target: lost.target, reason }
}

function endsWithKnownCrash(events: readonly RunEvent[]): boolean {
  const last = events.findLast((event) => event.type === 'case-finished')
  const withoutOtherCases = events.filter(
    (event) =>
      event.type !== 'known-matched' ||
      (event.workload === last?.workload && event.index === last.index),
  )
  return listSeenKnownDifferences(summarizeKnown(withoutOtherCases)).some((one) => {
    const { kind, known } = one.case ? parseCase(one.case, one.name).header : {}
    return kind === 'crash' && known?.match.lost !== 'connection'
  })
}
