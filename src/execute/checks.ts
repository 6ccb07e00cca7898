import type { Check, CheckRecord } from '../model/check.js'
import { groupBy } from '../model/group-by.js'
import type { Limits } from '../model/target.js'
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

  constructor(
    checks: readonly Check[],
    private readonly how: PostgresEmulation & { readonly limits: Limits },
  ) {
    this.byStep = groupBy(checks, ({ after }) => after)
  }

  async ask(stepIndex: number, sessions: Sessions): Promise<void> {
    const here = groupBy(this.byStep.get(stepIndex) ?? [], ({ session }) => session)
    const all = [...here].map(([name, checks]) => this.askIn(sessions.get(name), checks))
    for (const records of await Promise.all(all)) this.records.push(...records)
  }

  private async askIn(
    session: DialectSession | undefined,
    checks: readonly Check[],
  ): Promise<readonly CheckRecord[]> {
    const records: CheckRecord[] = []
    for (const { followUps, ...check } of checks) {
      // The executor throws Interrupted before its next step.
      if (this.how.limits.signal?.aborted) break
      const reply = session?.isIdle ? await session.send(check.statement, this.how) : undefined
      const { outcomes = [] } = reply ?? {}
      if (check.afterError && outcomes.at(-1)?.kind === 'error')
        await session?.send(check.afterError, this.how)
      const earlier = outcomes.length > 1 ? { earlier: outcomes.slice(0, -1) } : {}
      const outcome = outcomes.at(-1)
      records.push({ check, outcome, ...earlier })
      if (followUps && outcome) records.push(...(await this.askIn(session, followUps(outcome))))
    }
    return records
  }
}
