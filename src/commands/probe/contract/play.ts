import type { FeatureExample } from '../../../../workloads/smoke/examples/feature.js'
import { isSuccess, type Outcome, type TransactionStatus } from '../../../core/outcome.js'
import type { Scope, Target } from '../../../core/target.js'
import { getLastOutcome, ProbeSession } from '../session.js'

/** One side of the probe. Read-only examples share a schema, and every other example gets its own. */
export class Side {
  private shared: ProbeSession | undefined

  constructor(
    private readonly target: Target,
    private readonly nextScope: () => Scope,
  ) {}

  async in<T>(example: FeatureExample, run: (session: ProbeSession) => Promise<T>): Promise<T> {
    const isOwn = hasSideEffects(example)
    const session = isOwn ? await this.open() : await this.sharedSession()
    try {
      return await run(session)
    } finally {
      await runCleanupStatements(session, example.undo ?? [])
      if (isOwn || session.isLost) await session.close()
      if (session.isLost && session === this.shared) this.shared = undefined
    }
  }

  async close(): Promise<void> {
    await this.shared?.close()
    this.shared = undefined
  }

  private async sharedSession(): Promise<ProbeSession> {
    this.shared ??= await this.open()
    return this.shared
  }

  private open(): Promise<ProbeSession> {
    return ProbeSession.open(this.target, this.nextScope())
  }
}

/**
 * Runs the cleanup statements. Failed ones are retried in a new session, because a database in use
 * cannot be detached.
 */
async function runCleanupStatements(
  session: ProbeSession,
  statements: readonly string[],
): Promise<void> {
  const failed: string[] = []
  for (const one of statements) if (!isSuccess(await session.ask(one))) failed.push(one)
  if (failed.length > 0) await session.disconnect()
  for (const one of failed) await session.ask(one)
}

export function hasSideEffects({ setup, shows }: FeatureExample): boolean {
  return setup !== undefined || shows !== undefined
}

export interface ExampleResult {
  /** The outcome of the example's statement, or of the setup statement that failed. */
  readonly answer: Outcome
  /** The error that the endpoint sent before it closed the connection. */
  readonly errorMessage?: string
  readonly failedSetup?: string
  readonly before?: TransactionStatus
  readonly after?: TransactionStatus
  readonly shown?: Outcome
}

export async function runExample(
  { setup = [], sql, tries, shows }: FeatureExample,
  session: ProbeSession,
): Promise<ExampleResult> {
  let before: TransactionStatus | undefined = 'I'
  for (const failedSetup of setup) {
    const reply = await session.reply(failedSetup)
    const answer = getLastOutcome(reply)
    if (!isSuccess(answer)) return { answer, failedSetup }
    before = reply.status
  }
  const reply = await session.reply(sql)
  const errorMessage = reply.outcomes.find((outcome) => outcome.kind === 'error')?.message
  const played = { answer: getLastOutcome(reply), errorMessage, before, after: reply.status }
  if (!isSuccess(played.answer) || shows === undefined) return played
  if (tries !== undefined) await session.ask(tries)
  return { ...played, shown: await session.ask(shows) }
}
