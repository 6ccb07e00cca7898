import type { Expected, UnexpectedFailure } from '../../core/expected-failure.js'
import {
  type Failure,
  isInternalError,
  isSuccess,
  isTimeout,
  type Outcome,
  type Reply,
} from '../../core/outcome.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Limits } from '../../core/target.js'
import { saysUnsupported } from '../../sql/unsupported.js'
import { OWN_PREFIX } from '../own-names.js'
import type { Answer, Ask, AskOptions, ProfileProbeConnection } from './probe-connection.js'
import type { ProbeRetries } from './probe-retries.js'

/** A session that connects again after it was closed, and waits for a server that is down. */
export interface QuestionSession {
  /** Sent on each new connection. */
  setup: readonly string[]
  ask(one: Statement, limits: Partial<Limits>): Promise<Reply>
  close(): Promise<void>
}

export interface QuestionHost {
  readonly sessions: readonly [main: QuestionSession, beside: QuestionSession]
  readonly retries: ProbeRetries
  readonly isDown?: () => Promise<boolean>
  /** Called with an error that has outlasted all retries. A question expects only errors that pass. */
  readonly onLasting?: (failure: UnexpectedFailure) => void
}

/** A statement of a question that did not get one of its possible answers. */
interface Problem {
  readonly sql: string
  readonly outcome: Outcome
  /** The statements of the question up to this one, after those that create what it needs. */
  readonly statements: readonly Statement[]
  readonly isCrash: boolean
}

/** Asks the questions of a capability probe on two connections. */
export class ProbeQuestions {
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
      awaitServer: async () => true,
      reset: () => this.close(),
    })
    const { value, problem } = result
    const error = problem?.outcome.kind === 'error' ? problem.outcome : undefined
    if (problem && error && persists)
      this.host.onLasting?.({ statements: problem.statements, outcome: error, isLasting: true })
    return { value, isBuggy: error !== undefined && (persists || isInternalError(error)) }
  }

  async close(): Promise<void> {
    for (const session of this.host.sessions) await session.close()
  }

  private createAsk(problems: Problem[]): Ask {
    let statements = this.host.sessions[0].setup.map((sql) => statement(sql))
    return async (given, options = {}) => {
      const one = typeof given === 'string' ? statement(given) : given
      const { isBeside, timeoutMs } = options
      statements = [...statements, one]
      const declared = { expects: listExpected(one, options), statements }
      const reply = await this.host.sessions[isBeside ? 1 : 0].ask(one, { timeoutMs, declared })
      const last = reply.outcomes.at(-1)
      // The question's next statement may restart the server, so this cannot wait.
      const isClosed = last?.kind === 'unknown' && last.reason === 'connection-lost'
      const isCrash = isClosed && (await this.host.isDown?.()) === true
      // The other connection has ended too, which must not be blamed on its next statement.
      if (isCrash) await this.close()
      const isAnswer =
        last?.kind === 'error' ? options.expects?.(last) : timeoutMs && last && isTimeout(last)
      if (last && !isSuccess(last) && !isAnswer)
        problems.push({ sql: one.sql, outcome: last, statements, isCrash })
      return { ...reply, last }
    }
  }
}

const isUnsupported = (error: Failure): boolean => saysUnsupported(error, OWN_PREFIX)

/** A node may lag, and a retry may find the work of the failed attempt. Some servers close the connection at a cancel request. */
function listExpected(one: Statement, options: AskOptions): Expected {
  const { expects, timeoutMs } = options
  return [
    isUnsupported,
    'unavailable',
    'conflict',
    'catalog',
    ...(expects ? [expects] : []),
    ...(timeoutMs === undefined ? [] : (['timeout'] as const)),
    ...(one.wire?.cancelAfterMs === undefined ? [] : (['closed'] as const)),
  ]
}
