/**
 * The cache size, as the total length of the cached texts. Tokens take up to 100 times as much
 * memory as their text.
 */
const CHARACTERS_KEPT = 500_000

/** A text that is too long for the cache. Its result is held weakly, until it is garbage collected. */
interface LongText<T> {
  readonly text: string
  readonly result: WeakRef<{ readonly of: T }>
}

/** A map from texts to values that evicts its oldest entries when the texts exceed a total length. */
export class TextCache<T> {
  private readonly kept = new Map<string, T>()
  private characters = 0

  constructor(private readonly charactersMax: number) {}

  get(text: string): T | undefined {
    return this.kept.get(text)
  }

  /** The text must not be in the cache. One that alone exceeds the limit is not kept. */
  add(text: string, value: T): void {
    if (text.length > this.charactersMax) return
    this.kept.set(text, value)
    this.characters += text.length
    if (this.characters <= this.charactersMax) return
    for (const oldest of this.kept.keys()) {
      this.kept.delete(oldest)
      this.characters -= oldest.length
      if (this.characters <= this.charactersMax) break
    }
  }
}

/** Caches the results of a pure function of a text: the guard and every oracle read the same few statements. */
export function memoizeByText<T>(compute: (text: string) => T): (text: string) => T {
  const kept = new TextCache<T>(CHARACTERS_KEPT)
  let long: LongText<T> | undefined
  const computeLong = (text: string): T => {
    const before = long?.text === text ? long.result.deref() : undefined
    if (before) return before.of
    const result = { of: compute(text) }
    long = { text, result: new WeakRef(result) }
    return result.of
  }
  return (text) => {
    if (text.length > CHARACTERS_KEPT) return computeLong(text)
    const known = kept.get(text)
    if (known !== undefined) return known
    const result = compute(text)
    kept.add(text, result)
    return result
  }
}
