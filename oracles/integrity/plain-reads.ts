import type { Outcome, Row } from '../../src/building-blocks.js'
import type { Constraint } from './catalog.js'

/** A violation in a larger table may remain unverified. */
const ROWS_MAX = 100_000

/** The queries that read a constraint's columns without a filter, join or aggregate that the server could get wrong. */
export function listPlainReads({ table, terms, parent }: Constraint): readonly string[] {
  return [{ table, terms }, ...(parent ? [parent] : [])].map(
    (one) => `SELECT ${one.terms.join(', ')} FROM ${one.table} LIMIT ${ROWS_MAX}`,
  )
}

/** Whether the results of `listPlainReads` have a row that violates the constraint. */
export function showsViolation(
  { kind, parent }: Constraint,
  [own, ofParent]: readonly (Outcome | undefined)[],
): boolean {
  if (own?.kind !== 'rows') return false
  if (kind === 'check') return own.rows.some(([cell]) => /^(?:f|false|0)$/.test(cell ?? ''))
  const keys = listKeys(own.rows)
  if (kind === 'not-null') return keys.length < own.rows.length
  if (!parent) return new Set(keys).size < keys.length
  if (ofParent?.kind !== 'rows' || ofParent.rows.length === ROWS_MAX) return false
  const parents = new Set(listKeys(ofParent.rows))
  return keys.some((key) => !parents.has(key))
}

function listKeys(rows: readonly Row[]): readonly string[] {
  return rows.filter((row) => !row.includes(null)).map((row) => JSON.stringify(row))
}
