import type { Described, MismatchCode, Outcome, QueryParts } from '../../src/building-blocks.js'

export interface AskedQuery {
  readonly sql: string
  /** Undefined unless the query is a single SELECT with a FROM clause. */
  readonly parts: QueryParts | undefined
  /** False if the workload declares that some values may vary between runs. */
  readonly isDetermined: boolean
}

export interface Rule {
  readonly name: string
  /** Comment lines that tell the reader of the check what must hold. */
  readonly says: readonly string[]
  /**
   * Builds the check's SQL, or returns undefined if the rule does not apply. A check that turns out
   * to be invalid SQL is inconclusive.
   */
  readonly question: (query: AskedQuery) => string | undefined
  /** Cleanup SQL to send if a statement of the check fails. */
  readonly afterError?: string
  readonly wrongIn: (answers: readonly Outcome[], question: string) => Contradiction | undefined
}

export interface Contradiction extends Described {
  readonly details: string
}

/** Returns the three conditions (true, false, NULL) that partition all rows or groups. */
export function buildPartitionConditions(condition: string): readonly string[] {
  return [`(${condition})`, `NOT (${condition})`, `(${condition}) IS NULL`]
}

/** Builds a query that computes `values` and returns a row only if the condition `wrong` holds. */
export function buildViolationQuery(
  ctes: string,
  values: readonly string[],
  wrong: string,
): string {
  const answers = `SELECT ${values.join(',\n  ')}`
  return `${ctes}${ctes === '' ? '' : ' '}SELECT * FROM (${answers}) AS counts WHERE ${wrong}`
}

/** For checks that return a row only if something is wrong. */
export function failOnAnyRow(code: MismatchCode, summary: string): Rule['wrongIn'] {
  return (answers) => {
    const last = answers.at(-1)
    const row = last?.kind === 'rows' ? last.rows.at(-1) : undefined
    if (last?.kind !== 'rows' || !row) return undefined
    const details = last.columns.map(({ name }, at) => `${name}: ${row[at] ?? 'NULL'}`).join(', ')
    return { code, summary, details }
  }
}
