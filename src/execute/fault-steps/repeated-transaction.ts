import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Limits } from '../../core/target.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { OpenSessions } from '../open-sessions.js'

const COMMIT = statement('COMMIT')

/**
 * The open transaction of a `kill-in-commit` step. A kill command takes much longer than a COMMIT,
 * so the step commits the same statements again and again until the node dies.
 */
export class RepeatedTransaction {
  commits = 0
  hasUnknownCommit = false
  private isOpen = true

  private constructor(
    private readonly statements: readonly Statement[],
    private readonly send: (one: Statement) => Promise<Outcome | undefined>,
  ) {}

  /** Undefined if the step's session has no transaction that could commit. */
  static find(
    { steps }: Plan,
    stepIndex: number,
    { sessions, limits }: { readonly sessions: OpenSessions; readonly limits: Limits },
  ): RepeatedTransaction | undefined {
    const name = steps[stepIndex]?.session ?? ''
    const own = steps
      .slice(0, stepIndex)
      .flatMap((step) => (step.kind === 'statement' && step.session === name ? step.statement : []))
    const begin = own.findLastIndex(({ sql }) => statementKind(sql) === 'BEGIN')
    const session = sessions.get(name)
    if (begin < 0 || !session || session.isIdle || session.isAborted) return undefined
    return new RepeatedTransaction(mergeStatements(own.slice(begin)), async (one) =>
      (await sessions.get(name)?.session.send(one, limits))?.outcomes.at(-1),
    )
  }

  /** Commits until `isDone` or until a statement fails. */
  async commitUntil(isDone: () => boolean): Promise<void> {
    while (!isDone() && (await this.begin())) {
      const outcome = await this.send(COMMIT)
      this.isOpen = false
      if (!isSuccess(outcome)) {
        // A proxy may answer with an error although the node had committed.
        this.hasUnknownCommit = outcome?.kind !== 'unknown' || outcome.isSent !== false
        return
      }
      this.commits += 1
    }
  }

  /** Sends the statements again, unless the transaction is open. Returns false if one fails. */
  async begin(): Promise<boolean> {
    for (const one of this.isOpen ? [] : this.statements)
      if (!isSuccess(await this.send(one))) return false
    this.isOpen = true
    return true
  }
}

/** With fewer round trips between the commits, the kill is more likely to hit one. */
function mergeStatements(all: readonly Statement[]): readonly Statement[] {
  const isPlain = all.every(
    ({ params, copyData, postgres }) => !params[0] && !copyData && !postgres,
  )
  return isPlain ? [statement(all.map(({ sql }) => sql).join('\n;'))] : all
}
