import { once, setMaxListeners } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { Interrupted } from '../../core/errors.js'
import { EXIT, StoppedBySignal } from '../../core/exit-codes.js'
import { LAUNCHER } from '../../core/launcher.js'
import type { CommandResult } from '../../report/command-result.js'
import type { StopReason } from '../../report/decide.js'
import { printStderrLine } from '../../report/terminal/lines.js'

export interface StopOptions {
  /** Stops the command like a first Ctrl-C, but prints nothing. */
  readonly signal?: AbortSignal
  /** Leaves SIGINT and SIGTERM to the program that calls goldeneye as a library. */
  readonly ignoresProcessSignals?: boolean
}

/**
 * The first Ctrl-C or SIGTERM requests a graceful stop, so that reports are written. The second
 * exits immediately.
 */
export class Interrupt {
  private readonly controller = new AbortController()
  private readonly callerSignal: AbortSignal | undefined
  exitCode: number | undefined

  private readonly onInterrupt = () => this.handleSignal(EXIT.interrupted)
  private readonly onTerminate = () => this.handleSignal(EXIT.terminated)

  private readonly onAbort = () => {
    this.exitCode ??= EXIT.interrupted
    this.controller.abort()
  }

  /** `how` tells the user what the first signal does. */
  constructor(
    private readonly how = 'stopping after the running cases',
    { signal: callerSignal, ignoresProcessSignals }: StopOptions = {},
  ) {
    this.callerSignal = callerSignal
    // Every running statement listens to the signal, and concurrent clients can run hundreds.
    setMaxListeners(0, this.signal)
    if (!ignoresProcessSignals)
      process.on('SIGINT', this.onInterrupt).on('SIGTERM', this.onTerminate)
    callerSignal?.addEventListener('abort', this.onAbort)
    if (callerSignal?.aborted) this.onAbort()
  }

  get signal(): AbortSignal {
    return this.controller.signal
  }

  /** Why a run has ended. Only meaningful after a signal was received. */
  get ending(): Extract<StopReason, { kind: 'interrupted' }> {
    if (this.callerSignal?.aborted) return { kind: 'interrupted', signal: 'the caller' }
    const signal = this.exitCode === EXIT.terminated ? 'SIGTERM' : 'SIGINT'
    return { kind: 'interrupted', signal }
  }

  /** Waits for the first signal, for at most `ms` milliseconds. */
  async wait(ms?: number): Promise<void> {
    if (ms !== undefined) await pause(ms, undefined, { signal: this.signal }).catch(() => undefined)
    else if (!this.signal.aborted) await once(this.signal, 'abort')
  }

  /** Stops the work without a signal, and so without its exit code. */
  abort(): void {
    this.controller.abort()
  }

  close(): void {
    process.off('SIGINT', this.onInterrupt)
    process.off('SIGTERM', this.onTerminate)
    this.callerSignal?.removeEventListener('abort', this.onAbort)
  }

  private handleSignal(exitCode: number): void {
    if (this.exitCode !== undefined) process.exit(exitCode)
    this.exitCode = exitCode
    const after = `${LAUNCHER} clean then removes leftovers from the server`
    printStderrLine(`${this.how}; press Ctrl-C again to exit immediately (${after})`)
    this.controller.abort()
  }
}

/**
 * Runs `work` with a signal that Ctrl-C and SIGTERM abort. If it is aborted, waits for `work` to
 * clean up, then throws StoppedBySignal.
 */
export async function runInterruptibly<T>(
  work: (signal: AbortSignal) => Promise<T>,
  options?: StopOptions,
): Promise<T> {
  const interrupt = new Interrupt(undefined, options)
  const { signal } = interrupt
  try {
    signal.throwIfAborted()
    const result = await work(signal)
    if (!signal.aborted) return result
  } catch (error) {
    if (!signal.aborted || !(error === signal.reason || error instanceof Interrupted)) throw error
  } finally {
    interrupt.close()
  }
  throw new StoppedBySignal(interrupt.exitCode ?? EXIT.interrupted)
}

/** Like `runInterruptibly`, but an interrupted command returns its result so far, with the signal's exit code. */
export async function runToResult<T extends CommandResult>(
  work: (signal: AbortSignal) => Promise<T>,
  options: StopOptions,
): Promise<T | CommandResult> {
  let result: T | CommandResult = { exitCode: EXIT.interrupted, conclusion: 'interrupted' }
  try {
    await runInterruptibly(async (signal) => {
      result = await work(signal)
    }, options)
    return result
  } catch (error) {
    if (error instanceof StoppedBySignal) return { ...result, exitCode: error.exitCode }
    throw error
  }
}
