import { CONNECT } from '../core/client.js'
import type { CountedReason, EventOf, FactsOf } from './events.js'

/** The wait times of one group of concurrent clients. */
export type WaitedGroup = FactsOf<'clients-waited'>

export type Wait = WaitedGroup['waits'][number]

/** Picks each case's group with the most sessions. If a case was rerun, its last run counts. */
export function pickLargestGroupPerCase(
  events: readonly EventOf<'clients-waited'>[],
): readonly WaitedGroup[] {
  const largest = new Map<string, EventOf<'clients-waited'>>()
  for (const event of events) {
    const key = `${event.workload} ${event.index}`
    const known = largest.get(key)
    if (!known || event.load.sessions >= known.load.sessions) largest.set(key, event)
  }
  return [...largest.values()]
}

export function countWaits({ waits }: WaitedGroup): readonly CountedReason[] {
  return waits.flatMap(({ what, because }) => {
    if (what !== CONNECT)
      return because === undefined
        ? []
        : [{ what: 'not done', because: `${what} (${because})`, count: 1 }]
    const how = because === undefined ? 'opened' : `not opened (${because})`
    return [{ what: 'connections', because: how, count: 1 }]
  })
}
