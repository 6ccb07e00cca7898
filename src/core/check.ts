import type { Outcome } from './outcome.js'
import type { Statement } from './statement.js'

/**
 * A read-only query that an oracle sends between steps, outside any transaction. It is not part of
 * the plan.
 */
export interface Check {
  readonly oracle: string
  readonly label: string
  /** The schema or database name that qualifies the tables of the checked catalog. */
  readonly about: string
  /**
   * The index of the step after which the check is sent. `steps.length` means at the end, after all
   * clients.
   */
  readonly after: number
  readonly session: string
  readonly statement: Statement
  /**
   * Cleanup to send if one of the check's statements fails, because its remaining statements are
   * then skipped.
   */
  readonly afterError?: Statement
  /** Marks a copy of a check that is also sent in another session. Single-node targets skip the copy. */
  readonly isRepeat?: true
  /**
   * Builds the checks to send directly after this one, from its result. If the reference has returned
   * rows, the subject gets only the follow-ups of those. Records do not keep this function.
   */
  readonly followUps?: (outcome: Outcome) => readonly Check[]
  /** Like `followUps`, but each side gets those of its own result: the plain reads that verify it. */
  readonly controls?: (outcome: Outcome) => readonly Check[]
}

/**
 * The result of a check. `outcome` is undefined if the check was skipped because its session was
 * closed or in a transaction.
 */
export interface CheckRecord {
  readonly check: Check
  readonly outcome: Outcome | undefined
  /** For a check with several statements, the outcomes of all but the last one. */
  readonly earlier?: readonly Outcome[]
}
