import type { Dice } from '../dice.js'
import { drawEnabled, pickSome } from '../swarm.js'
import type { Language } from './language.js'
import type { Trait, WriteStyle } from './style.js'
export interface ColumnBlueprint {
  readonly type: string
  readonly isSmall: boolean
  readonly traits: ReadonlySet<Trait>
}

/** A table without names. Keys are lists of column positions. */
export interface Blueprint {
  readonly columns: readonly ColumnBlueprint[]
  readonly primaryKey: readonly number[]
  readonly uniqueKeys: readonly (readonly number[])[]
}

export function drawBlueprint(language: Language, style: WriteStyle, dice: Dice): Blueprint {
  const column = (type: string, isSmall: boolean): ColumnBlueprint => ({
    type,
    isSmall,
    traits: drawEnabled(dice, [...style.traits], (trait) => (trait === 'default-value' ? 65 : 35)),
  })
  const small = () => column(dice.pick(style.smallTypes), true)
  const rest = style.isSmall
    ? Array.from({ length: dice.below(3) }, small)
    : Array.from({ length: 3 + dice.below(5) }, () => column(dice.pick(language.types).name, false))
  const key = () => pickSome(dice, [0, 1, 2, 3], 2)
  const hasPrimaryKey = style.traits.has('primary-key') && dice.chance(6, 7)
  return {
    columns: [small(), small(), column('INTEGER', true), ...rest],
    primaryKey: hasPrimaryKey ? dice.pick([[0], [0], key()]) : [],
    uniqueKeys: style.traits.has('unique') ? Array.from({ length: dice.below(3) }, key) : [],
  }
}
