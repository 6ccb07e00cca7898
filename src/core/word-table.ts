/**
 * Creates a lookup table without a prototype, for keys that come from input. A plain object would
 * also have an entry for `constructor`.
 */
export function createLookupTable<T>(
  entries: Readonly<Record<string, T>>,
): Readonly<Record<string, T>> {
  return Object.assign(Object.create(null), entries)
}
