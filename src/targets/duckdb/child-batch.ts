import type { Reply } from '../../core/outcome.js'
import type { ChildInstance } from './child-instance.js'
import type { ChildSession } from './child-session.js'
import type { StatementAnswer, StatementRequest } from './protocol.js'

/** A batch while it runs in the child process. */
export class ChildBatch {
  private index = 0
  private stopInterrupts: (() => void) | undefined

  constructor(
    private readonly statements: readonly StatementRequest[],
    private readonly instance: ChildInstance,
    private readonly getSession: (number: number) => ChildSession,
  ) {}

  /**
   * Returns the last answer. Each earlier one is delivered before the next statement starts, so
   * after a crash the first statement without an answer is the one that was running.
   */
  async run(deliver: (answer: StatementAnswer) => Promise<unknown>): Promise<StatementAnswer> {
    try {
      for (;;) {
        const answer = await this.execute(this.current)
        if (answer.isFatal || answer.isInterrupted || !this.mayContinue(answer.reply)) return answer
        this.index += 1
        await deliver(answer)
      }
    } finally {
      this.stopInterrupts?.()
    }
  }

  /** Does nothing if the statement at `index` has already finished. */
  interrupt(index = this.index): void {
    if (index === this.index)
      this.stopInterrupts ??= this.getSession(this.current.session).interruptAfter(0)
  }

  private get current(): StatementRequest {
    return this.statements[this.index] as StatementRequest
  }

  private async execute(request: StatementRequest): Promise<StatementAnswer> {
    this.instance.watch(request.sql)
    const startedMs = performance.now()
    const reply = await this.getSession(request.session).send(request)
    const elapsedMs = performance.now() - startedMs
    const isFatal = await this.instance.isInvalidatedBy(reply)
    return { reply, elapsedMs, isFatal, isInterrupted: this.stopInterrupts !== undefined }
  }

  /** Whether the parent is certain to want the next statement, and nothing before it. */
  private mayContinue({ outcomes }: Reply): boolean {
    const next = this.statements[this.index + 1]
    const { pausesOnError } = this.current
    if (!next || (next.needsIdleSession && !this.getSession(next.session).isIdle)) return false
    return !outcomes.some(({ kind }) => kind === 'unknown' || (kind === 'error' && pausesOnError))
  }
}
