import { TargetLost } from '../../core/errors.js'
import type { Outcome, Unknown } from '../../core/outcome.js'
import { statement } from '../../core/statement.js'
import type { Limits, Scope, Target } from '../../core/target.js'
import { ProbeRetries } from '../../targets/profile/probe-retries.js'

const LIMITS: Limits = { timeoutMs: 30_000, declared: { expects: ['rejection', 'unavailable'] } }

/** Sends one statement, and retries it by the rules of the startup probe. */
export type ProbeQuery = (sql: string) => Promise<Outcome>

export interface ProbeHooks {
  /** Called with a description of each failure that was retried. */
  readonly onNote?: (detail: string) => void
}

/** Asks an open target about itself, in a scope of its own. Returns undefined if the target is lost, which the first case reports. */
export async function probeInScope<T>(
  target: Target,
  { scope: plain, onNote }: ProbeHooks & { readonly scope: Scope },
  probe: (query: ProbeQuery) => Promise<T>,
): Promise<T | undefined> {
  const scope = { ...plain, isProbe: true }
  const retries = new ProbeRetries(onNote)
  try {
    await target.reset(scope)
    let session = await target.open('any', scope)
    let lost: Unknown | undefined
    /** Whether no new session could be opened after `lost`. */
    let isDown = false
    const send = async (sql: string): Promise<Outcome> => {
      if (lost?.reason === 'connection-lost') {
        await session.close()
        session = await target.open('any', scope)
      }
      const { outcomes } = await session.send(statement(sql), LIMITS)
      const outcome = outcomes[0] ?? { kind: 'done', affected: undefined }
      if (outcome.kind === 'unknown' && outcome.isSent === false && lost) isDown = true
      else lost = outcome.kind === 'unknown' ? outcome : undefined
      return outcome
    }
    try {
      return await probe((sql) =>
        retries.send(sql, () => send(sql), {
          isDown: async () => isDown,
          // Standalone DuckDB has no passing errors.
          isAnswer: ({ sqlstate, errorClass }) => sqlstate === undefined && errorClass !== 'other',
        }),
      )
    } finally {
      await session.close()
      await target.clean(scope)
    }
  } catch (error) {
    if (error instanceof TargetLost) return undefined
    throw error
  }
}
