import type { EventOf, RunEvent } from './events.js'
import { pluralize } from './numbers.js'
import { escapeInvisible } from './visible.js'

export type KnownSummary = EventOf<'known-listed'>['known'][number] & {
  readonly cases: number
  readonly shows: readonly string[]
}

export function summarizeKnown(events: readonly RunEvent[]): readonly KnownSummary[] {
  const matched = events.flatMap((event) => (event.type === 'known-matched' ? event : []))
  const listed = events.flatMap((event) => (event.type === 'known-listed' ? event.known : []))
  // Each process of a resumed or sharded run logs the list again.
  return [...new Map(listed.map((known) => [known.name, known])).values()].map((known) => {
    const same = matched.filter(({ name }) => name === known.name)
    const cases = new Set(same.map(({ workload, index }) => `${workload} ${index}`)).size
    return { ...known, cases, shows: [...new Set(same.map(({ shows }) => shows))] }
  })
}

export function listSeenKnownDifferences(known: readonly KnownSummary[]): readonly KnownSummary[] {
  return known.filter(({ cases }) => cases > 0)
}

/** Example: `2 known differences not seen: a, b`; undefined if all that apply were seen. */
export function formatUnseenDifferences(known: readonly KnownSummary[]): string | undefined {
  const unseen = known.filter(({ cases, notHere }) => cases === 0 && notHere === undefined)
  return formatKnownDifferenceList('not seen', unseen, ({ name }) => name)
}

/** The known differences whose expiry date has passed. They are still accepted, but somebody should review them. */
export function formatExpiredDifferences(known: readonly KnownSummary[]): string | undefined {
  const expired = known.filter(({ isExpired, notHere }) => isExpired && notHere === undefined)
  return formatKnownDifferenceList(
    'expired',
    expired,
    ({ name, expires }) => `${name} (${expires})`,
  )
}

const NAMES_SHOWN_MAX = 5

function formatKnownDifferenceList(
  what: string,
  known: readonly KnownSummary[],
  textOf: (one: KnownSummary) => string,
): string | undefined {
  if (known.length === 0) return undefined
  const names = known.slice(0, NAMES_SHOWN_MAX).map((one) => escapeInvisible(textOf(one)))
  const rest = known.length - names.length
  const more = rest > 0 ? ` and ${rest} more` : ''
  return `${pluralize(known.length, 'known difference')} ${what}: ${names.join(', ')}${more}`
}

/** Example: `blob-raw  in 3 cases  https://...  because ...`, on one line. */
export function formatKnownDifference({ name, cases, issue, reason, owner }: KnownSummary): string {
  const who = owner === undefined ? '' : ` (${escapeInvisible(owner)})`
  return `${escapeInvisible(name)}  in ${pluralize(cases, 'case')}  ${escapeInvisible(issue)}  ${escapeInvisible(reason)}${who}`
}

export interface KnownUse {
  /** The number of latest runs to which it applied. */
  readonly counted: number
  readonly seen: number
  readonly shows: readonly string[]
}

/**
 * Counts how often each known difference occurred in the latest `runsMax` runs to which it applied.
 * Pass the newest log first.
 */
export function countKnownUse(
  logs: Iterable<readonly RunEvent[]>,
  runsMax: number,
): ReadonlyMap<string, KnownUse> {
  const uses = new Map<string, KnownUse>()
  for (const events of logs) {
    const matched = events.flatMap((event) => (event.type === 'known-matched' ? event : []))
    for (const name of listApplicable(events)) {
      const before = uses.get(name) ?? { counted: 0, seen: 0, shows: [] }
      const sightings = matched.filter((event) => event.name === name)
      const isLatest = before.counted < runsMax
      uses.set(name, {
        counted: before.counted + (isLatest ? 1 : 0),
        seen: before.seen + (isLatest && sightings.length > 0 ? 1 : 0),
        shows: [...new Set([...before.shows, ...sightings.map(({ shows }) => shows)])],
      })
    }
  }
  return uses
}

function listApplicable(events: readonly RunEvent[]): readonly string[] {
  const listed = events.flatMap((event) => (event.type === 'known-listed' ? event.known : []))
  return listed.filter(({ notHere }) => notHere === undefined).map(({ name }) => name)
}
