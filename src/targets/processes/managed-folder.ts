import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { describeWriteError } from '../../core/write-errors.js'

/**
 * A script that removes a folder once stdin closes, which happens however the parent dies. It
 * retries if something still writes there.
 */
const REMOVER = `
cat >/dev/null
looks=0
while test -e "$1" && test $looks -lt 10; do
  rm -rf "$1" 2>/dev/null
  sleep 1
  looks=$((looks + 1))
done
`

/**
 * Creates a temporary folder. Throws UsageError if the system's temp folder is missing, full or not
 * writable.
 */
export function createTemporaryFolder(prefix: string): string {
  try {
    return mkdtempSync(join(tmpdir(), prefix))
  } catch (error) {
    throw new UsageError(
      `cannot create a temporary folder in ${tmpdir()}: ${describeWriteError(error)}`,
      'set TMPDIR to an existing folder with free space',
    )
  }
}

export interface ManagedFolder {
  readonly path: string
  /** Removes the folder recursively and resolves once it is gone. */
  close(): Promise<void>
}

/**
 * Creates a temporary folder that is removed on `close`, on normal exit, or shortly after this
 * process is killed.
 */
export function createManagedFolder(prefix: string): ManagedFolder {
  const path = createTemporaryFolder(prefix)
  const remove = (): void => {
    // Retry, because a child process that is still exiting may write there.
    rmSync(path, { recursive: true, force: true, maxRetries: 3 })
  }
  // Without a shell, the folder is left behind if this process is killed.
  const remover = spawn('/bin/sh', ['-c', REMOVER, 'remover', path], {
    cwd: '/',
    // Do not inherit the environment: it may contain a password, which the process list could show.
    env: { PATH: '/usr/bin:/bin' },
    // Use a separate process group, so that Ctrl-C does not stop the remover.
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  const ended = new Promise<void>((resolve) => {
    for (const event of ['exit', 'error'] as const) remover.once(event, () => resolve())
  })
  remover.stdin.on('error', () => undefined)
  remover.unref()
  process.once('exit', remove)
  return {
    path,
    close: async () => {
      remove()
      process.off('exit', remove)
      remover.stdin.end()
      remover.ref()
      await ended
    },
  }
}
