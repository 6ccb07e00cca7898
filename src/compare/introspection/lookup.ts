import type { Row } from '../../core/outcome.js'
import { compareItems, type Problem, readText } from './problem.js'
import type { Relations } from './relations.js'

/** A short statement of a kind that many clients send. Each uses few features, so that a rejection hides little. */
export interface Lookup {
  /** Stored cases refer to this name, so its expected result must not change. */
  readonly name: string
  readonly sql: string
  readonly params?: readonly string[]
  /** Undefined for a statement without rows. */
  readonly check?: Check
}

export type Check = (rows: readonly Row[], relations: Relations) => readonly Problem[]

export interface LookupGroup {
  /** Two words, which take the place of a client's call in reports. */
  readonly call: string
  readonly lookups: readonly Lookup[]
}

function formatRow(row: Row): string {
  return row.map(readText).join(' ')
}

/** Expects these rows in any order. The cells of a row are separated by spaces. */
export function expectRows(list: (relations: Relations) => readonly string[]): Check {
  return (rows, relations) => compareItems('row', list(relations), rows.map(formatRow))
}

/** Expects exactly one row, without NULLs. Without a pattern, it must equal `expected` except for case. */
export function expectValue(expected: string, pattern = new RegExp(`^${expected}$`, 'i')): Check {
  return (rows) => {
    const actual = rows.map(formatRow).join(', ')
    const isRight = rows.length === 1 && !rows[0]?.includes(null) && pattern.test(actual)
    return isRight ? [] : [{ what: 'wrong value', expected, actual: actual || 'none' }]
  }
}
