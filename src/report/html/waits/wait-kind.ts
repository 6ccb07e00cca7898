import { CONNECT } from '../../../core/client.js'
import type { Wait } from '../../waited.js'

export type WaitKind = ReturnType<typeof groupWaitsByKind>[number]

const CONNECT_COLOUR = '#4A9FF0'
/** Colors for the statement kinds with the longest total wait. */
const COLOURS = ['#F39A11', '#1F9E84', '#9A78E0'] as const
const OTHERS_COLOUR = '#98A1AD'
const FAILED_COLOUR = '#DB2F86'

/**
 * Groups waits for drawing. Only the slowest kinds get their own color. Failures come last, so they
 * are drawn on top.
 */
export function groupWaitsByKind(waits: readonly Wait[]) {
  const done = waits.filter(({ because }) => because === undefined)
  const named = sortByTotalWait(done.filter(({ what }) => what !== CONNECT)).slice(
    0,
    COLOURS.length,
  )
  const colourOf = (what: string) => COLOURS[named.indexOf(what)]
  const kinds = [
    { name: 'other', colour: OTHERS_COLOUR, waits: done.filter(isOther) },
    ...named.map((what) => ({
      name: what,
      colour: colourOf(what) ?? '',
      waits: filterByKind(done, what),
    })),
    { name: CONNECT, colour: CONNECT_COLOUR, waits: filterByKind(done, CONNECT) },
    { name: 'failed', colour: FAILED_COLOUR, waits: waits.filter((one) => !done.includes(one)) },
  ]
  return kinds.filter((kind) => kind.waits.length > 0)

  function isOther({ what }: Wait): boolean {
    return what !== CONNECT && !named.includes(what)
  }
}

function filterByKind(waits: readonly Wait[], what: string): readonly Wait[] {
  return waits.filter((one) => one.what === what)
}

function sortByTotalWait(waits: readonly Wait[]): readonly string[] {
  const total = new Map<string, number>()
  for (const { what, ms } of waits) total.set(what, (total.get(what) ?? 0) + ms)
  return [...total].toSorted(([, one], [, other]) => other - one).map(([what]) => what)
}
