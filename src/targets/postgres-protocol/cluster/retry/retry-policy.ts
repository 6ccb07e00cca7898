import { type Failure, isInternalError, type Outcome } from '../../../../core/outcome.js'
import { type ClusterSettings, DEFAULT_RETRY_MS, matchesError } from '../../../../core/topology.js'
import { WaitLimit } from '../wait-limit.js'

const SERIALIZATION_FAILURE = '40001'
/** An error of DuckDB itself is a result, which the oracles compare. */
const FORWARDED = /TransactionContext Error|Constraint Error/i
/** So is a conflict, if the case has another transaction that can have caused it. */
const CONFLICT = /conflict|could not serialize/i
const ELECTION = /leader|election|quorum|lease/i

/** Decides which errors a client of a cluster retries, and for how long. */
export class RetryPolicy {
  /** One for each error, so that an error that persists does not shorten the retries of another. */
  private readonly limits = new Map<string, WaitLimit>()

  constructor(private readonly settings: Pick<ClusterSettings, 'retryable' | 'retryForMs'> = {}) {}

  isRetryable(outcome: Outcome | undefined, hadRival = false): outcome is Failure {
    if (outcome?.kind !== 'error' || isInternalError(outcome)) return false
    const { message } = outcome
    const isNamed = this.settings.retryable?.some(
      (one) => one.message !== undefined && matchesError(one, outcome),
    )
    const isResult = FORWARDED.test(message) || (hadRival && CONFLICT.test(message))
    if (isResult && !isNamed && !/\bleader/i.test(message)) return false
    return outcome.sqlstate === SERIALIZATION_FAILURE || this.isDeclared(outcome)
  }

  /** Whether a retryable error may also be a conflict in the server's own words. */
  mayBeConflict(failure: Failure): boolean {
    return !ELECTION.test(failure.message) && !this.isDeclared(failure)
  }

  /** Repeats `retry` until it returns true. Returns false if the error persists. */
  repeat(failure: Failure, retry: () => Promise<boolean>, signal?: AbortSignal): Promise<boolean> {
    const key = `${failure.sqlstate} ${failure.message.replaceAll(/\b\w*\d\w*/g, '')}`
    const limit =
      this.limits.get(key) ?? new WaitLimit(this.settings.retryForMs ?? DEFAULT_RETRY_MS)
    this.limits.set(key, limit)
    return limit.poll(retry, signal)
  }

  /** Sends one statement outside a transaction. */
  async send(send: () => Promise<Outcome>): Promise<Outcome> {
    let outcome = await send()
    const retry = async (): Promise<boolean> => {
      outcome = await send()
      return !this.isRetryable(outcome)
    }
    if (this.isRetryable(outcome)) await this.repeat(outcome, retry)
    return outcome
  }

  private isDeclared(failure: Failure): boolean {
    return this.settings.retryable?.some((one) => matchesError(one, failure)) === true
  }
}
