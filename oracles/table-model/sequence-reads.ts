import type { Sequences } from './model-context.js'
import { advanceSequence } from './new-rows.js'

/** A query that takes exactly one value, and may repeat it with `currval`. */
const ONE_VALUE = /^SELECT nextval\('(\w+)'\) AS \w+(?:, currval\('\1'\) AS \w+)?$/i
/** A query that takes several values. The last is the largest, because the model has only ascending sequences. */
const LAST_VALUE =
  /^SELECT max\(nextval\('(\w+)'\)\) AS \w+ FROM range\(([1-9]\d{0,3})\) AS \w+\(\w+\)$/i

/**
 * Advances the model's sequence, and returns the query with the last value in place of its calls.
 * Undefined for any other statement, or if the value is not known.
 */
export function inlineSequenceValue(sql: string, sequences: Sequences): string | undefined {
  const [, spelled = '', count = '1'] = ONE_VALUE.exec(sql) ?? LAST_VALUE.exec(sql) ?? []
  const name = spelled.toLowerCase()
  if (sequences.get(name)?.next === undefined) return undefined
  const values = Array.from({ length: Number(count) }, () => advanceSequence(sequences, name))
  return sql.replaceAll(/\b\w+\('\w+'\)/g, `CAST(${values.at(-1)} AS BIGINT)`)
}
