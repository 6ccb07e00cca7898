import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { SUITE_MANIFEST, SUITE_WORK_FOLDER } from '../../../../core/case.js'
import { UsageError } from '../../../../core/errors.js'
import { writeOrThrowUsageError } from '../../../../core/write-errors.js'
import { writeFileAtomically } from '../../../../report/render.js'
import { checkProcessState, markOfThisProcess } from '../../../../targets/processes/process-mark.js'

const LOCK = join(SUITE_WORK_FOLDER, 'lock')
/** The files of a new suite. Its manifest is written last, and marks them as complete. */
const STAGED = join(SUITE_WORK_FOLDER, 'staged')

/** Keeps other jobs from recording the suite, and returns the function that ends that. Throws UsageError. */
export function lockSuite(folder: string): () => void {
  const lock = join(folder, LOCK)
  const created = writeToSuite(folder, () => {
    const first = mkdirSync(dirname(lock), { recursive: true })
    if (existsSync(lock) && readHolderState(lock) === 'dead') rmSync(lock, { force: true })
    if (createExclusively(lock)) return first
    throw new UsageError(
      `another job is recording ${folder}`,
      `wait until it has finished; if there is no such job, delete ${lock}`,
    )
  })
  return () => {
    rmSync(hasStagedSuite(folder) ? lock : dirname(lock), { recursive: true, force: true })
    // A job that recorded nothing leaves no empty folders.
    for (let path = resolve(folder); created && path.startsWith(resolve(created));) {
      if (readdirSync(path).length > 0) break
      rmdirSync(path)
      path = dirname(path)
    }
  }
}

function createExclusively(lock: string): boolean {
  try {
    writeFileSync(lock, JSON.stringify(markOfThisProcess()), { flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}

function readHolderState(lock: string): ReturnType<typeof checkProcessState> {
  try {
    return checkProcessState(JSON.parse(readFileSync(lock, 'utf8')))
  } catch {
    return 'unknown'
  }
}

/**
 * Replaces files of a suite, which must be locked. `files` ends with the manifest. The old suite stays
 * whole until every new file is on disk. Throws UsageError.
 */
export function replaceSuiteFiles(folder: string, files: ReadonlyMap<string, string>): void {
  writeToSuite(folder, () => {
    rmSync(join(folder, STAGED), { recursive: true, force: true })
    for (const [name, text] of files) writeFileAtomically(join(folder, STAGED, name), text)
    moveStagedFiles(folder)
  })
}

/** Completes the update of a job that was killed while it moved its files into place. Throws UsageError. */
export function completeStagedSuite(folder: string): void {
  if (!hasStagedSuite(folder)) return
  const unlock = lockSuite(folder)
  try {
    writeToSuite(folder, () => moveStagedFiles(folder))
  } finally {
    unlock()
  }
}

function hasStagedSuite(folder: string): boolean {
  return existsSync(join(folder, STAGED, SUITE_MANIFEST))
}

function moveStagedFiles(folder: string): void {
  const staged = join(folder, STAGED)
  const names = readdirSync(staged, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name !== SUITE_MANIFEST && statSync(join(staged, name)).isFile(),
  )
  for (const name of [...names, SUITE_MANIFEST]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    renameSync(join(staged, name), join(folder, name))
  }
}

export function writeToSuite<T>(folder: string, write: () => T): T {
  const hint = 'name a writable folder with --expected'
  return writeOrThrowUsageError(`the suite in ${folder}`, hint, write)
}
