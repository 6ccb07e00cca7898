/** Groups items by key. Keys are in order of first appearance. */
export function groupBy<T, K>(
  all: readonly T[],
  keyOf: (one: T) => K,
): ReadonlyMap<K, readonly T[]> {
  return Map.groupBy(all, (one) => keyOf(one))
}
