import type { StepsPart } from '../../../cases/import/stream/case-stream.js'
import { findFinalDrops, TableReadPlanner } from '../../../compare/required/table-reads.js'
import type { Step } from '../../../core/plan.js'

/** What must be compared before a step. */
export interface StatePoint {
  readonly tables: string[]
  /** The tables that no other connection can read before they are erased. */
  readonly missed: string[]
  isWhole?: true
}

/** A table is read before the transaction that erases it, so this many parts of the file are held back. */
const PARTS_AHEAD = 4

/** Finds the same points in a streamed file at which a whole one has its state compared. */
export class StatePoints {
  private readonly points = new WeakMap<Step, StatePoint>()

  get(step: Step | undefined): StatePoint | undefined {
    return step && this.points.get(step)
  }

  async *follow(parts: AsyncIterable<StepsPart>): AsyncGenerator<StepsPart> {
    const planner = new TableReadPlanner()
    const held: StepsPart[] = []
    let released = 0
    for await (const part of parts) {
      if (part.steps.length === 0 && held.length > 0) continue
      held.push(part)
      const steps = held.flatMap((one) => one.steps)
      for (const step of part.steps)
        for (const { table, point, isImpossible } of planner.add(step)) {
          const before = isImpossible ? undefined : steps[point - released]
          this.at(before ?? step)[before ? 'tables' : 'missed'].push(table)
        }
      for (const oldest of held.splice(0, held.length - PARTS_AHEAD)) {
        released += oldest.steps.length
        yield oldest
      }
    }
    const steps = held.flatMap((one) => one.steps)
    const firstDrop = steps[findFinalDrops({ steps, sessions: [], features: [] }) ?? -1]
    if (firstDrop) this.at(firstDrop).isWhole = true
    yield* held
  }

  private at(step: Step): StatePoint {
    return this.points.getOrInsert(step, { tables: [], missed: [] })
  }
}
