import { type ClientWait, percentile, waitsOf } from '../../compare/waits.js'
import { type ClientGroup, CONNECT } from '../../core/client.js'
import type { Concurrent } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import type { ClientLoad } from '../../report/events.js'

export interface WaitedGroup extends Pick<ClientGroup, 'ownLoad'> {
  readonly waits: readonly ClientWait[]
  readonly sessions: number
}

/** Collects the waits of a client group. Undefined if no client manages its own connections. */
export function collectGroupWaits({
  events,
  ownLoad,
}: Omit<ClientGroup, 'at'>): WaitedGroup | undefined {
  const waits = waitsOf(events, ownLoad)
  if (!waits.some(({ what }) => what === CONNECT)) return undefined
  return { waits, ownLoad, sessions: new Set(waits.map(({ session }) => session)).size }
}

/** Summarizes the load of the largest client group. Undefined if no client manages its own connections. */
export function summarizeClientLoad({
  clients,
  ownLoads = [],
}: Concurrent): ClientLoad | undefined {
  const groups = clients.flatMap((events, at) => {
    return (
      collectGroupWaits({ events, ownLoad: ownLoads[at] ?? { pauses: [], memoryBytesMax: 0 } }) ??
      []
    )
  })
  const [largest] = groups.toSorted((a, b) => b.sessions - a.sessions)
  return largest && summarizeGroupLoad(largest)
}

export function summarizeGroupLoad({ waits, ownLoad, sessions }: WaitedGroup): ClientLoad {
  const { pauses, memoryBytesMax } = ownLoad
  return {
    sessions,
    elapsedMs: computeWaitSpanMs(waits),
    connections: waits.filter((one) => one.what === CONNECT && isSuccess(one.outcome)).length,
    statements: waits.reduce((sum, { statements }) => sum + statements, 0),
    waits: [...new Set(waits.map(({ what }) => what))].map((what) =>
      summarizeWaitTimes(
        what,
        waits.filter((one) => one.what === what),
      ),
    ),
    own: {
      memoryBytesMax,
      pausedMs: pauses.reduce((sum, { ms }) => sum + ms, 0),
      pauseMsMax: pauses.reduce((most, { ms }) => Math.max(most, ms), 0),
    },
  }
}

function computeWaitSpanMs(waits: readonly ClientWait[]): number {
  const zeroNs = findEarliestInvokedNs(waits)
  return waits.reduce((most, one) => Math.max(most, Number(one.completedNs - zeroNs) / 1e6), 0)
}

export function findEarliestInvokedNs([first, ...others]: readonly Pick<
  ClientWait,
  'invokedNs'
>[]): bigint {
  let beginning = first?.invokedNs ?? 0n
  for (const { invokedNs } of others) if (invokedNs < beginning) beginning = invokedNs
  return beginning
}

function summarizeWaitTimes(what: string, own: readonly ClientWait[]): ClientLoad['waits'][number] {
  const times = own.map(({ ms }) => ms).sort((a, b) => a - b)
  return {
    what,
    count: own.length,
    failed: own.filter(({ outcome }) => !isSuccess(outcome)).length,
    p50Ms: percentile(times, 0.5),
    p90Ms: percentile(times, 0.9),
    p99Ms: percentile(times, 0.99),
    maxMs: times.at(-1) ?? 0,
  }
}
