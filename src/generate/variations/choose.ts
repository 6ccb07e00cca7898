import type { Dice } from '../dice.js'
import type { Variation, VariationGroup } from './variation.js'

/** One way to vary one statement, or the whole plan. */
export interface Choice {
  readonly value: Variation
  /** Lists the statement's class, its session's role, and the variations that it has so far. */
  readonly listTraits: () => readonly string[]
}

/** Takes one of the choices for which `suits` holds, or none. */
export type Chooser = <T extends Choice>(
  group: VariationGroup,
  choices: readonly T[],
  suits: (choice: T) => boolean,
) => T | undefined

export function chooseAtRandom(dice: Dice): Chooser {
  return ({ percent }, choices, suits) => {
    if (!dice.chance(percent, 100)) return undefined
    let left = choices.flatMap((one) => Array.from({ length: one.value.weight ?? 1 }, () => one))
    while (left.length > 0) {
      const drawn = dice.pick(left)
      if (suits(drawn)) return drawn
      left = left.filter((one) => one !== drawn)
    }
    return undefined
  }
}
