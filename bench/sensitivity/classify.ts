import { join } from 'node:path'
import { loadCase } from '../../src/cases/import/load.js'
import type { BenchCase } from './cases.js'
import { type CommandRun, findVerdict } from './commands.js'
import type { Effect } from './effects.js'

/** The last two are misses: the command exits 0, although a correct comparison could see the sabotage. */
export const RESULTS = ['failed', 'inconclusive', 'invisible', 'not compared', 'silent'] as const

export type Result = (typeof RESULTS)[number]

export function isMiss({ result }: { readonly result: Result }): boolean {
  return result === 'not compared' || result === 'silent'
}

/** Whether `check` failed for this one of its files. */
export function hasRegressed({ file }: BenchCase, { exitCode, events }: CommandRun): boolean {
  return (
    exitCode === 1 &&
    events.some(
      (event) =>
        event.type === 'case-checked' && event.workload === file && event.counts.regression > 0,
    )
  )
}

interface Damage {
  readonly target: BenchCase
  readonly effects: readonly Effect[]
}

/** A gap that the summary counts. `line` is missing if it is in a table. */
interface CountedGap {
  readonly extent: 'statement' | 'column'
  readonly what: string
  readonly line: number | undefined
}

/**
 * Classifies a command that ran only the sabotaged file. A pass is silent unless every result and
 * table that shows the sabotage is counted as not compared, as a whole or in all affected columns.
 */
export async function classify(
  { target, effects }: Damage,
  run: CommandRun,
  folder: string,
): Promise<Result> {
  if (run.exitCode !== 0) return run.exitCode === 1 ? 'failed' : 'inconclusive'
  // The loader may add steps, so only it knows the line of a step.
  const { lines = [] } = await loadCase(join(folder, target.file))
  const gaps = listCountedGaps(run, lines)
  return effects.every((effect) => isCovered(effect, target, gaps)) ? 'not compared' : 'silent'
}

/** Lists what a command that did not fail says about the case: its verdict, its gaps and its excuses. */
export function listExplanations({ effects }: Damage, run: CommandRun): readonly string[] {
  const mayCover = (what: string): boolean =>
    effects.some(({ columns }) => columns?.some((name) => what.includes(name)) ?? true)
  const gaps = run.events
    .flatMap((event) => (event.type === 'case-finished' ? event.ignored : []))
    .filter(({ extent, what }) => extent === 'statement' || extent === 'case' || mayCover(what))
    .map(({ reason, what, because, stepIndex }) => {
      const step = stepIndex === undefined ? '' : ` at step ${stepIndex + 1}`
      return `gap (${reason}): ${what}${step}: ${because}`
    })
  // The measured build may have other events than this one.
  const excuses = (run.events as readonly Readonly<Record<string, unknown>>[])
    .filter(({ type }) => type === 'mismatch-excused')
    .map(({ reason, evidence }) => `excuse (${reason}): ${evidence}`)
  const remarks =
    run.printed.match(/^(?:known|flaky|changed|fixed|unrecorded|inconclusive): .*/gm) ?? []
  return [...new Set([findVerdict(run), ...gaps, ...excuses, ...remarks])]
}

function listCountedGaps(
  { events, printed }: CommandRun,
  lines: readonly number[],
): readonly CountedGap[] {
  const all = events.flatMap((event) => (event.type === 'case-finished' ? event.ignored : []))
  const units = [
    ['statement', 'result'],
    ['column', 'column'],
  ] as const
  return units.flatMap(([extent, unit]) => {
    const gaps = all.filter((gap) => gap.extent === extent && gap.reason !== 'tolerated')
    const total = gaps.reduce((sum, { count }) => sum + count, 0)
    const isPrinted = new RegExp(`\\b${total} ${unit}s? not compared`).test(
      printed.replace(/\s+/g, ' '),
    )
    return (isPrinted ? gaps : []).flatMap(({ what, stepIndex, lines: streamed }) => {
      const places = streamed ?? [stepIndex === undefined ? undefined : (lines[stepIndex] ?? 0)]
      return places.map((line) => ({ extent, what, line }))
    })
  })
}

function isCovered(
  { place, columns }: Effect,
  target: BenchCase,
  gaps: readonly CountedGap[],
): boolean {
  const names = (gap: CountedGap, name = ''): boolean => gap.what.split(/[\s.:"]+/).includes(name)
  const here = gaps.filter((gap) =>
    place.at === undefined
      ? gap.line === undefined &&
        place.table !== undefined &&
        (names(gap, place.table) || gap.what.startsWith('final values of column '))
      : gap.line === target.statements[place.at]?.line,
  )
  if (here.some(({ extent }) => extent === 'statement')) return true
  return columns?.every((column) => here.some((gap) => names(gap, column))) ?? false
}
