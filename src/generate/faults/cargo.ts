import type { Step } from '../../core/plan.js'
import { type Combination, reconnect, type SharedRows } from '../combinations/combination.js'
import { shareTables, writeCombination } from '../combinations/listed-plan.js'
import type { AroundFault } from './insert-faults.js'
import { listRepeatableChecks, listTableWrites } from './object-uses.js'
import { canSplit, splitScript } from './split-script.js'

/** A combination, with the name of its family. */
export interface Carried extends Combination {
  readonly family: string
}

/** Combinations that are split at a fault, and the steps that use their objects later. */
export interface SplitCombinations extends AroundFault<Step> {
  readonly writes: readonly Step[]
  readonly checks: readonly Step[]
}

/** Numbers the combinations of one case with faults, and collects the rows of their shared tables. */
export class Cargo {
  private readonly rows: SharedRows[] = []
  private count = 0

  /** The steps that create and fill the shared tables, and those that read them. Call it last. */
  shareTables(): ReturnType<typeof shareTables> {
    return shareTables(this.rows)
  }

  /** Writes a combination with objects and rows of its own. `place` becomes the last part of its name. */
  write({ family, ...one }: Carried, place: string): readonly Step[] {
    this.count += 1
    const placed = { ...one, parts: [...one.parts, { name: place }] }
    const { steps, shared } = writeCombination(placed, { family, number: this.count })
    if (shared) this.rows.push(shared)
    return steps
  }

  split(all: readonly Carried[], place: string): SplitCombinations {
    const scripts = all.map((one) => {
      const steps = this.write(one, place)
      return { steps, ...splitScript(steps, isPair(one)) }
    })
    const whole = scripts.filter(({ steps }) => !canSplit(steps))
    const after = scripts.flatMap((one) => one.after)
    return {
      before: scripts.flatMap((one) => one.before),
      during: [
        ...whole.flatMap((one) => one.during),
        // Their temporary objects could keep the server from compacting its log.
        ...(whole.length > 0 ? reconnect('a') : []),
        ...scripts.flatMap((one) => (whole.includes(one) ? [] : one.during)),
      ],
      after,
      writes: scripts.flatMap(({ steps }) => listTableWrites(steps)),
      checks: listRepeatableChecks(after),
    }
  }
}

function isPair({ parts }: Combination): boolean {
  return parts.some(({ name }) => name.startsWith('then '))
}
