import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'

type StopSignal = 'SIGINT' | 'SIGTERM'

export interface ProcessResult {
  readonly exitCode?: number
  readonly signal?: string
  /** Why goldeneye stopped the command, if it did. */
  readonly stoppedBy?: 'timeout' | StopSignal
  readonly startError?: string
}

export interface ProcessOptions {
  readonly env: NodeJS.ProcessEnv
  readonly timeoutMs: number
  readonly onOutput: (text: string) => void
}

/**
 * Starts a watchdog that kills the process group when descriptor 3 closes, which happens however
 * goldeneye dies. Standard error shares the pipe of standard output, which preserves their order.
 */
const WRAPPER = `
( trap '' INT TERM; { cat <&3; kill -KILL 0; } >/dev/null 2>&1 & )
exec /bin/sh -c "$1" 2>&1 3<&-
`

/** The time to clean up between the first signal and SIGKILL. */
const GRACE_MS = 10_000
/** The time for the output to end, for example while a background `tee` finishes. */
const DRAIN_MS = 1_000

/** Runs a script in its own process group. Whatever is left of the group is killed before this returns. */
export async function runInProcessGroup(
  script: string,
  options: ProcessOptions,
): Promise<ProcessResult> {
  let child: ChildProcess | undefined
  let interruptedBy: StopSignal | undefined
  const interruption = new AbortController()
  const onSignal = (signal: StopSignal) => {
    if (interruptedBy) signalGroup(child, 'SIGKILL')
    interruptedBy ??= signal
    interruption.abort(signal)
  }
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal)
  try {
    const started = await startShell(script, options.env)
    if (started instanceof Error) return { startError: started.message }
    child = started
    const result = await supervise(child, options, interruption.signal)
    return interruptedBy ? { ...result, stoppedBy: interruptedBy } : result
  } finally {
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal)
    for (const stream of child?.stdio ?? []) stream?.destroy()
  }
}

async function startShell(script: string, env: NodeJS.ProcessEnv): Promise<ChildProcess | Error> {
  try {
    const child = spawn('/bin/sh', ['-c', WRAPPER, 'sh', script], {
      env,
      detached: true,
      stdio: ['ignore', 'pipe', 'ignore', 'pipe'],
    })
    await once(child, 'spawn')
    return child
  } catch (error) {
    return error as Error
  }
}

async function supervise(
  child: ChildProcess,
  { timeoutMs, onOutput }: ProcessOptions,
  interruption: AbortSignal,
): Promise<ProcessResult> {
  child.stdout?.setEncoding('utf8').on('data', onOutput)
  const exited = new Promise((resolve) => child.once('exit', resolve))
  const drained = new Promise((resolve) => child.stdout?.once('close', resolve))
  const finished = Promise.all([exited, drained])
  const isInTime = await waitAtMost(Promise.race([exited, once(interruption, 'abort')]), timeoutMs)
  if (isInTime && !interruption.aborted) await waitAtMost(drained, DRAIN_MS)
  signalGroup(child, interruption.aborted ? interruption.reason : 'SIGTERM')
  await waitAtMost(finished, GRACE_MS)
  signalGroup(child, 'SIGKILL')
  // A process that has left the group can keep the pipe open forever.
  await waitAtMost(finished, DRAIN_MS)
  return {
    exitCode: child.exitCode ?? undefined,
    signal: child.signalCode ?? undefined,
    stoppedBy: isInTime ? undefined : 'timeout',
  }
}

/** Returns whether `event` happened in time. */
async function waitAtMost(event: Promise<unknown>, ms: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined
  const expired = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, ms, false)
  })
  return Promise.race([event.then(() => true), expired]).finally(() => clearTimeout(timer))
}

function signalGroup(child: ChildProcess | undefined, signal: NodeJS.Signals): void {
  if (child?.pid === undefined) return
  try {
    process.kill(-child.pid, signal)
  } catch (error) {
    // The group is empty, or only has processes of another user.
    if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  }
}
