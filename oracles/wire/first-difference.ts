import type { Gap, MismatchCode, MismatchFacts } from '../../src/building-blocks.js'

/** The code for each kind of difference between two protocol modes. */
export const CODES = {
  outcome: 'wrong-outcome',
  crash: 'connection-closed',
  'error-class': 'sqlstate-inconsistent',
  'column-names': 'wrong-column-name',
  type: 'wrong-column-type',
  'row-count': 'wrong-row-count',
  value: 'wrong-value',
  order: 'wrong-order',
  'affected-rows': 'wrong-affected-rows',
  tag: 'wrong-tag',
  status: 'wrong-status',
} as const satisfies Record<string, MismatchCode>

/** The first difference between two results of the same statement. Both values are ready to print. */
export interface FirstDifference {
  readonly mismatch: keyof typeof CODES
  readonly summary: string
  readonly facts?: MismatchFacts
  readonly first: string
  readonly other: string
}

export interface AnswerComparison {
  readonly firstDifference?: FirstDifference
  readonly ignored: readonly Gap[]
}

export const ALIKE: AnswerComparison = { ignored: [] }

export function buildFirstDifference(
  mismatch: keyof typeof CODES,
  summary: string,
  [first = '', other = '']: readonly string[],
): FirstDifference {
  return { mismatch, summary, first, other }
}
