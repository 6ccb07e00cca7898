import type { Dice } from '../dice.js'
import { drawEnabled, pickSome } from '../swarm.js'
import type { Language } from './language.js'
import { drawNestedType, type SmallType } from './small-types.js'
import type { Trait } from './traits.js'
import type { Blueprint, ColumnBlueprint, WriteStyle } from './world.js'
export function drawBlueprint(language: Language, style: WriteStyle, dice: Dice): Blueprint {
  const small = (type: SmallType) => ({
    ...type,
    isSmall: true,
    traits: drawColumnTraits(style, dice),
  })
  const length =
    style.isSmall || language.isLake ? dice.pick([0, 1, 1, 2, 2, 3]) : 4 + dice.below(5)
  const rest = Array.from({ length }, () => drawColumnBlueprint(language, style, dice))
  if (style.traits.has('nested-types') && !rest.some(({ parts }) => parts))
    rest.push(small(drawNestedType(dice)))
  const others = dice.chance(1, 6) ? rest : [small(dice.pick(style.smallTypes)), ...rest]
  const key = () => pickSome(dice, [0, 1, 2, 3], dice.pick([2, 2, 3]))
  const hasPrimaryKey = style.traits.has('primary-key') && dice.chance(6, 7)
  return {
    columns: others.toSpliced(dice.pick([0, 1, 1, 2, 2]), 0, small({ type: 'INTEGER' })),
    primaryKey: hasPrimaryKey ? dice.pick([[0], [0], key()]) : [],
    uniqueKeys: style.traits.has('unique')
      ? Array.from({ length: dice.pick([0, 1, 1, 1, 2]) }, key)
      : [],
  }
}

export function drawColumnBlueprint(
  language: Language,
  style: WriteStyle,
  dice: Dice,
): ColumnBlueprint {
  const traits = drawColumnTraits(style, dice)
  if (style.traits.has('nested-types') && dice.chance(1, style.isSmall ? 2 : 6))
    return { ...drawNestedType(dice), isSmall: true, traits }
  if (dice.chance(style.isSmall ? 7 : 1, 8))
    return { ...dice.pick(style.smallTypes), isSmall: true, traits }
  return {
    type: dice.chance(1, 12) ? 'BOOLEAN' : dice.pick(language.types).name,
    isSmall: false,
    traits,
  }
}

function drawColumnTraits({ traits }: WriteStyle, dice: Dice): ReadonlySet<Trait> {
  return drawEnabled(dice, [...traits], (trait) => (trait === 'default-value' ? 65 : 35))
}
