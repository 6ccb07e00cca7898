import type { Mismatch } from './verdict.js'

/** Keeps the first item with each key, in the given order. */
export function distinctBy<T>(all: readonly T[], keyOf: (one: T) => string): readonly T[] {
  return [...Map.groupBy(all, keyOf).values()].flatMap((group) => group.slice(0, 1))
}

/**
 * Keeps the first mismatch of each anomaly type. Under concurrent clients, the occurrences differ
 * in every run, so only the types can be compared.
 */
export function distinctAnomalies(all: readonly Mismatch[]): readonly Mismatch[] {
  return distinctBy(all, ({ mismatch, code, facts }) => `${mismatch} ${code} ${facts?.variant}`)
}
