import { type Plan, statementAt } from '../../core/plan.js'
import type { Dice } from '../dice.js'
import { PlanTracker } from '../storage/plan-tracker.js'
import type { FaultPositions } from './insert-faults.js'

/** A statement whose effect a session loses when it reconnects. */
const CREATES_SESSION_STATE = /\bCREATE\s+(?:OR\s+REPLACE\s+)?TEMP|^\s*(?:PREPARE|DECLARE)\b/i

/**
 * For a generated case. One case in four may lose an open transaction. The others keep theirs whole,
 * because later statements need what they create.
 */
export function drawPositions(plan: Plan, count: number, dice: Dice): FaultPositions {
  const idle = listIdlePositions(plan)
  const all = [...plan.steps.keys(), plan.steps.length].filter(
    (at) => !statementAt(plan, at)?.waits,
  )
  const choices = dice.chance(1, 4) ? all : idle
  const starts = Array.from({ length: count }, () => dice.pick(choices)).sort((a, b) => a - b)
  const later = idle.filter((position) => position > (starts.at(-1) ?? 0))
  return { starts, end: later.length > 0 ? dice.pick(later) : plan.steps.length }
}

/** For a user's file: at even distances, and only where reconnecting does not change its meaning. */
export function spreadPositions(plan: Plan, count: number): FaultPositions {
  const { steps } = plan
  const stateful = steps.findIndex((_, at) =>
    CREATES_SESSION_STATE.test(statementAt(plan, at)?.sql ?? ''),
  )
  const safe = listIdlePositions(plan).filter(
    (position) => position > 0 && (stateful < 0 || position <= stateful),
  )
  const findPart = (part: number): number =>
    safe.find((position) => position >= (steps.length * part) / (count + 2)) ?? steps.length
  return {
    starts: Array.from({ length: count }, (_, index) => findPart(index + 1)),
    end: findPart(count + 1),
  }
}

/** The positions at which no transaction is open. */
export function listIdlePositions({ steps }: Plan): readonly number[] {
  const tracker = new PlanTracker()
  const positions = [0]
  for (const [index, step] of steps.entries()) {
    tracker.follow(step)
    if (tracker.busy.size === 0) positions.push(index + 1)
  }
  return positions
}
