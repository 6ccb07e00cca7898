import { join } from 'node:path'
import { loadCase } from '../../src/cases/import/load.js'
import type { BenchCase } from './cases.js'
import type { CommandRun } from './commands.js'
import type { Effect } from './effects.js'

export const RESULTS = ['failed', 'inconclusive', 'not compared', 'silent'] as const

export type Result = (typeof RESULTS)[number]

/** Findings with these labels do not fail a command, or may not. */
const NOT_THE_SERVER = ['version', 'baseline', 'upstream', 'engine', 'optimizer']

/**
 * Whether a command with many files failed for this one: the file has a regression, or a
 * finding of its own. A duplicate of another file's finding does not count.
 */
export function hasFailedFor({ file }: BenchCase, { exitCode, events }: CommandRun): boolean {
  if (exitCode !== 1) return false
  const own = events.filter((event) => 'workload' in event && event.workload === file)
  if (events.some(({ type }) => type === 'checks-started'))
    return own.some((event) => event.type === 'case-checked' && event.counts.regression > 0)
  const opened = own.flatMap((event) => (event.type === 'finding-opened' ? [event.finding] : []))
  return events.some(
    (event) =>
      event.type === 'finding-closed' &&
      opened.includes(event.finding) &&
      (event.status !== 'unconfirmed' || event.observed !== undefined) &&
      !NOT_THE_SERVER.includes(event.blame ?? ''),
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
