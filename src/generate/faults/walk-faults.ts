import type { Fault } from '../../core/fault-kinds.js'
import type { Plan } from '../../core/plan.js'
import type { Dice } from '../dice.js'
import { insertFaults } from './insert-faults.js'
import { listIdlePositions } from './positions.js'

/** The walk has built up some history by the first of these fractions, and uses the recovered node after the last. */
const EARLIEST = 0.3
const LATEST = 0.7
/** The steps that a node misses in each outage. They are few, so that both recoveries usually start from the same snapshot. */
const OUTAGE_STEPS = 15

/**
 * Strikes a walk twice in a row. The first outage outlasts the compaction of the log, so the snapshot
 * has whatever catalog the walk has left, and the walk changes it again before the node returns.
 */
export function insertWalkFaults(walk: Plan, faults: readonly Fault[], dice: Dice): Plan {
  const { length } = walk.steps
  const idle = listIdlePositions(walk)
  const findIdle = (from: number): number => idle.find((position) => position >= from) ?? length
  const first = findIdle(length * EARLIEST + dice.below(Math.ceil(length * (LATEST - EARLIEST))))
  const second = findIdle(first + OUTAGE_STEPS)
  const long: readonly Fault[] = [...faults, { action: 'fill-log' }]
  return insertFaults(walk, [...long, ...faults], {
    starts: [...long.map(() => first), ...faults.map(() => second)],
    end: findIdle(second + OUTAGE_STEPS),
  })
}
