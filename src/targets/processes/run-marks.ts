import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkProcessState, markOfThisProcess, type ProcessMark } from './process-mark.js'

/** A run's marker file is deleted after this many days, unless the run is still alive. */
const KEPT_DAYS = 30
const DAY_MS = 24 * 3_600_000

export type RunState =
  | { readonly kind: 'alive'; readonly pid: number }
  | { readonly kind: 'dead' }
  | { readonly kind: 'unknown' }

/**
 * Records which process executes the run. A killed run leaves its file behind, which later shows
 * that the run is dead.
 */
export function markRun(folder: string, run: string, nowMs: number): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    writeFileSync(getRunMarkPath(folder, run), JSON.stringify(markOfThisProcess()))
    deleteOldRunMarks(folder, nowMs)
  } catch {
    // An unwritable home folder must not stop a run. Its objects then appear to belong to an unknown run.
  }
}

export function deleteRunMark(folder: string, run: string): void {
  try {
    rmSync(getRunMarkPath(folder, run), { force: true })
  } catch {
    // The file stays, and the run will later be detected as dead.
  }
}

export function runState(folder: string, run: string): RunState {
  const mark = readMark(getRunMarkPath(folder, run))
  if (mark === undefined) return { kind: 'unknown' }
  const kind = checkProcessState(mark)
  return kind === 'alive' ? { kind, pid: mark.pid } : { kind }
}

function getRunMarkPath(folder: string, run: string): string {
  return join(folder, `${run}.json`)
}

/** Returns undefined if the file is missing or incomplete. */
function readMark(file: string): ProcessMark | undefined {
  try {
    const { pid, started, where } = JSON.parse(readFileSync(file, 'utf8')) as ProcessMark
    return Number.isInteger(pid) && typeof where === 'string' ? { pid, started, where } : undefined
  } catch {
    return undefined
  }
}

function deleteOldRunMarks(folder: string, nowMs: number): void {
  for (const name of readdirSync(folder)) {
    const file = join(folder, name)
    const mark = readMark(file)
    const isOld = nowMs - statSync(file).mtimeMs > KEPT_DAYS * DAY_MS
    if (isOld && (mark === undefined || checkProcessState(mark) !== 'alive'))
      rmSync(file, { force: true })
  }
}
