import type { Dice } from './dice.js'
/**
 * Swarm testing: each case enables a random subset of the features, so that those few are combined
 * often and one bug cannot mask the others (Groce et al., "Swarm Testing", ISSTA 2012).
 */
export function drawEnabled<T>(
  dice: Dice,
  features: readonly T[],
  percent: number | ((feature: T) => number),
): ReadonlySet<T> {
  return new Set(
    features.filter(
      (one) => dice.below(100) < (typeof percent === 'number' ? percent : percent(one)),
    ),
  )
}

/** Picks an item with a probability proportional to its weight, which is an integer. */
export function pickWeighted<T extends { readonly weight: number }>(
  dice: Dice,
  items: readonly T[],
): T {
  return dice.pick(items.flatMap((item) => Array<T>(item.weight).fill(item)))
}

/** Between one and `countMax` of the items in random order, or none if there are none. */
export function pickSome<T>(dice: Dice, items: readonly T[], countMax = items.length): T[] {
  return shuffle(dice, items).slice(0, 1 + dice.below(Math.max(1, countMax)))
}

export function pickAny<T>(dice: Dice, items: readonly T[]): T | undefined {
  return items.length === 0 ? undefined : dice.pick(items)
}

export function shuffle<T>(dice: Dice, items: readonly T[]): T[] {
  const left = [...items]
  return items.flatMap(() => left.splice(dice.below(left.length), 1))
}
