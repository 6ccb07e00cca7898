import type { Failure, Outcome, Reply } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { FilesDirectory } from '../binder.js'

export interface AskOptions {
  /** Replaces the default timeout for a statement that may block. Its timeout is then no bug. */
  readonly timeoutMs?: number
  /** Sends the statement on a second connection. */
  readonly isBeside?: boolean
  /** Whether an error is a possible answer to the question, such as a duplicate key. */
  readonly expects?: (error: Failure) => boolean
}

/** Sends one statement, and returns its reply with the last outcome as a lenient driver reads it. */
export type Ask = (
  sent: Statement | string,
  options?: AskOptions,
) => Promise<Reply & { readonly last: Outcome | undefined }>

export interface Answer<T> {
  readonly value: T
  /** An error remained that does not mean "unsupported". That is a bug in a feature which exists. */
  readonly isBuggy: boolean
}

/** What a probe needs: a dedicated connection, a unique name, and a folder for files. */
export interface ProfileProbeConnection {
  /** Asks a question, which may take several statements. After a failure it is asked again from its start. */
  readonly settle: <T>(question: (ask: Ask) => Promise<T>) => Promise<Answer<T>>
  /** Sets the statements that bring back the probe's objects on a new connection, which may have its own database. */
  readonly setSetup: (statements: readonly string[]) => void
  /** A name that starts with `goldeneye_`, for the schema and database that the probe creates and drops. */
  readonly name: string
  readonly files: FilesDirectory | undefined
  /** Sends no cancel request, and assumes that the server supports them. */
  readonly skipsCancel?: boolean
}

/** A feature with a bug stays on, so that the cases report the bug. */
export async function hasFeature(
  { settle }: ProfileProbeConnection,
  question: (ask: Ask) => Promise<boolean>,
): Promise<boolean> {
  const { value, isBuggy } = await settle(question)
  return value || isBuggy
}
