import { type ChildProcess, spawn } from 'node:child_process'

/**
 * A supervisor script that runs a program until stdin closes, which happens however the parent
 * dies, and then removes its directory. It copies stdin to descriptor 3, because a shell's
 * background job has no stdin.
 */
const SUPERVISOR_SCRIPT = `
exec 3<&0
program=$1 directory=$2 around=$3
shift 3
"$program" "$@" &
server=$!
{ cat <&3 >/dev/null; kill -QUIT $server; } 2>/dev/null &
wait $server
rm -rf "$directory"
test -z "$around" || rmdir "$around" 2>/dev/null
`

/** The user that a process runs as. Empty means the current user. */
export interface ProcessUser {
  readonly uid?: number
  readonly gid?: number
}

/** A program that must exit when this process does. */
export interface SupervisedProgram {
  readonly program: string
  readonly arguments: readonly string[]
  readonly account: ProcessUser
  /** Removed recursively once the program has exited. */
  readonly directory: string
  /** The parent of `directory`. Removed afterwards if it is empty. */
  readonly around?: string
}

/** A running program. `stop` sends SIGQUIT and waits until its directory is removed. */
export interface RunningProgram {
  readonly process: ChildProcess
  readonly stop: () => Promise<void>
}

/**
 * Starts a program under a supervisor. However this process exits, the program is stopped and its
 * directory removed.
 */
export function startSupervised({
  program,
  account,
  directory,
  around = '',
  ...more
}: SupervisedProgram): RunningProgram {
  const supervisor = spawn(
    '/bin/sh',
    ['-c', SUPERVISOR_SCRIPT, 'keeper', program, directory, around, ...more.arguments],
    // A separate process group shields it from Ctrl-C, so only closing stdin stops it.
    { ...account, cwd: '/', detached: true, stdio: ['pipe', 'ignore', 'pipe'] },
  )
  // Nothing is written to stdin, so an error just means that the supervisor has already exited.
  supervisor.stdin.on('error', () => undefined)
  const ended = new Promise<void>((resolve) => supervisor.once('exit', () => resolve()))
  return {
    process: supervisor,
    stop: () => {
      supervisor.stdin.end()
      return ended
    },
  }
}
