import type { Described, MismatchCode, Outcome } from '../../src/building-blocks.js'
import type { QueryParts } from './query-parts.js'

export interface AskedQuery {
  readonly sql: string
  /** Undefined where it is no single SELECT of a table. */
  readonly parts: QueryParts | undefined
  /** Whether its workload says that every value has to be the same each time, or says nothing. */
  readonly isDetermined: boolean
}

export interface Rule {
  readonly name: string
  /** What must hold, for whoever reads the question: one line each. */
  readonly says: readonly string[]
  /** Undefined where the rule says nothing of the query. A question that turns out to be invalid proves nothing. */
  readonly question: (query: AskedQuery) => string | undefined
  /** What has to be sent after a question of which a statement has failed. */
  readonly afterError?: string
  readonly wrongIn: (answers: readonly Outcome[], question: string) => Contradiction | undefined
}

export interface Contradiction extends Described {
  readonly details: string
}

/** The three parts into which a condition divides all rows or groups. */
export function partsBy(condition: string): readonly string[] {
  return [`(${condition})`, `NOT (${condition})`, `(${condition}) IS NULL`]
}

/** A query over some values, which gives a row only where they do not fit together. */
export function unlessFitting(ctes: string, values: readonly string[], wrong: string): string {
  const answers = `SELECT ${values.join(',\n  ')}`
  return `${ctes}${ctes === '' ? '' : ' '}SELECT * FROM (${answers}) AS counts WHERE ${wrong}`
}

/** For questions whose answer has a row only where something is wrong. */
export function anyRow(code: MismatchCode, summary: string): Rule['wrongIn'] {
  return (answers) => {
    const last = answers.at(-1)
    const row = last?.kind === 'rows' ? last.rows.at(-1) : undefined
    if (last?.kind !== 'rows' || !row) return undefined
    const details = last.columns.map(({ name }, at) => `${name}: ${row[at] ?? 'NULL'}`).join(', ')
    return { code, summary, details }
  }
}
