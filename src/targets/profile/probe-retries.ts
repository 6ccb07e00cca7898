import { setTimeout as pause } from 'node:timers/promises'
import { clipLine, firstLine } from '../../core/clip.js'
import {
  type Failure,
  isDiskFull,
  isInternalError,
  isNotSent,
  type Outcome,
} from '../../core/outcome.js'
import { statementKind } from '../../sql/statement-kind.js'
import { saysUnsupported } from '../../sql/unsupported.js'
import { OWN_PREFIX } from '../own-names.js'

/** The pauses before each retry. Together they outlast a typical election. */
const PAUSES_MS = [50, 250, 700, 2000]
const TEXT_LENGTH_MAX = 80

interface FailedStatement {
  readonly sql: string
  readonly outcome: Outcome
}

export interface RetryRules {
  /** Whether the server has ended. The statement may have crashed it. */
  readonly isDown?: () => Promise<boolean>
  /** Waits until the server is back, and returns false if it stays away. Without it, a crash or a hang is final. */
  readonly awaitServer?: () => Promise<boolean>
  /** Whether an error answers the question, and says nothing about a feature. */
  readonly isAnswer?: (error: Failure) => boolean
}

export interface QuestionRules<T> extends RetryRules {
  readonly findFailure: (result: T) => FailedStatement | undefined
  /** Discards the session state that a failed attempt may have left. */
  readonly reset?: () => Promise<void>
}

/**
 * Keeps a passing failure from changing what goldeneye learns about a server. A question is asked twice if the
 * server says that it lacks a feature, crashes, hangs or has an internal error, and for a few seconds after any other error or a closed connection.
 */
export class ProbeRetries {
  /** The kinds of failure that have outlasted all retries, and so get only one from now on. */
  private readonly lasting = new Set<string>()

  constructor(
    private readonly onNote: (detail: string, isLasting?: boolean) => void = () => undefined,
    private readonly over?: AbortSignal,
  ) {}

  /** Returns the last result. `persists` is set if it has a failure that does not mean "unsupported". */
  async repeat<T>(
    ask: () => Promise<T>,
    rules: QuestionRules<T>,
  ): Promise<{ readonly result: T; readonly persists: boolean }> {
    let first: FailedStatement | undefined
    for (let rejections = 0, disturbances = 0, retries = 0; ;) {
      const result = await ask()
      const failed = rules.findFailure(result)
      const kind = failed && (await classify(failed.outcome, rules))
      if (kind === 'rejected' && rejections++ === 0) continue
      if (kind === 'disturbed' && disturbances++ === 0 && !this.over?.aborted) {
        await rules.reset?.()
        if (await rules.awaitServer?.()) continue
      }
      if (!failed || kind !== 'failed') {
        if (first) this.onNote(describe(first, 'but not when it was retried'))
        return { result, persists: false }
      }
      first ??= failed
      const key = failed.outcome.kind === 'error' ? `${failed.outcome.sqlstate}` : 'closed'
      const pauseMs = (this.lasting.has(key) ? PAUSES_MS.slice(0, 1) : PAUSES_MS)[retries++]
      if (pauseMs === undefined || this.over?.aborted) {
        if (!this.lasting.has(key)) this.onNote(describe(failed, 'also when it was retried'), true)
        this.lasting.add(key)
        return { result, persists: true }
      }
      await rules.reset?.()
      await pause(pauseMs)
    }
  }

  /** Sends one statement outside a transaction. An unknown object is an answer, for example to whether a node has a table yet. */
  async send(sql: string, send: () => Promise<Outcome>, rules: RetryRules = {}): Promise<Outcome> {
    const followRetry = createRetryFollower(sql)
    const { result } = await this.repeat(async () => followRetry(await send()), {
      ...rules,
      findFailure: (outcome) => ({ sql, outcome }),
      isAnswer: (error) =>
        rules.isAnswer?.(error) ||
        (['binder', 'catalog'].includes(error.errorClass) && !saysUnsupported(error)),
    })
    return result
  }
}

async function classify(
  outcome: Outcome,
  { isDown, isAnswer }: RetryRules,
): Promise<'final' | 'rejected' | 'disturbed' | 'failed'> {
  if (outcome.kind === 'unknown') {
    const isClosed = outcome.reason === 'connection-lost' && !outcome.isInvalidated
    return isClosed && !(await isDown?.()) ? 'failed' : 'disturbed'
  }
  if (outcome.kind === 'violation' || isInternalError(outcome)) return 'disturbed'
  if (outcome.kind !== 'error' || isNotSent(outcome) || isAnswer?.(outcome)) return 'final'
  if (isDiskFull(outcome)) return 'final'
  return saysUnsupported(outcome, OWN_PREFIX) ? 'rejected' : 'failed'
}

/**
 * Returns a function that corrects the outcomes of a statement's attempts. If a retry finds the work done, the
 * failed attempt has done it: a lost response then counts as a success, and a false error remains.
 */
export function createRetryFollower(sql: string): (outcome: Outcome) => Outcome {
  const removes = /^(?:DROP|DETACH)/.test(statementKind(sql))
  const isDone = removes ? /does not exist|not found/i : /already exists/i
  let earlier: Outcome | undefined
  return (outcome) => {
    if (earlier && outcome.kind === 'error' && isDone.test(outcome.message))
      return earlier.kind === 'unknown' ? { kind: 'done', affected: undefined } : earlier
    earlier = outcome
    return outcome
  }
}

function describe({ sql, outcome }: FailedStatement, sequel: string): string {
  const clip = (text: string): string => clipLine(firstLine(text), TEXT_LENGTH_MAX)
  const what =
    outcome.kind === 'error' ? `failed with "${clip(outcome.message)}"` : 'lost its connection'
  return `a probe statement ${what}, ${sequel}: ${clip(sql.replaceAll(/goldeneye_\w+/g, 'goldeneye_...'))}`
}
