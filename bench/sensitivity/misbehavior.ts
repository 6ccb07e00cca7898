import { EngineError, type EngineResult } from '../../src/lab/engine.js'
import { executeSabotaged, type SabotageKind } from './sabotage.js'
import type { Arrival } from './server.js'

/** What a server does wrong, and to which statements. */
export interface Misbehavior {
  readonly match: RegExp
  readonly act: (arrival: Arrival) => Promise<EngineResult>
  /** Only this occurrence on each node is affected, counted from 1. Default: all. */
  readonly nth?: number
  /** Default: on every node. */
  readonly on?: (arrival: Arrival) => boolean
  /** Skips a write that fails anyway, because losing or repeating it would have no effect. */
  readonly needsSuccess?: true
}

type Act = Misbehavior['act']

/** Acknowledges a write outside a transaction, but does not keep it. */
export const loseWrite: Act = async ({ execute }) => {
  await execute('BEGIN')
  return execute().finally(() => execute('ROLLBACK'))
}

export function sabotageWith(kind: Exclude<SabotageKind, 'lost write'>): Act {
  return (arrival) => executeSabotaged({ kind, at: 0, salt: 1, honest: undefined }, arrival)
}

export function rewrite(from: string | RegExp, to: string): Act {
  return ({ sql, execute }) => execute(sql.replace(from, to))
}

/** The error aborts an open transaction. */
export function fail(message: string, sqlstate: string): Act {
  return async ({ execute, isIdle }) => {
    if (!isIdle) await execute("SELECT error('rejected')").catch(() => undefined)
    throw new EngineError(message, 'other', sqlstate)
  }
}

export const reject = fail(
  'this statement is not supported, because it cannot be replicated',
  '0A000',
)

export const isReplica = ({ isReplicated }: Arrival): boolean => isReplicated

/** Applies misbehaviors, which can be replaced between commands. */
export class MisbehaviorScript {
  private counts = new Map<Misbehavior, number[]>()
  readonly applied = new Set<Misbehavior>()

  reset(all: readonly Misbehavior[]): void {
    this.counts = new Map(all.map((one) => [one, []]))
    this.applied.clear()
  }

  readonly intercept = async (arrival: Arrival): Promise<EngineResult> => {
    for (const [one, counts] of this.counts) {
      if (!one.match.test(arrival.sql) || one.on?.(arrival) === false) continue
      if (one.needsSuccess && !this.applied.has(one)) await loseWrite(arrival)
      const at = one.on ? 0 : arrival.node
      counts[at] = (counts[at] ?? 0) + 1
      if ((one.nth ?? counts[at]) !== counts[at]) continue
      this.applied.add(one)
      return one.act(arrival)
    }
    return arrival.execute()
  }
}
