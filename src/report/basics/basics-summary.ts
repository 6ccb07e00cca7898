import {
  COMBINATION_RESULTS,
  type CombinationResult,
  MINOR_MISMATCHES,
  PART_SEPARATOR,
} from '../../core/combination.js'
import { sumBy } from '../case-tables.js'
import type { EventOf, RunEvent } from '../events.js'
import { type FindingSummary, listFailingWithDuplicates } from '../findings.js'
import { formatCount, pluralize } from '../numbers.js'

export type Basic = EventOf<'basics-updated'>['basics'][number]

export interface BasicsSummary {
  readonly all: readonly Basic[]
  /** Set if the time ran out first: a `--duration` that would finish them, in minutes. */
  readonly neededMinutes?: number
  /** A suite knows only the basics of its selected cases, and `--cases` ends a run before the others. */
  readonly limit?: 'suite' | 'cases'
}

/** Returns undefined if the run has no basics. */
export function summarizeBasics(
  events: readonly RunEvent[],
  findings: readonly FindingSummary[] = [],
): BasicsSummary | undefined {
  const updates = events.filter((event) => event.type === 'basics-updated')
  const rank = (one?: Basic): number => (one ? COMBINATION_RESULTS.indexOf(one.result) : -1)
  const byName = new Map<string, Basic>()
  for (const one of updates.flatMap(({ basics }) => basics)) {
    const earlier = byName.get(one.name)
    const { result } = earlier && rank(earlier) > rank(one) ? earlier : one
    byName.set(one.name, { ...earlier, ...one, result })
  }
  if (byName.size === 0) return undefined
  // An intermittent bug may hit a combination only when triage runs it again.
  for (const { combinations = [], mismatch } of listFailingWithDuplicates(findings))
    for (const one of combinations.flatMap((name) => byName.get(name) ?? []))
      if (one.result === 'passed')
        byName.set(one.name, {
          ...one,
          result: MINOR_MISMATCHES.includes(mismatch.mismatch) ? 'minor difference' : 'failed',
        })
  const all = [...byName.values()]
  const { durationMs, cases } = events.find((event) => event.type === 'run-started')?.budget ?? {}
  const isTimeUp = durationMs !== undefined && (events.at(-1)?.t ?? 0) >= TIME_UP_SHARE * durationMs
  // More time would not have helped a server that is gone.
  if (events.some(({ type }) => type === 'target-lost')) return { all }
  const spentMs = sumBy(updates, ({ elapsedMs = 0 }) => elapsedMs)
  // The default duration stretches for the basics.
  const testedMs = Math.max(durationMs ?? 0, updates.at(-1)?.t ?? 0)
  if (isTimeUp) return { all, neededMinutes: estimateMinutes(all, { testedMs, spentMs }) }
  if (events.some((event) => event.type === 'checks-started' && event.mode !== 'baseline'))
    return { all, limit: 'suite' }
  const finished = events.filter((event) => event.type === 'case-finished').length
  return { all, ...(finished >= (cases ?? Infinity) && { limit: 'cases' }) }
}

/** The log starts later than the run's clock, and a run keeps some time for its cleanup. */
const TIME_UP_SHARE = 0.75
/** Triage and the smoke checks also get more time in a longer run. */
const MARGIN = 1.5
/** The guess for a step if no case has finished. */
const STEP_MS = 50

function estimateMinutes(
  all: readonly Basic[],
  { testedMs, spentMs }: Readonly<Record<'testedMs' | 'spentMs', number>>,
): number | undefined {
  const waiting = sumBy(all, ({ result, steps }) => (result === 'not run' ? steps : 0))
  const done = sumBy(all, ({ steps }) => steps) - waiting
  const stepMs = done > 0 ? spentMs / done : STEP_MS
  return waiting > 0 ? Math.ceil((MARGIN * (testedMs + waiting * stepMs)) / 60_000) : undefined
}

/** Example: `410 of 450 combinations tested, 3 of them failed; 12 unsupported, 28 not run (use --duration 2m)`. */
export function formatBasics({ all, neededMinutes, limit }: BasicsSummary): string {
  const count = (wanted: CombinationResult): number =>
    all.filter(({ result }) => result === wanted).length
  const [failed, minor] = [count('failed'), count('minor difference')]
  const tested = `${formatCount(count('passed') + minor + failed)} of ${pluralize(all.length, limit === 'suite' ? 'recorded combination' : 'combination')} tested`
  const others = (['unsupported', 'inconclusive', 'not run'] as const)
    .filter((result) => count(result) > 0)
    .map((result) => `${formatCount(count(result))} ${result}`)
  return [
    tested,
    failed > 0 ? `, ${formatCount(failed)} of them failed` : '',
    minor > 0 ? `, ${formatCount(minor)} had minor differences` : '',
    others.length > 0 ? `; ${others.join(', ')}` : '',
    limit === 'cases' && count('not run') > 0 ? ' (raise --cases)' : '',
    neededMinutes === undefined ? '' : ` (use --duration ${neededMinutes}m)`,
  ].join('')
}

/**
 * Names the first combination of a finding, and says what all of them have in common. It omits a part
 * that every tested combination of the family has, because that says nothing about the bug.
 */
export function describeCombinations(
  names: readonly string[] = [],
  basics?: BasicsSummary,
): readonly string[] {
  const [first] = names
  if (first === undefined) return []
  if (names.length === 1) return [`combination: ${first}`]
  const { all = [] } = basics ?? {}
  const family = all.find(({ name }) => name === first)?.family
  const tested = all.filter((one) => one.family === family && TESTED.includes(one.result))
  const universal = listCommonParts(tested.map(({ name }) => name))
  const common = listCommonParts(names).filter((part) => !universal.includes(part))
  const shared = common.length > 0 ? `, all with ${common.join(' and ')}` : ''
  return [`combination: ${first}`, `seen in ${formatCount(names.length)} combinations${shared}`]
}

const TESTED: readonly CombinationResult[] = ['passed', 'minor difference', 'failed']

function listCommonParts(names: readonly string[]): readonly string[] {
  const all = names.map((name) =>
    name.split(PART_SEPARATOR).map((part) => part.replace(/^(?:then|against) /, '')),
  )
  return [...new Set(all[0])].filter((part) => all.every((parts) => parts.includes(part)))
}
