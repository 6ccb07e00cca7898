export interface RemovableParts {
  readonly labels: readonly string[]
  /** Returns the SQL with only the parts at these indices, or undefined if that is not possible. */
  textWith(kept: readonly number[]): string | undefined
}
