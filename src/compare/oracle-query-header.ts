/** Identifies a query that an oracle added to a plan to demonstrate its finding. */
export interface Question {
  readonly oracle: string
  /** The oracle's name for what it checks, such as the id of an invariant. */
  readonly rule: string
}

const FIRST_LINE = /^-- asked by the oracle ([\w-]+): ([\w-]+)\n/

/**
 * Prefixes a query with comments that name the oracle and the expected result. It remains plain SQL
 * that runs in any shell.
 */
export function questionText(
  { oracle, rule }: Question,
  says: readonly string[],
  sql: string,
): string {
  return [`-- asked by the oracle ${oracle}: ${rule}`, ...says.map((one) => `-- ${one}`), sql].join(
    '\n',
  )
}

/** Parses the header that `questionText` writes. Returns undefined for any other statement. */
export function questionIn(sql: string): Question | undefined {
  const [, oracle, rule] = FIRST_LINE.exec(sql) ?? []
  return oracle !== undefined && rule !== undefined ? { oracle, rule } : undefined
}

/** Removes the comments of `questionText`, so that the statement is compared like any other. */
export function stripOracleHeader(sql: string): string {
  return questionIn(sql) ? sql.replace(/^(?:--.*\n)+/, '') : sql
}
