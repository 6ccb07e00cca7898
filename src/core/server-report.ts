/**
 * A problem that a server reports in its own log: a sanitizer report, a panic, a failed assertion
 * or an internal error.
 */
export interface ServerReport {
  /**
   * The kind and the innermost functions, without addresses or numbers, so that the same bug always
   * gets the same name.
   */
  readonly name: string
  /** The report's first line, verbatim, without any text that precedes the report on that line. */
  readonly line: string
  readonly text: string
}

/** A server's log. The caller that opens it must close it. */
export interface ServerLog {
  /** Called before each case. Output from before monitoring began is ignored. */
  ready(): Promise<void>
  /**
   * Returns the reports since the last call. Set `isEnd` after the last statement, to wait for a
   * report that is still being written.
   */
  read(isEnd?: boolean): Promise<readonly ServerReport[]>
  close(): Promise<void>
}
