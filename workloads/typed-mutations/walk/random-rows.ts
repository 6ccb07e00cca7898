import { type Dice, type Parameter, shuffle } from '../../../src/building-blocks.js'
import { TEXTS } from '../list/owned-rows.js'
import type { RowChooser } from '../list/row-writes.js'
import type { Shape } from '../list/shapes.js'
import { integer, text, type Value } from '../list/writes.js'

export const KEY_COUNT = 6

/** This is long enough that a server may store or replicate it apart from its row. */
export const LONG_TEXT = "repeat('long ', 1000)"
const NUMBER_COUNT = 3

/**
 * With a handful of keys, these match no row, one, some or all. A wide UPDATE keeps its rows, but
 * a wide DELETE leaves nothing for the next writes, so that is rarer.
 */
const COMPARISONS = {
  equality: ['='],
  narrow: ['=', '=', '=', '=', '=', '=', '>=', '<>'],
  wide: ['=', '=', '>=', '<>', 'IS NOT NULL OR k ='],
} as const

export type Reach = keyof typeof COMPARISONS

/** Draws the few texts of one walk: two short ones, NULL and a long one. */
export function drawTexts(dice: Dice): readonly Value[] {
  return [...shuffle(dice, [...TEXTS, '']).slice(0, 2), null].map<Value>(text).concat(LONG_TEXT)
}

/** What the keys and values of one write may be. */
export interface RowRules {
  readonly texts: readonly Value[]
  readonly reach: Reach
  /** The write may have one key twice, so that the reference cannot say which row wins. */
  readonly repeatsKeys: boolean
}

/** Draws the keys and values of one write, without knowing which rows the table has. */
export class RandomRows implements RowChooser {
  readonly keyIs: string
  readonly current: Parameter
  readonly neighbor: Parameter

  constructor(
    readonly table: string,
    readonly shape: Shape,
    private readonly dice: Dice,
    private readonly rules: RowRules,
  ) {
    const { reach, repeatsKeys } = rules
    const toKey = (at: number): Parameter => (shape.toKey ?? integer)(1 + (at % KEY_COUNT))
    const first = dice.below(KEY_COUNT)
    const distance = repeatsKeys && dice.chance(2, 3) ? 0 : 1 + dice.below(KEY_COUNT - 1)
    this.current = toKey(first)
    this.neighbor = toKey(first + distance)
    this.keyIs = `${shape.hasTwins ? 'p = 1 AND ' : ''}k ${dice.pick(COMPARISONS[reach])}`
  }

  add(): Parameter {
    return this.current
  }

  remove(): Parameter {
    return this.current
  }

  move(): Parameter {
    return this.neighbor
  }

  createRow(key: Parameter = this.neighbor): readonly Value[] {
    return [key, this.createText(), integer(1 + this.dice.below(NUMBER_COUNT))]
  }

  createText(): Value {
    return this.dice.pick(this.rules.texts)
  }
}
