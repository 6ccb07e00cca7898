import { isSuccess } from '../../core/outcome.js'
import type { StateOptions } from '../../core/state.js'
import { statement } from '../../core/statement.js'
import type { Limits } from '../../core/target.js'
import type { OpenSessions } from '../open-sessions.js'

const PING = statement('SELECT 1')

export interface SessionContext {
  readonly sessions: OpenSessions
  readonly limits: Limits
  readonly stateOptions?: StateOptions
}

/** The sessions that one fault step takes away, until it reconnects them. */
export class LostSessions {
  private readonly names = new Set<string>()
  private readonly suspended = new Map<string, (limits: Limits) => Promise<void>>()

  constructor(
    private readonly sessions: OpenSessions,
    private readonly limits: Limits,
  ) {}

  get count(): number {
    return this.names.size
  }

  /** Closes the open sessions that match. `address` is that of the session's node. */
  async drop(isLost: (name: string, address: string) => boolean): Promise<void> {
    // The DuckLake client has its own connections, and how it copes with their loss is part of the test.
    if (this.sessions.target.lake) return
    const lost = [...this.sessions.plain()].filter(([name, { node = '' }]) => isLost(name, node))
    await this.dropNamed(lost.map(([name]) => name))
  }

  async dropNamed(names: readonly string[]): Promise<void> {
    for (const name of names.filter((one) => this.sessions.get(one))) {
      this.names.add(name)
      this.suspended.set(name, await this.sessions.suspend(name))
    }
  }

  /** A fault can also end sessions on other nodes, such as those of a follower that restarts to follow a new leader. */
  async dropUnresponsive(): Promise<void> {
    const failed = new Set<string>()
    for (const [name, session] of this.sessions.plain()) {
      const { outcomes, status } = await session.send(PING, this.limits)
      const wasAborted = status === 'E' && this.sessions.get(name)?.isAborted
      if (!outcomes.every(isSuccess) && !wasAborted) failed.add(name)
    }
    await this.drop((name) => failed.has(name))
  }

  /** Returns all sessions that the step has lost. They reconnect in the same order on both sides. */
  async reconnect(): Promise<readonly string[]> {
    const names = [...this.names].sort()
    for (const name of names) await this.suspended.get(name)?.(this.limits)
    this.suspended.clear()
    return names
  }
}
