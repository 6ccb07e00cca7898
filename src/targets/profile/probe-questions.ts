import {
  type Failure,
  isInternalError,
  isSuccess,
  isTimeout,
  listViolations,
  type Outcome,
  type Reply,
  type Unknown,
  type Violation,
} from '../../core/outcome.js'
import type { FailedProbe } from '../../core/profile.js'
import { type Statement, statement } from '../../core/statement.js'
import { saysUnsupported } from '../../sql/unsupported.js'
import { OWN_PREFIX } from '../own-names.js'
import type { Answer, Ask, AskOptions, ProfileProbeConnection } from './probe-connection.js'
import type { ProbeRetries } from './probe-retries.js'

/** A session that connects again after it was closed. */
export interface QuestionSession {
  /** Sent on each new connection. */
  setup: readonly string[]
  /** The statements of the latest connection. */
  readonly sent?: readonly Statement[]
  ask(one: Statement, timeoutMs?: number): Promise<Reply>
  close(): Promise<void>
}

export interface QuestionHost {
  readonly sessions: readonly [main: QuestionSession, beside: QuestionSession]
  readonly retries: ProbeRetries
  readonly isDown?: () => Promise<boolean>
  /** Called with the statements of a connection whose last one got no valid response. */
  readonly report?: (
    statements: readonly Statement[],
    outcome: Unknown | Violation | Failure,
  ) => void
}

/** A statement of a question that did not get one of its possible answers. */
interface Problem {
  readonly sql: string
  readonly outcome: Outcome
  /** The statements of the question up to this one, after those that create what it needs. */
  readonly steps: readonly Statement[]
  /** All statements of the connection. */
  readonly sent: readonly Statement[]
  readonly isCrash: boolean
}

/** Asks the questions of a capability probe on two connections, and reports the failures that remain. */
export class ProbeQuestions {
  /** The first question that kept failing with each SQLSTATE. */
  readonly failed = new Map<string | undefined, FailedProbe>()

  constructor(private readonly host: QuestionHost) {}

  get connection(): Pick<ProfileProbeConnection, 'settle' | 'setSetup'> {
    return {
      settle: (question) => this.settle(question),
      setSetup: (statements) => {
        this.host.sessions[0].setup = statements
      },
    }
  }

  async settle<T>(question: (ask: Ask) => Promise<T>): Promise<Answer<T>> {
    let problems: Problem[] = []
    const attempt = async (): Promise<{ readonly value: T; readonly problem?: Problem }> => {
      problems = []
      const value = await question(this.createAsk(problems))
      // After a rejection, a question may try another spelling, or find its transaction missing.
      const isSerious = ({ outcome }: Problem): boolean =>
        !(outcome.kind === 'error' && outcome.errorClass === 'transaction') &&
        !saysUnsupported(outcome, OWN_PREFIX)
      return { value, problem: problems.find(isSerious) ?? problems[0] }
    }
    const { result, persists } = await this.host.retries.repeat(attempt, {
      findFailure: ({ problem }) => problem,
      isDown: async () => problems.some(({ isCrash }) => isCrash),
      reset: () => this.close(),
    })
    const { value, problem } = result
    const error = problem?.outcome.kind === 'error' ? problem.outcome : undefined
    if (problem?.outcome.kind === 'unknown' && persists) this.report(problem.sent, problem.outcome)
    if (problem && error && persists) this.remember(problem.steps, error)
    return { value, isBuggy: error !== undefined && (persists || isInternalError(error)) }
  }

  async close(): Promise<void> {
    for (const session of this.host.sessions) await session.close()
  }

  private createAsk(problems: Problem[]): Ask {
    const steps = this.host.sessions[0].setup.map((sql) => statement(sql))
    return async (given, options = {}) => {
      const one = typeof given === 'string' ? statement(given) : given
      const session = this.host.sessions[options.isBeside ? 1 : 0]
      const reply = await session.ask(one, options.timeoutMs)
      const { sent = [] } = session
      const last = reply.outcomes.at(-1)
      const raw = listViolations(last)[0] ?? last
      steps.push(one)
      // The question's next statement may restart the server, so this cannot wait.
      const isCrash = raw?.kind === 'unknown' && (await this.hasCrashed(raw))
      // The other connection has ended too, which must not be blamed on its next statement.
      if (isCrash) await this.close()
      if (raw && isBug(raw, { ...options, one, isCrash })) this.report(sent, raw)
      const isExpected = last?.kind === 'error' && options.expects?.(last)
      if (last && !isSuccess(last) && !isExpected)
        problems.push({ sql: one.sql, outcome: last, steps: [...steps], sent, isCrash })
      return { ...reply, last }
    }
  }

  private async hasCrashed({ reason, isInvalidated }: Unknown): Promise<boolean> {
    if (reason === 'crash' || isInvalidated) return true
    return reason === 'connection-lost' && (await this.host.isDown?.()) === true
  }

  private report(statements: readonly Statement[], outcome: Outcome): void {
    if (!isSuccess(outcome)) this.host.report?.(statements, outcome)
  }

  private remember(statements: readonly Statement[], error: Failure): void {
    if (!this.failed.has(error.sqlstate)) this.failed.set(error.sqlstate, { statements, error })
  }
}

/** Whether a response counts the first time: a violation, an internal error, a hang or a crash. */
function isBug(
  outcome: Outcome,
  { one, isCrash, timeoutMs }: AskOptions & { readonly one: Statement; readonly isCrash: boolean },
): boolean {
  if (outcome.kind !== 'unknown') return outcome.kind === 'violation' || isInternalError(outcome)
  if (one.wire?.cancelAfterMs !== undefined) return false
  return isTimeout(outcome) ? timeoutMs === undefined : isCrash
}
