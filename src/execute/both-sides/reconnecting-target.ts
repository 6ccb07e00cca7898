import { Interrupted, TargetLost } from '../../core/errors.js'
import type { StateOptions } from '../../core/state.js'
import type { Scope, Session, Target } from '../../core/target.js'
import { type AllMembers, wrapWithOverrides } from '../../core/wrap.js'
import { type RetryPolicy, retryUntilBack } from '../../targets/retry-until-back.js'
import { AnswerTimes, isAnswer } from './answer-times.js'

/** How to wait for an unreachable target, with callbacks for its state changes. */
export interface ReconnectPolicy extends RetryPolicy {
  /** When this signal is aborted, the wait ends and Interrupted is thrown. */
  readonly signal: AbortSignal
  /** Called once each time that the target becomes unreachable. */
  readonly onAway?: (lost: TargetLost) => void
  /** Called when the target has stayed unreachable for too long. */
  readonly onGone?: () => void
}

/**
 * Wraps a target and retries while it is unreachable. If the target comes back, for example after a
 * restart, the run continues. If it stays unreachable for too long, it is lost and every later case
 * fails immediately.
 */
export class ReconnectingTarget implements AllMembers<Target> {
  /** Set once the target is lost, with the reason. */
  gone: TargetLost | undefined
  /** Whether a connection was lost since the target was last reached. */
  isSuspect = false
  /** How often the target was reachable immediately after a lost connection, without a restart. */
  survived = 0
  /** Whether the target was ever unreachable when a case began. */
  hasBeenAway = false
  readonly times: AnswerTimes

  constructor(
    private readonly target: Target,
    private readonly reconnectPolicy: ReconnectPolicy,
  ) {
    this.times = new AnswerTimes(reconnectPolicy.nowMs)
  }

  get facts() {
    return this.target.facts
  }

  get findLibrary() {
    return this.target.findLibrary
  }

  get crashScreen() {
    return this.target.crashScreen
  }

  get health() {
    return this.target.health
  }

  get writersWait() {
    return this.target.writersWait
  }

  /** Set if the target has been unresponsive for so long that it is frozen rather than slow. */
  get frozen(): TargetLost | undefined {
    const ms = this.times.longSilenceMs
    if (ms === undefined) return undefined
    const reason = `it did not respond in the last ${Math.round(ms / 1000)} s of the run`
    return new TargetLost(this.facts.name, reason)
  }

  async reset(scope: Scope): Promise<void> {
    if (this.gone) throw this.gone
    const { signal, onAway, onGone, restart } = this.reconnectPolicy
    if (this.isSuspect) await restart?.('doubt')
    let isAway = false
    const reset = () => this.times.asked(this.target.reset(scope), () => true)
    // A server that only rejects connections, such as one at its connection limit, may still be
    // serving other clients.
    const patience: RetryPolicy = {
      ...this.reconnectPolicy,
      restart: restart && ((trouble) => restart(this.isSuspect ? trouble : 'doubt')),
    }
    try {
      await retryUntilBack(reset, patience, (error) => {
        if (!(error instanceof TargetLost)) throw error
        if (signal.aborted) throw new Interrupted()
        if (!isAway) onAway?.(error)
        isAway = true
        this.hasBeenAway = true
      })
    } catch (error) {
      if (!(error instanceof TargetLost)) throw error
      this.gone = error
      onGone?.()
      throw error
    }
    if (this.isSuspect && !isAway && !restart) this.survived += 1
    this.isSuspect = false
  }

  async open(...where: Parameters<Target['open']>) {
    const session = await this.times.asked(this.target.open(...where))
    return wrapWithOverrides(session, {
      send: async (statement, limits) => {
        const reply = await this.times.send(session, statement, limits)
        if (this.reconnectPolicy.restart && reply.outcomes.some(({ kind }) => kind === 'unknown'))
          this.isSuspect = true
        return reply
      },
    })
  }

  /**
   * Undefined if the target does not support connection attempts. These sessions measure wait
   * times, so they keep the full timeout.
   */
  get attempt(): Target['attempt'] {
    const attempt = this.target.attempt?.bind(this.target)
    if (!attempt) return undefined
    return async (...where) => {
      const made = await this.times.asked(
        attempt(...where),
        (one) => one.kind === 'open' || one.outcome.kind === 'error',
      )
      if (made.kind !== 'open') return made
      const send: Session['send'] = (...sent) =>
        this.times.asked(made.session.send(...sent), isAnswer)
      return { ...made, session: wrapWithOverrides(made.session, { send }) }
    }
  }

  get usage(): Target['usage'] {
    return this.target.usage?.bind(this.target)
  }

  get relocate(): Target['relocate'] {
    return this.target.relocate?.bind(this.target)
  }

  get keep(): Target['keep'] {
    return this.target.keep?.bind(this.target)
  }

  get reported() {
    return this.target.reported
  }

  get control() {
    return this.target.control
  }

  get lake(): Target['lake'] {
    const { lake } = this.target
    return lake && { ...lake, audit: (...call) => this.times.asked(lake.audit(...call)) }
  }

  get log() {
    return this.target.log
  }

  state(scope: Scope, options?: StateOptions) {
    return this.times.asked(this.target.state(scope, options))
  }

  clean(scope: Scope) {
    return this.times.asked(this.target.clean(scope))
  }

  close() {
    return this.target.close()
  }
}
