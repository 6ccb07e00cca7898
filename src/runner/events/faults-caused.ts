import { askedIn } from '../../compare/answered-writes.js'
import { latestOf } from '../../compare/waits.js'
import { type ClientEvent, type ClientGroup, ROWS_OF_NODE } from '../../core/client.js'
import { isSuccess } from '../../core/outcome.js'
import type { CaseId } from '../../core/plan.js'
import type { EventBody, FactsOf } from '../../report/events.js'
import { summarizeFailure } from './client-counts.js'
import { findEarliestInvokedNs } from './client-load.js'
import { type ClientWrite, listClientWrites } from './client-writes.js'

type CausedFaults = FactsOf<'faults-caused'>
type Written = CausedFaults['sessions'][number]['writes'][number]

/**
 * A pause longer than this fraction of the total time starts a new span of writes. Shorter pauses
 * would be invisible in the chart.
 */
const PAUSE_SHARE = 0.005

/** Builds the `faults-caused` event. Undefined if the clients injected no faults. */
export function buildFaultsCausedEvent(
  { workload, index }: CaseId,
  { at, events }: Pick<ClientGroup, 'at' | 'events'>,
): EventBody | undefined {
  const faults = events.filter((event) => event.kind === 'fault')
  if (faults.length === 0) return undefined
  const timed = events.filter((event) => event.kind !== 'note')
  const zeroNs = findEarliestInvokedNs(timed)
  const sinceMs: Clock = (ns) => Math.round(Number(ns - zeroNs) / 1e6)
  const elapsedMs = sinceMs(latestOf(timed.map(({ completedNs }) => completedNs)))
  const writes = listClientWrites(events)
  const acknowledged = writes
    .filter(({ end }) => end === 'acknowledged')
    .map(({ request }) => sinceMs(request.completedNs))
  return {
    type: 'faults-caused',
    workload,
    index,
    at,
    elapsedMs,
    leaders: listLeaderNotes(events, sinceMs),
    ...describeChecks(events, sinceMs),
    faults: faults.map((fault, place) => {
      const { action, node, outcome, damage, isRefused, versions } = fault
      const atMs = sinceMs(fault.invokedNs)
      const endMs = sinceMs(fault.completedNs)
      const next = faults[place + 1]
      return {
        action,
        node,
        atMs,
        ms: endMs - atMs,
        ...(damage && { damage }),
        ...(versions && { versions }),
        ...(isRefused && { isRefused }),
        ...(!isSuccess(outcome) && {
          because: outcome.kind === 'error' ? outcome.message : summarizeFailure(outcome),
        }),
        acknowledged: acknowledged.filter((ms) => ms < atMs).length,
        silence: findLongestWriteGap(acknowledged, atMs, next ? sinceMs(next.invokedNs) : endMs),
      }
    }),
    sessions: [...Map.groupBy(writes, ({ request }) => request.session)].map(([session, own]) => ({
      session,
      writes: mergeIntoSpans(own, sinceMs, elapsedMs * PAUSE_SHARE),
    })),
  }
}

type Clock = (ns: bigint) => number

/** Returns the guarantee that the case tests, and the changes in each node's readiness and direct reads. */
function describeChecks(events: readonly ClientEvent[], sinceMs: Clock) {
  const [guarantee] = events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === 'tests' ? event.note.guarantee : [],
  )
  if (guarantee === undefined) return {}
  const readiness = events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === 'ready'
      ? {
          node: event.note.node,
          result: event.note.isReady ? 'ready' : 'not-ready',
          ns: event.atNs,
        }
      : [],
  )
  const reads = askedIn(events).flatMap(({ about, node, outcomes, completedNs: ns }) =>
    about === ROWS_OF_NODE && node
      ? { node, result: outcomes.every(isSuccess) ? 'served' : 'query-failed', ns }
      : [],
  )
  const logins = events.flatMap((event) =>
    event.kind === 'connection' && event.node && !isSuccess(event.outcome)
      ? { node: event.node, result: 'login-failed', ns: event.completedNs }
      : [],
  )
  const checks = [readiness, [...reads, ...logins]]
    .flatMap((all) => [
      ...Map.groupBy(
        all.toSorted((a, b) => Number(a.ns - b.ns)),
        ({ node }) => node,
      ).values(),
    ])
    .flatMap((own) => own.filter(({ result }, at) => result !== own[at - 1]?.result))
    .map(({ node, result, ns }) => ({ node, result, atMs: sinceMs(ns) }))
  return { guarantee, checks: checks.sort((a, b) => a.atMs - b.atMs) }
}

function listLeaderNotes(events: readonly ClientEvent[], sinceMs: Clock): CausedFaults['leaders'] {
  return events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === 'leader'
      ? [{ node: event.note.node, atMs: sinceMs(event.atNs) }]
      : [],
  )
}

/**
 * Finds the longest gap between acknowledged writes that overlaps the given interval. `ms` is
 * absent if writes never resumed.
 */
function findLongestWriteGap(acknowledged: readonly number[], fromMs: number, untilMs: number) {
  let longest: { readonly atMs: number; readonly ms?: number } | undefined
  let before = 0
  for (const ms of acknowledged) {
    const isAround = ms >= fromMs && before <= untilMs
    if (isAround && ms - before >= (longest?.ms ?? 0)) longest = { atMs: before, ms: ms - before }
    before = ms
  }
  return longest && untilMs - before <= (longest.ms ?? 0) ? longest : { atMs: before }
}

function mergeIntoSpans(own: readonly ClientWrite[], sinceMs: Clock, pauseMs: number) {
  const all: { -readonly [K in keyof Written]: Written[K] }[] = []
  const latest = new Map<string, (typeof all)[number]>()
  for (const { request, end } of own) {
    const { node } = request
    const atMs = sinceMs(request.completedNs)
    const key = `${end} ${node}`
    const last = latest.get(key)
    if (last && atMs - last.atMs - last.ms <= pauseMs) {
      last.count += 1
      last.ms = atMs - last.atMs
    } else {
      const next = { node, end, count: 1, atMs, ms: 0 }
      latest.set(key, next)
      all.push(next)
    }
  }
  return all
}
