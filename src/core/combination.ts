/**
 * Marks the statements of one combination: a few statements that test one entry of each of a
 * workload's tables. A combination owns its objects and rows, so a difference in them identifies it.
 */
export interface CombinationLabel {
  /** Example: `update-key / composite key / committed transaction`. */
  readonly name: string
  /** The tables that were crossed, such as `row writes`. */
  readonly family: string
  /** Unique within a plan. The names of the combination's objects end in `_c` and this number. */
  readonly number: number
  /** How many steps it had when it was generated. If a plan has fewer, some were skipped. */
  readonly steps: number
  /** Its rows in the tables that it shares: those with a value of `column` in this range. */
  readonly rows?: readonly [column: string, first: number, last: number]
  /** A shared table whose differences it owns, because it is the last to write to it. */
  readonly table?: string
  /** Every default run and suite includes it. */
  readonly isBasic?: true
}

export const PART_SEPARATOR = ' / '

/**
 * The results of a combination. If it has several, the last in this list counts.
 *
 * - `not run`: its case has not started.
 * - `inconclusive`: it ran, but another failure prevented the comparison.
 * - `unsupported`: the server or the reference lacks a statement, or goldeneye skipped one.
 * - `minor difference`: its effect is right, but a response has a wrong detail, such as its tag.
 */
export const COMBINATION_RESULTS = [
  'not run',
  'inconclusive',
  'unsupported',
  'passed',
  'minor difference',
  'failed',
] as const

export type CombinationResult = (typeof COMBINATION_RESULTS)[number]

/** Many servers get one of these wrong in every response. They say nothing about a statement's effect. */
export const MINOR_MISMATCHES: readonly string[] = [
  'tag',
  'status',
  'type',
  'affected-rows',
  'column-names',
  'error-class',
  'protocol',
]

export function formatOwnerSuffix(number: number): string {
  return `_c${number}`
}

/** Returns the number of the combination that owns an object, or undefined if the object is shared. */
export function findOwnerNumber(objectName: string): number | undefined {
  const digits = /_c(\d+)/.exec(objectName)?.[1]
  return digits === undefined ? undefined : Number(digits)
}
