import type { Cell } from './outcome.js'

/**
 * One aspect that an oracle compared, such as the command tag or the values of a column. A verdict
 * lists the mismatches of the assertions. A recorded suite stores the ones that passed too.
 */
export interface Assertion<Failure> {
  /** Expectation files store this name: `tag`, `value:2`. */
  readonly name: string
  /** Empty if the assertion passed. */
  readonly failures: readonly Failure[]
  /** The failures restate another assertion's, or prove no bug by themselves, so the verdict omits them. */
  readonly isSecondary?: boolean
  /** The wrong result without details that vary between runs. Expectation files store its hash. */
  readonly observed?: string
  /** For the values of a column: each reference value that the subject did not return. */
  readonly missing?: readonly MissingValue[]
  /** For the rows of a table: a hash of the wrong data in each column or other part that differs. */
  readonly parts?: ReadonlyMap<string, string>
  /** The names of the columns that `parts` numbers. */
  readonly columns?: readonly string[]
  /** The subject's SQLSTATE, so that a later regression can name it. */
  readonly sqlstate?: string
  /** Undefined for the final state. */
  readonly stepIndex?: number
  /** The index of the statement, if the step sends several in one text. */
  readonly answer?: number
}

export interface MissingValue {
  /** The position among the reference's sorted values, from 1. Row order does not affect it. */
  readonly position: number
  readonly expected: Cell
  /** A value that only the subject returned. Undefined if it has too few rows. */
  readonly actual: Cell | undefined
}

/** Lists the distinct failures that a verdict reports. */
export function listPrimaryFailures<Failure>(all: readonly Assertion<Failure>[]): Failure[] {
  return [...new Set(all.flatMap(({ failures, isSecondary }) => (isSecondary ? [] : failures)))]
}
