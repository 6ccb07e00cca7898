import { type Dice, shuffle } from '../../../src/building-blocks.js'

/** Deals entries in a random order, and repeats none before the others that fit have had their turn. */
export class Deck<T> {
  private left: T[] = []

  constructor(
    private readonly entries: readonly T[],
    private readonly dice: Dice,
  ) {}

  /** Returns undefined if no entry fits. An entry that does not fit waits for a later call. */
  deal(fits: (entry: T) => boolean = () => true): T | undefined {
    if (!this.left.some(fits))
      this.left = [...new Set(this.left), ...shuffle(this.dice, this.entries)]
    const at = this.left.findIndex(fits)
    return at < 0 ? undefined : this.left.splice(at, 1)[0]
  }
}
