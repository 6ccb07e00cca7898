export interface GateChanges {
  readonly worse: readonly string[]
  /** Changes in results that are not regressions. */
  readonly other: readonly string[]
}
