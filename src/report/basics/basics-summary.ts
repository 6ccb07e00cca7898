import {
  COMBINATION_RESULTS,
  type CombinationResult,
  PART_SEPARATOR,
} from '../../core/combination.js'
import { sumBy } from '../case-tables.js'
import type { EventOf, RunEvent } from '../events.js'
import { formatCount, pluralize } from '../numbers.js'

export type Basic = EventOf<'basics-updated'>['basics'][number]

export interface BasicsSummary {
  readonly all: readonly Basic[]
  /** Set if the time ran out first: a `--duration` that would finish them, in minutes. */
  readonly neededMinutes: number | undefined
}

/** Returns undefined if the run has no basics. */
export function summarizeBasics(events: readonly RunEvent[]): BasicsSummary | undefined {
  const updates = events.filter((event) => event.type === 'basics-updated')
  const rank = (one?: Basic): number => (one ? COMBINATION_RESULTS.indexOf(one.result) : -1)
  const byName = new Map<string, Basic>()
  for (const one of updates.flatMap(({ basics }) => basics)) {
    const earlier = byName.get(one.name)
    const { result } = earlier && rank(earlier) > rank(one) ? earlier : one
    byName.set(one.name, { ...earlier, ...one, result })
  }
  if (byName.size === 0) return undefined
  const all = [...byName.values()]
  const { durationMs } = events.find((event) => event.type === 'run-started')?.budget ?? {}
  const isTimeUp = durationMs !== undefined && (events.at(-1)?.t ?? 0) >= TIME_UP_SHARE * durationMs
  const spentMs = sumBy(updates, ({ elapsedMs = 0 }) => elapsedMs)
  return {
    all,
    neededMinutes: isTimeUp ? estimateMinutes(all, { durationMs, spentMs }) : undefined,
  }
}

/** The log starts a little later than the run's clock. */
const TIME_UP_SHARE = 0.9
/** Triage and the smoke checks also get more time in a longer run. */
const MARGIN = 1.5
/** The guess for a step if no case has finished. */
const STEP_MS = 50

function estimateMinutes(
  all: readonly Basic[],
  { durationMs, spentMs }: Readonly<Record<'durationMs' | 'spentMs', number>>,
): number | undefined {
  const waiting = sumBy(all, ({ result, steps }) => (result === 'not run' ? steps : 0))
  const done = sumBy(all, ({ steps }) => steps) - waiting
  const stepMs = done > 0 ? spentMs / done : STEP_MS
  return waiting > 0 ? Math.ceil((MARGIN * (durationMs + waiting * stepMs)) / 60_000) : undefined
}

/** Example: `410 of 450 combinations tested, 3 of them failed; 12 unsupported, 28 not run (use --duration 2m)`. */
export function formatBasics({ all, neededMinutes }: BasicsSummary): string {
  const count = (wanted: CombinationResult): number =>
    all.filter(({ result }) => result === wanted).length
  const [failed, minor] = [count('failed'), count('minor difference')]
  const tested = `${formatCount(count('passed') + minor + failed)} of ${pluralize(all.length, 'combination')} tested`
  const others = (['unsupported', 'inconclusive', 'not run'] as const)
    .filter((result) => count(result) > 0)
    .map((result) => `${formatCount(count(result))} ${result}`)
  return [
    tested,
    failed > 0 ? `, ${formatCount(failed)} of them failed` : '',
    minor > 0 ? `, ${formatCount(minor)} had minor differences` : '',
    others.length > 0 ? `; ${others.join(', ')}` : '',
    neededMinutes === undefined ? '' : ` (use --duration ${neededMinutes}m)`,
  ].join('')
}

/** Names the first combination of a finding, and says what all of them have in common. */
export function describeCombinations(names: readonly string[] = []): readonly string[] {
  const [first, ...others] = names
  if (first === undefined) return []
  if (others.length === 0) return [`combination: ${first}`]
  const split = (name: string): readonly string[] =>
    name.split(PART_SEPARATOR).map((part) => part.replace(/^(?:then|against) /, ''))
  const common = [...new Set(split(first))].filter((part) =>
    others.every((name) => split(name).includes(part)),
  )
  const shared = common.length > 0 ? `all with ${common.join(' and ')}` : 'with no part in common'
  return [`combination: ${first}`, `seen in ${formatCount(names.length)} combinations, ${shared}`]
}
