import { FAULT_SESSION } from '../../core/fault-step.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Session } from '../../core/target.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { SessionContext } from './lost-sessions.js'

const COMMIT = statement('COMMIT')
/** Enough that one of them has its transaction ready whenever a COMMIT returns. */
const ADDED_CONNECTIONS = 7

interface Connection {
  /** Undefined for the step's own session, which may reconnect. */
  readonly session?: Session
  hasTransaction: boolean
}

/**
 * The open transaction of a `kill-in-commit` step. A kill command takes much longer than a COMMIT,
 * so the step commits the same statements again and again until the node dies. Only one COMMIT runs
 * at a time, so at most one has an unknown outcome.
 */
export class RepeatedTransaction {
  commits = 0
  hasUnknownCommit = false
  private readonly own: Connection = { hasTransaction: true }
  private readonly added: Connection[] = []

  private constructor(
    private readonly name: string,
    private readonly statements: readonly Statement[],
    private readonly context: SessionContext,
  ) {}

  /** Undefined if the step's session has no transaction that could commit. */
  static find(
    { steps }: Plan,
    stepIndex: number,
    context: SessionContext,
  ): RepeatedTransaction | undefined {
    const name = steps[stepIndex]?.session ?? ''
    const own = steps
      .slice(0, stepIndex)
      .flatMap((step) => (step.kind === 'statement' && step.session === name ? step.statement : []))
    const begin = own.findLastIndex(({ sql }) => statementKind(sql) === 'BEGIN')
    const session = context.sessions.get(name)
    if (begin < 0 || !session || session.isIdle || session.isAborted) return undefined
    return new RepeatedTransaction(name, own.slice(begin), context)
  }

  /**
   * Prepares the transaction on further connections to the same node, so that the commits follow each
   * other without a gap. A user's transaction or a DuckLake commit could conflict with its copies.
   */
  async addConnections(): Promise<void> {
    const { sessions } = this.context
    const { target, scope } = sessions
    const onlyInserts = this.statements.slice(1).every(({ sql }) => statementKind(sql) === 'INSERT')
    if (this.name !== FAULT_SESSION || !onlyInserts || target.lake) return
    const address = sessions.get(this.name)?.session.node ?? ''
    while (this.added.length < ADDED_CONNECTIONS) {
      const session = await target.open(Math.max(target.facts.nodes.indexOf(address), 0), scope)
      const connection = { session, hasTransaction: false }
      if (session.node !== address || !(await this.begin(connection))) return session.close()
      this.added.push(connection)
    }
  }

  async closeAddedConnections(): Promise<void> {
    await Promise.all(this.added.splice(0).map(({ session }) => session?.close()))
  }

  /** Commits until `isDone` or until a statement fails. */
  async commitUntil(isDone: () => boolean): Promise<void> {
    let hasFailed = false
    let lastCommit = Promise.resolve()
    const mayContinue = (): boolean => !hasFailed && !isDone()
    const repeat = async (connection: Connection): Promise<void> => {
      while (mayContinue()) {
        if (!(await this.begin(connection))) hasFailed = true
        lastCommit = lastCommit.then(async () => {
          if (mayContinue() && !(await this.commit(connection))) hasFailed = true
        })
        await lastCommit
      }
      connection.hasTransaction = false
    }
    await Promise.all([this.own, ...this.added].map(repeat))
  }

  /** Sends the statements again, unless the transaction is open. Returns false if one fails. */
  async begin(connection = this.own): Promise<boolean> {
    for (const one of connection.hasTransaction ? [] : mergeStatements(this.statements))
      if (!isSuccess(await this.send(one, connection))) return false
    connection.hasTransaction = true
    return true
  }

  private async commit(connection: Connection): Promise<boolean> {
    const outcome = await this.send(COMMIT, connection)
    connection.hasTransaction = false
    if (isSuccess(outcome)) this.commits += 1
    // A proxy may answer with an error although the node had committed.
    else this.hasUnknownCommit = outcome?.kind !== 'unknown' || outcome.isSent !== false
    return isSuccess(outcome)
  }

  private async send(one: Statement, { session }: Connection): Promise<Outcome | undefined> {
    const { sessions, limits } = this.context
    const isConcurrent = this.added.length > 0
    const reply = await (session ?? sessions.get(this.name)?.session)?.send(one, {
      ...limits,
      isConcurrent,
    })
    return reply?.outcomes.at(-1)
  }
}

/** With fewer round trips between the commits, the kill is more likely to hit one. */
function mergeStatements(all: readonly Statement[]): readonly Statement[] {
  const isPlain = all.every(
    ({ params, copyData, postgres }) => !params[0] && !copyData && !postgres,
  )
  return isPlain ? [statement(all.map(({ sql }) => sql).join('\n;'))] : all
}
