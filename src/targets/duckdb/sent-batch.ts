import { lateAnswer, type Unknown } from '../../core/outcome.js'
import type { Limits } from '../../core/target.js'
import type { DuckDBChild, RunningBatch } from './child-process.js'
import type { StatementAnswer, StatementRequest } from './protocol.js'

/**
 * How long answers collect before their reader wakes up. Reading many at once takes less CPU time
 * than alternating with DuckDB. A statement's timeout starts at most this much too late.
 */
const COLLECT_MS = 50

export type StatementResult =
  /** `late` is set if the statement was interrupted. */
  | { readonly kind: 'answer'; readonly answer: StatementAnswer; readonly late?: Unknown }
  /** The process died while the statement ran, or was killed because the statement did not stop. */
  | { readonly kind: 'crash' | 'timeout'; readonly death: string }

/** The parent's view of a batch. Its results are read in order, each with its own timeout. */
export class SentBatch {
  private readonly running: RunningBatch
  private readonly answers: StatementAnswer[] = []
  private readonly ended: Promise<void>
  private readCount = 0
  private isOver = false
  private failure: Error | undefined
  private isKilled = false
  private wakeReader: (() => void) | undefined
  private wakeTimer: NodeJS.Timeout | undefined

  constructor(
    private readonly child: DuckDBChild,
    statements: readonly StatementRequest[],
    private readonly interruptGraceMs: number,
  ) {
    this.running = child.send(statements, (answer) => {
      this.answers.push(answer)
      this.wakeTimer ??= setTimeout(() => this.wake(), COLLECT_MS)
    })
    this.ended = this.awaitEnd()
  }

  /** Whether the child has started, or will start, a statement whose result was not read yet. */
  get hasNext(): boolean {
    return !this.isOver || this.readCount < this.answers.length + (this.failure ? 1 : 0)
  }

  async next(limits: Limits): Promise<StatementResult> {
    const index = this.readCount
    this.readCount += 1
    const late = this.isPending(index) ? await this.awaitAnswer(index, limits) : undefined
    const answer = this.answers[index]
    if (answer) return { kind: 'answer', answer, late: answer.isInterrupted ? late : undefined }
    if (this.failure?.name !== 'ChildDied') throw this.failure
    return { kind: this.isKilled ? 'timeout' : 'crash', death: this.failure.message }
  }

  /** Stops the statements that nobody will read. */
  async abandon(): Promise<void> {
    if (this.isOver) return
    const timer = this.interrupt()
    await this.ended
    clearTimeout(timer)
  }

  private async awaitEnd(): Promise<void> {
    try {
      this.answers.push(await this.running.last)
    } catch (error) {
      this.failure = error as Error
    }
    this.isOver = true
    this.wake()
  }

  private isPending(index = Infinity): boolean {
    return !this.isOver && this.answers.length <= index
  }

  /** Returns the outcome for a statement that exceeded its limits. */
  private async awaitAnswer(index: number, limits: Limits): Promise<Unknown | undefined> {
    let late: Unknown | undefined
    const giveUp = (): void => {
      clearTimeout(timer)
      late ??= lateAnswer(limits)
      timer = this.interrupt(index)
    }
    let timer = setTimeout(giveUp, limits.timeoutMs)
    limits.signal?.addEventListener('abort', giveUp, { once: true })
    while (this.isPending(index))
      await new Promise<void>((resolve) => {
        this.wakeReader = resolve
      })
    clearTimeout(timer)
    limits.signal?.removeEventListener('abort', giveUp)
    return late
  }

  /** Returns the timer that kills the process if the statement does not stop in the grace period. */
  private interrupt(index?: number): NodeJS.Timeout {
    this.running.interrupt(index)
    return setTimeout(() => {
      if (!this.isPending(index)) return
      this.isKilled = true
      void this.child.kill('it was ended because a statement did not stop in time')
    }, this.interruptGraceMs)
  }

  private wake(): void {
    clearTimeout(this.wakeTimer)
    this.wakeTimer = undefined
    this.wakeReader?.()
  }
}
