import * as fc from 'fast-check'
import type { Plan } from '../core/plan.js'
import { type Dice, diceOf } from './dice.js'

/** One possible action in a plan. It changes the model, or does nothing if the action makes no sense at this point. */
export interface Intent<Model> {
  readonly weight: number
  readonly act: (model: Model, dice: Dice) => void
}

export interface Story<Model> {
  readonly begin: (dice: Dice) => Model
  readonly intents: readonly Intent<Model>[]
  /** The number of actions. The plan ends earlier if `full` returns true. */
  readonly length: { readonly min: number; readonly max: number }
  readonly full?: (model: Model) => boolean
  readonly end: (model: Model, dice: Dice) => Plan
}

const salt = fc.integer({ min: 0, max: 0x7fff_ffff })

/**
 * Builds a stateful generator that applies random actions to a model. Each action has its own seed,
 * so fast-check can shrink a plan by removing actions.
 */
export function story<Model>(tale: Story<Model>): fc.Arbitrary<Plan> {
  const intents = fc.oneof(
    ...tale.intents.map(({ weight, act }) => ({
      weight,
      arbitrary: salt.map((value) => ({ act, salt: value })),
    })),
  )
  const { min, max } = tale.length
  const chosen = fc.array(intents, { minLength: min, maxLength: max, size: 'max' })
  return fc.tuple(salt, chosen, salt).map(([first, acts, last]) => {
    const model = tale.begin(diceOf(first))
    for (const { act, salt: value } of acts) {
      if (tale.full?.(model)) break
      act(model, diceOf(value))
    }
    return tale.end(model, diceOf(last))
  })
}
