import { buildDice, diceOf } from '../dice.js'
import { type Draft, shouldUse } from './draft.js'

const SEED_MAX = 0x7fff_ffff
const ATTEMPTS_MAX = 4

/**
 * Draws a fragment twice, with one random decision changed. Optimizers merge equal expressions,
 * aggregates, windows and subplans, and must not merge those that differ in a detail.
 */
export function drawTwins<T extends { readonly sql: string }>(
  draft: Draft,
  draw: (draft: Draft) => T,
): readonly [T, T] {
  const { dice, used } = draft
  const [seed, aliases] = [dice.below(SEED_MAX), used.aliases]
  const replay = (changed: number) => {
    const source = diceOf(seed)
    let decisions = 0
    const below = (limit: number) => {
      const drawn = source.below(limit)
      decisions += 1
      return decisions === changed ? dice.below(limit) : drawn
    }
    const aliasesMax = used.aliases
    used.aliases = aliases
    const fragment = draw({ ...draft, dice: buildDice(below) })
    used.aliases = Math.max(used.aliases, aliasesMax)
    return { fragment, decisions }
  }
  const { fragment, decisions } = replay(0)
  for (let attempt = 1; ; attempt += 1) {
    const twin = replay(1 + dice.below(decisions + 1)).fragment
    if (twin.sql !== fragment.sql || attempt === ATTEMPTS_MAX) return [fragment, twin]
  }
}

/** Draws `count` fragments, or sometimes a pair of twins instead. */
export function drawSeveral<T extends { readonly sql: string }>(
  draft: Draft,
  count: number,
  draw: (draft: Draft) => T,
): readonly T[] {
  return shouldUse(draft, 'twin', 4)
    ? drawTwins(draft, draw)
    : Array.from({ length: count }, () => draw(draft))
}
