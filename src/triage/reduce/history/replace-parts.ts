import type { Plan, Step } from '../../../core/plan.js'
import type { Search } from '../plans/search.js'
import { minimizeByChunks } from '../plans/sweep.js'
import { getStepSql } from '../plans/transactions.js'
import { buildNetChange } from './net-change.js'
import { type RunOnReference, readSnapshots, type Snapshots } from './snapshots.js'
import { findStretches, type Part, type Stretch } from './stretches.js'

export interface ReplaceOptions {
  /** How many steps at the end stay: the one with the mismatch and all later ones. */
  readonly tailLength: number
  /** Guesses at the steps that the mismatch needs. A short one is cheaper to try than reading the rows. */
  readonly listSlices: () => readonly Plan['steps'][]
  readonly runOnReference: RunOnReference
  /** Gets the plan in which everything is replaced, before any candidate runs. False ends the search. */
  readonly accepts: (replaced: Plan) => Promise<boolean>
  readonly shouldStop: () => boolean
}

/** Removing steps is fast enough for a history with fewer writes. */
export const WRITES_MIN = 100

/** Once the replacement has worked, it continues down to this number of writes. */
const WRITES_LEFT_MAX = 20

/** Each round reads the reference's rows at about this many points. */
const PARTS_PER_ROUND = 8

/**
 * Replaces writes with the rows that they leave on the reference. Removing a write changes what all
 * later ones do, so it rarely works in a long history. Replacing it changes nothing for them.
 */
export async function replaceParts(search: Search, options: ReplaceOptions): Promise<void> {
  const keptTables = new Set<string>()
  const { plan: original } = search
  while (!search.isStopped && !options.shouldStop()) {
    const { plan } = search
    const tailStart = plan.steps.length - options.tailLength
    const found = findStretches(plan.steps, { tailStart, keptTables })
    if (!isWorthReplacing(plan, found, plan === original ? WRITES_MIN : WRITES_LEFT_MAX)) return
    if (plan === original && (await tryShortSlices(search, options.listSlices()))) return
    const twins = findTwins(plan.steps, tailStart)
    const stretches = mergeParts(found, twins)
    const snapshots = await readSnapshots(plan, stretches, options.runOnReference)
    for (const key of snapshots.unusable) keptTables.add(key)
    if (snapshots.unusable.length > 0) continue
    const planWith = (kept: readonly Part[]): Plan => ({
      ...plan,
      steps: replaceSteps(plan.steps, listReplacedRanges(stretches, kept), snapshots),
    })
    if (plan === original && !(await options.accepts(planWith([])))) return
    const parts = stretches.flat()
    const withTwins = parts.filter((part) => hasStep(part, twins))
    if (await search.attempt(planWith([]), planWith(withTwins))) return
    // The sweep starts at the end of its list, so it keeps the latest part of the history that will do.
    await minimizeByChunks(search, parts.toReversed(), planWith)
    if (search.plan.steps.length >= plan.steps.length) return
  }
}

async function tryShortSlices(search: Search, slices: readonly Plan['steps'][]): Promise<boolean> {
  const short = slices.filter(({ length }) => length * PARTS_PER_ROUND <= search.plan.steps.length)
  return (await search.firstSteps(short)) !== undefined
}

/** Most steps must be replaceable, and a stretch of a single write has nothing to gain. */
function isWorthReplacing({ steps }: Plan, stretches: readonly Stretch[], writesMin: number) {
  const writes = stretches.flat().flatMap((part) => part.writes)
  return (
    writes.length - stretches.length >= writesMin &&
    2 * countSteps(stretches.flat()) >= steps.length
  )
}

/** Finds the first and the last earlier step with the SQL of the mismatch. A server may have cached its plan or result there. */
function findTwins(steps: readonly Step[], tailStart: number): readonly number[] {
  const texts = steps.map(getStepSql)
  const [earlier, sql] = [texts.slice(0, tailStart), texts[tailStart]]
  return sql === undefined ? [] : [earlier.indexOf(sql), earlier.lastIndexOf(sql)]
}

/** Joins small parts into a few large ones. A part with one of the `apart` steps stays by itself. */
function mergeParts(stretches: readonly Stretch[], apart: readonly number[]): readonly Stretch[] {
  const size = countSteps(stretches.flat()) / PARTS_PER_ROUND
  return stretches.map((parts) =>
    joinWhile(
      parts,
      (joined, next) =>
        countSteps([joined]) < size && !hasStep(joined, apart) && !hasStep(next, apart),
    ),
  )
}

function listReplacedRanges(stretches: readonly Stretch[], kept: readonly Part[]): readonly Part[] {
  const replaced = stretches.flat().filter((part) => !kept.includes(part))
  return joinWhile(replaced, (joined, next) => joined.end === next.start)
}

function joinWhile(parts: readonly Part[], isJoined: (joined: Part, next: Part) => boolean) {
  const all: Part[] = []
  for (const next of parts) {
    const last = all.at(-1)
    if (last && isJoined(last, next))
      all.splice(-1, 1, { ...last, end: next.end, writes: [...last.writes, ...next.writes] })
    else all.push(next)
  }
  return all
}

/** A range stays as it is if its replacement would not be shorter. */
function replaceSteps(steps: readonly Step[], ranges: readonly Part[], { at }: Snapshots) {
  const pieces = ranges.flatMap(({ start, end, writes }, index) => {
    const change = buildNetChange(writes, at(start), at(end))
    const own = change.length < end - start ? change : steps.slice(start, end)
    return [steps.slice(ranges[index - 1]?.end ?? 0, start), own]
  })
  return [...pieces.flat(), ...steps.slice(ranges.at(-1)?.end ?? 0)]
}

function hasStep({ start, end }: Part, stepIndexes: readonly number[]): boolean {
  return stepIndexes.some((at) => at >= start && at < end)
}

function countSteps(parts: readonly Part[]): number {
  return parts.reduce((sum, { start, end }) => sum + end - start, 0)
}
