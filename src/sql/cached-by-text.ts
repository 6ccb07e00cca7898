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

/** Caches the results of a pure function of a text: the guard and every oracle read the same few statements. */
export function memoizeByText<T>(compute: (text: string) => T): (text: string) => T {
  const kept = new Map<string, T>()
  let characters = 0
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
    kept.set(text, result)
    characters += text.length
    for (const oldest of kept.keys()) {
      if (characters <= CHARACTERS_KEPT) break
      kept.delete(oldest)
      characters -= oldest.length
    }
    return result
  }
}
