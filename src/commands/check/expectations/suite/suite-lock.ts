import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs'
import { utimes } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { SUITE_MANIFEST, SUITE_WORK_FOLDER } from '../../../../core/case.js'
import { UsageError } from '../../../../core/errors.js'
import { isBelow } from '../../../../core/files/file-tree.js'
import {
  createFileIfAbsent,
  removeEmptyFolders,
  writeWholeFile,
} from '../../../../core/files/write-file.js'
import { writeOrThrowUsageError } from '../../../../core/write-errors.js'
import { printStderrLine } from '../../../../report/terminal/lines.js'
import { checkProcessState, markOfThisProcess } from '../../../../targets/processes/process-mark.js'

const LOCK = join(SUITE_WORK_FOLDER, 'lock')
/** The files of a new suite. Its manifest is written last, and marks them as complete. */
const STAGED = join(SUITE_WORK_FOLDER, 'staged')

/** In the staged folder: the names of the files that the new suite no longer has, one on each line. */
const REMOVED = '.removed'

const HEARTBEAT_MS = 1_000
/** A lock expires this long after its last heartbeat, if its process is in another container or machine. */
const LOCK_EXPIRY_MS = 30_000

/** Keeps other jobs from recording the suite, and returns the function that ends that. Throws UsageError. */
export async function lockSuite(folder: string): Promise<() => void> {
  const lock = join(folder, LOCK)
  const isAbandoned = await waitUntilAbandoned(lock)
  const created = writeToSuite(folder, () => {
    if (isAbandoned) rmSync(lock, { force: true })
    const first = mkdirSync(folder, { recursive: true })
    try {
      if (!createFileIfAbsent(lock, printOwnMark())) throw lockedError(folder)
    } catch (error) {
      removeEmptyFolders(folder, first)
      throw error
    }
    return first
  })
  // A heartbeat that fails only lets the lock expire, which is checked before the suite is written.
  const beat = () => utimes(lock, new Date(), new Date()).catch(() => undefined)
  const heartbeat = setInterval(beat, HEARTBEAT_MS).unref()
  return () => {
    clearInterval(heartbeat)
    if (isHeldByOther(lock)) return
    rmSync(hasStagedSuite(folder) ? lock : dirname(lock), { recursive: true, force: true })
    removeEmptyFolders(folder, created)
  }
}

function lockedError(folder: string): UsageError {
  return new UsageError(`another job is recording ${folder}`, 'wait until it has finished')
}

function printOwnMark(): string {
  return JSON.stringify(markOfThisProcess())
}

function isHeldByOther(lock: string): boolean {
  return existsSync(lock) && readFileSync(lock, 'utf8') !== printOwnMark()
}

/** Whether the lock's job has ended. If its process cannot be seen, waits for a heartbeat or the expiry. */
async function waitUntilAbandoned(lock: string): Promise<boolean> {
  const readBeatMs = () => (existsSync(lock) ? statSync(lock).mtimeMs : undefined)
  const lastBeatMs = readBeatMs()
  if (lastBeatMs === undefined) return false
  const state = readHolderState(lock)
  if (state !== 'unknown') return state === 'dead'
  // The other machine's clock may be ahead.
  const expiryMs = Math.min(lastBeatMs, Date.now()) + LOCK_EXPIRY_MS
  if (Date.now() < expiryMs) printStderrLine(`waiting for ${lock} to expire`)
  while (Date.now() < expiryMs) {
    await sleep(HEARTBEAT_MS / 4)
    if (readBeatMs() !== lastBeatMs) return false
  }
  return true
}

function readHolderState(lock: string): ReturnType<typeof checkProcessState> {
  try {
    return checkProcessState(JSON.parse(readFileSync(lock, 'utf8')))
  } catch {
    return 'unknown'
  }
}

/**
 * Replaces and removes files of a suite, which must be locked. `files` ends with the manifest. The old
 * suite stays whole until every new file is on disk. Throws UsageError.
 */
export function replaceSuiteFiles(
  folder: string,
  files: ReadonlyMap<string, string>,
  removed: readonly string[],
): void {
  writeToSuite(folder, () => {
    if (isHeldByOther(join(folder, LOCK))) throw lockedError(folder)
    rmSync(join(folder, STAGED), { recursive: true, force: true })
    for (const [name, text] of [[REMOVED, removed.join('\n')] as const, ...files])
      writeWholeFile(join(folder, STAGED, name), text, 'replace')
    moveStagedFiles(folder)
  })
}

/** Completes the update of a job that was killed while it moved its files into place. Throws UsageError. */
export async function completeStagedSuite(folder: string): Promise<void> {
  if (!hasStagedSuite(folder)) return
  const unlock = await lockSuite(folder)
  try {
    if (hasStagedSuite(folder)) writeToSuite(folder, () => moveStagedFiles(folder))
  } finally {
    unlock()
  }
}

function hasStagedSuite(folder: string): boolean {
  return existsSync(join(folder, STAGED, SUITE_MANIFEST))
}

function moveStagedFiles(folder: string): void {
  const staged = join(folder, STAGED)
  const list = join(staged, REMOVED)
  for (const name of existsSync(list) ? readFileSync(list, 'utf8').split('\n') : [])
    if (name !== '' && isBelow(join(folder, name), folder))
      rmSync(join(folder, name), { force: true })
  rmSync(list, { force: true })
  const names = readdirSync(staged, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name !== SUITE_MANIFEST && statSync(join(staged, name)).isFile(),
  )
  for (const name of [...names, SUITE_MANIFEST]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    renameSync(join(staged, name), join(folder, name))
  }
}

function writeToSuite<T>(folder: string, write: () => T): T {
  const hint = 'name a writable folder with --expected'
  return writeOrThrowUsageError(`the suite in ${folder}`, hint, write)
}
