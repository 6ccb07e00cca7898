import { UsageError } from './errors.js'

const REASONS: Readonly<Record<string, string>> = {
  EEXIST: 'a file or folder with this name already exists',
  ENOENT: 'the folder cannot be created',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EFBIG: 'it exceeds the limit on file sizes',
  EISDIR: 'it is a folder',
  ENOTDIR: 'a part of the path is a file',
  EROFS: 'the file system is read-only',
}

/** Explains in a few words why a file or folder could not be written. */
export function describeWriteError(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException
  return isOutOfSpace(error) ? 'the disk is full' : (REASONS[code ?? ''] ?? code ?? String(error))
}

/** Calls `write`, and turns a failed system call into a UsageError with the hint `next`. */
export function writeOrThrowUsageError<T>(what: string, next: string, write: () => T): T {
  try {
    return write()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error
    throw explainWriteError(what, next, error)
  }
}

/** A write failed for lack of space. It is reported like a usage error, but with exit code 3. */
export class DiskFull extends UsageError {}

export function explainWriteError(what: string, next: string, error: unknown): UsageError {
  const message = `${what} cannot be written: ${describeWriteError(error)}`
  if (!isOutOfSpace(error)) return new UsageError(message, next)
  return new DiskFull(message, next.startsWith('free up') ? next : `free up disk space, or ${next}`)
}

/** Whether a system call failed because the disk is full or a quota is exceeded. */
export function isOutOfSpace(error: unknown): error is NodeJS.ErrnoException {
  const { code } = (error ?? {}) as NodeJS.ErrnoException
  return code === 'ENOSPC' || code === 'EDQUOT'
}

/** Turns a write beyond `ulimit -f`, which any temporary file can hit, into a UsageError. Other errors stay as they are. */
export function explainFileSizeError(error: unknown): unknown {
  if ((error as NodeJS.ErrnoException | undefined)?.code !== 'EFBIG') return error
  return explainWriteError('a file', 'raise the limit with ulimit -f', error)
}
