import fc from 'fast-check'
import { anyAction, type Blueprint, generateWeightedBoolean, type Swarm } from './swarm.js'
import type { Action } from './world.js'

const FINISH_PERCENT = 30

/** One action, with its session and the transaction boundaries around it. */
export interface Move {
  readonly action: Action
  readonly sessionIndex: number
  readonly begins: boolean
  readonly finishes: boolean
  /** Random by default. */
  readonly finishesWith?: 'COMMIT' | 'ROLLBACK'
  /** Seeds the choices that depend on the tables at that point, such as columns and values. */
  readonly salt: number
}

/** The tables of a case and what happens to them, before names and values are chosen. */
export interface Outline {
  readonly swarm: Swarm
  readonly blueprints: readonly Blueprint[]
  readonly moves: readonly Move[]
}

/** Draws the session and the transaction boundaries independently of the action. */
export function anyMove({ actions, sessionCount, beginPercent }: Swarm): fc.Arbitrary<Move> {
  return fc.record({
    action: anyAction(actions),
    // The first session does most of the work, so the others hold old snapshots.
    sessionIndex: fc.oneof(fc.constant(0), fc.nat(sessionCount - 1)),
    begins: generateWeightedBoolean(beginPercent),
    finishes: generateWeightedBoolean(FINISH_PERCENT),
    salt: fc.nat(),
  })
}
