import { UsageError } from '../core/errors.js'
import { hasFaultSteps } from '../core/fault-step.js'
import type { StepRecord } from '../core/history.js'
import type { Plan } from '../core/plan.js'
import type { NodeState } from '../core/state.js'
import type { Limits, Scope, Target } from '../core/target.js'
import { type Execution, executeIn } from './execute.js'
import { OpenSessions } from './open-sessions.js'
import { dropRows, usesSecrets } from './secret-rows.js'

/**
 * Executes a long plan one window at a time. Only the sessions, with their transactions and
 * settings, carry over between windows.
 */
export class WindowExecution {
  private hasSecrets = false
  private readonly sessions: OpenSessions

  private constructor(
    private readonly target: Target,
    private readonly scope: Scope,
  ) {
    this.sessions = new OpenSessions(target, [], scope)
  }

  /** Prepares the plan's scope on the target. Throws TargetLost. */
  static async open(target: Target, scope: Scope): Promise<WindowExecution> {
    await target.reset(scope)
    return new WindowExecution(target, scope)
  }

  /** Executes the next steps. Throws TargetLost and Interrupted. */
  async run(window: Plan, execution: Execution): Promise<readonly StepRecord[]> {
    if (hasFaultSteps(window))
      throw new UsageError(
        'This file has a @fault step, but it is so large that it is replayed in parts.',
        'Pass --faults too, which loads the whole file and keeps its own fault steps.',
      )
    this.hasSecrets ||= usesSecrets(window)
    await this.sessions.openMore(window.sessions)
    const { records } = await executeIn(this.sessions, window, { ...execution, scope: this.scope })
    return records
  }

  /** Replaces a session's connection, which ends its transaction. */
  async reopen(session: string, limits: Limits): Promise<void> {
    await this.sessions.reopen(session, limits)
  }

  get writes(): ReadonlyMap<string, number> {
    return this.sessions.writes
  }

  async state(tables?: readonly string[]): Promise<readonly NodeState[]> {
    const state = await this.target.state(this.scope, { expected: 'unknown', tables })
    return this.hasSecrets ? state.map(dropRows) : state
  }

  /** Ends the open transactions, as the end of a whole case does. */
  closeSessions(): Promise<void> {
    return this.sessions.closeAll()
  }

  async close(): Promise<void> {
    await this.sessions.closeAll()
    await this.target.clean(this.scope)
  }
}
