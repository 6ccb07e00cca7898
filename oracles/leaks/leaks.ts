import {
  type ClientEvent,
  defineOracle,
  type Mismatch,
  verdictOf,
} from '../../src/building-blocks.js'

/** This many consecutive increases rule out random fluctuation. */
const GROWTHS_MIN = 4

export const leaks = defineOracle({
  name: 'leaks',
  summary:
    'The numbers of sessions, databases and open files, and the memory use, return to their earlier level after sessions disconnect.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  needsRepetition: true,
  appliesTo: ({ concurrent }) =>
    [...collectResourceLevels(concurrent?.clients.flat() ?? []).values()].some(
      ({ length }) => length > GROWTHS_MIN,
    ),
  judge: ({ concurrent }) => {
    const levels = collectResourceLevels(concurrent?.clients.flat() ?? [])
    return verdictOf([...levels].flatMap(([what, series]) => detectLeak(what, series) ?? []))
  },
})

interface MeasuredLevel {
  readonly value: number
  readonly noise: number
}

function collectResourceLevels(
  events: readonly ClientEvent[],
): ReadonlyMap<string, readonly MeasuredLevel[]> {
  const levels = new Map<string, MeasuredLevel[]>()
  for (const event of events) {
    if (event.kind !== 'note' || event.note.kind !== 'level') continue
    const { what, ...level } = event.note
    levels.getOrInsert(what, []).push(level)
  }
  return levels
}

/** A leak grows at every measurement, unlike a cache that fills up or a session that someone else opened. */
function detectLeak(what: string, series: readonly MeasuredLevel[]): Mismatch | undefined {
  if (series.length <= GROWTHS_MIN) return undefined
  const grows = series.every(
    ({ value, noise }, at) => at === 0 || value > (series[at - 1]?.value ?? 0) + noise,
  )
  if (!grows) return undefined
  const [first, ...others] = series.map(({ value }) => value.toLocaleString('en-US'))
  return {
    kind: 'mismatch',
    mismatch: 'leak',
    code: 'resource-leak',
    facts: { variant: what },
    stepIndex: undefined,
    summary: `${what} grow with each round of connections`,
    reference: `${what}: ${first} after every round`,
    subject: `${what}: ${[first, ...others].join(', then ')}`,
    ignored: [],
  }
}
