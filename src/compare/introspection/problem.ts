import type { Cell } from '../../core/outcome.js'

/** A difference between a catalog query's result and the case's DDL. */
export interface Problem {
  /** Contains no name from the case, because it is part of the finding's id: `missing column`. */
  readonly what: string
  /** The words that follow `what` in the summary, such as the column's name. */
  readonly about?: string
  readonly expected: string
  readonly actual: string
}

export function readText(cell: Cell | undefined): string {
  return cell ?? 'NULL'
}

/** Compares two lists in any order. A duplicate counts as unexpected. */
export function compareItems(
  noun: string,
  expected: readonly string[],
  actual: readonly string[],
): readonly Problem[] {
  const missing = expected.find((item) => !actual.includes(item))
  const extra = actual.find((item, at) => !expected.includes(item) || actual.indexOf(item) < at)
  if (missing === undefined && extra === undefined) return []
  const adjective = extra === undefined ? 'missing' : missing === undefined ? 'unexpected' : 'wrong'
  return [
    {
      what: `${adjective} ${noun}`,
      expected: expected.toSorted().join(', ') || 'none',
      actual: actual.toSorted().join(', ') || 'none',
    },
  ]
}
