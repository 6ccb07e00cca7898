import { UsageError } from './errors.js'

const REASONS: Readonly<Record<string, string>> = {
  EEXIST: 'a file or folder with this name already exists',
  ENOENT: 'the folder cannot be created',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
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
    throw new UsageError(`${what} cannot be written: ${describeWriteError(error)}`, next)
  }
}

/** Whether a system call failed because the disk is full or a quota is exceeded. */
export function isOutOfSpace(error: unknown): error is NodeJS.ErrnoException {
  const { code } = (error ?? {}) as NodeJS.ErrnoException
  return code === 'ENOSPC' || code === 'EDQUOT'
}
