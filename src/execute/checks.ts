import type { Check, CheckRecord } from '../core/check.js'
import { appendAll } from '../core/long-lists.js'
import type { Limits } from '../core/target.js'
import type { DialectSession, PostgresEmulation } from './dialect-session.js'

interface Sessions {
  get(name: string): DialectSession | undefined
}

/**
 * Sends the oracles' checks after each step, concurrently across the sessions that are open and
 * outside a transaction.
 */
export class Checks {
  readonly records: CheckRecord[] = []
  private readonly byStep: ReadonlyMap<number, readonly Check[]>
  private announcedUntil = -1

  constructor(
    checks: readonly Check[],
    private readonly how: PostgresEmulation & { readonly limits: Limits },
  ) {
    this.byStep = Map.groupBy(checks, ({ after }) => after)
  }

  /** Announces the checks after a step. Returns whether more statements may be announced. */
  announce(stepIndex: number, sessions: Sessions): boolean {
    this.announcedUntil = stepIndex
    return [...this.groupBySession(stepIndex).values()].flat().every((check) => {
      const conditions = { needsIdleSession: true, pausesOnError: check.afterError !== undefined }
      const session = sessions.get(check.session)
      const isLast = !check.followUps && !check.controls
      return !session || (session.announce(check.statement, this.how, conditions) && isLast)
    })
  }

  async ask(stepIndex: number, sessions: Sessions): Promise<void> {
    const all: Promise<readonly CheckRecord[]>[] = []
    for (const [name, checks] of this.groupBySession(stepIndex)) {
      all.push(this.askIn(sessions.get(name), checks))
      // Announced statements must be sent in order.
      if (stepIndex <= this.announcedUntil) await all.at(-1)
    }
    for (const records of await Promise.all(all)) appendAll(this.records, records)
  }

  private groupBySession(stepIndex: number): ReadonlyMap<string, readonly Check[]> {
    return Map.groupBy(this.byStep.get(stepIndex) ?? [], ({ session }) => session)
  }

  private async askIn(
    session: DialectSession | undefined,
    checks: readonly Check[],
  ): Promise<readonly CheckRecord[]> {
    const records: CheckRecord[] = []
    for (const { followUps, controls, ...check } of checks) {
      // The executor throws Interrupted before its next step.
      if (this.how.limits.signal?.aborted) break
      const reply = session?.isIdle ? await session.send(check.statement, this.how) : undefined
      const { outcomes = [] } = reply ?? {}
      if (check.afterError && outcomes.at(-1)?.kind === 'error')
        await session?.send(check.afterError, this.how)
      const earlier = outcomes.length > 1 ? { earlier: outcomes.slice(0, -1) } : {}
      const outcome = outcomes.at(-1)
      records.push({ check, outcome, ...earlier })
      const next = outcome && [followUps, controls].flatMap((build) => build?.(outcome) ?? [])
      if (next?.length) appendAll(records, await this.askIn(session, next))
    }
    return records
  }
}
