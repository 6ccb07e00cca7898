import type { AllowedPart } from '../../core/allowed-rows.js'
import type { Assertion } from '../../core/assertion.js'
import type { Evidence } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Column, Row } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { buildAssertion, type Difference, describeRow, describeRows } from '../describe.js'
import { comparisonAt } from '../unrepeated.js'
import { countRows, createRowKey, toComparableParts } from './allowed-rows.js'
import { comparableRows } from './cells.js'

/** What a cursor has returned so far. */
interface Progress {
  /** The position after its last page. */
  readonly end: number
  /** The position of its last group of ties, and how often each row of that group has appeared. */
  readonly start: number | undefined
  readonly used: Map<string, number>
}

/**
 * Asserts that the pages of each cursor together hold no row more often than its query does. Each page has
 * the reference's row count, so a cursor that is read to its end then holds every row. Returns an assertion for each page, by its step.
 */
export function assertCursorPages(
  evidence: Evidence,
  profile: Profile,
): ReadonlyMap<number, Assertion<Difference>> {
  const cursors = new Map<number, Progress>()
  const assertions = new Map<number, Assertion<Difference>>()
  for (const [stepIndex, record] of evidence.reference.records.entries()) {
    const cursor = record.allowed?.cursor
    const page = cursor === undefined ? undefined : readPage(evidence, stepIndex, profile)
    if (cursor === undefined || !page) continue
    const { parts, offset, rows, varying, columns } = page
    const toKey = createRowKey(varying)
    let progress = cursors.get(cursor)
    // A cursor that has moved backward returns rows again.
    if (progress && offset < progress.end) progress = undefined
    let repeated: Difference | undefined
    for (const part of parts) {
      const used = progress && progress.start === part.start ? progress.used : new Map()
      const [counts, own] = [countRows(part.rows, varying), rows.slice(part.from, part.to)]
      const keys = own.map(toKey)
      // A row that only this page has too often is left to the comparison of the page.
      const wasReturned = keys.map((key) => used.has(key) && counts.has(key))
      for (const [at, key] of keys.entries()) {
        used.set(key, (used.get(key) ?? 0) + 1)
        if (wasReturned[at] && used.get(key) > (counts.get(key) ?? 0))
          repeated ??= describeRepeatedRow(own[at] as Row, part, columns)
      }
      progress = { end: offset + part.to, start: part.start, used }
    }
    if (progress) cursors.set(cursor, progress)
    // Any of several rows may be repeated, so the wrong one is not recorded.
    assertions.set(stepIndex, buildAssertion('other:repeated-row', repeated, repeated?.mismatch))
  }
  return assertions
}

/** Returns undefined unless both sides returned a page, and its valid rows are known. */
function readPage(evidence: Evidence, stepIndex: number, profile: Profile) {
  const [left, right] = [evidence.reference, evidence.subject].map(
    ({ records }) => records[stepIndex]?.outcomes[0],
  )
  if (left?.kind !== 'rows' || right?.kind !== 'rows') return undefined
  // Standalone DuckDB has no cursors. It runs a query for each page, which may order ties anew.
  if (right.columns[0]?.type.kind !== 'pg' || right.columns.length !== left.columns.length)
    return undefined
  const comparison = comparisonAt(evidence, { stepIndex, answer: 0, answers: 1 }, profile)
  const { parts, offset, varying } = comparison.allowed ?? {}
  if (comparison.rows !== 'ties' || !parts || offset === undefined) return undefined
  return {
    parts: toComparableParts(parts, [left, right], profile),
    rows: comparableRows({ ...left, rows: [] }, right, profile.types).subject,
    columns: left.columns,
    offset,
    varying,
  }
}

function describeRepeatedRow(row: Row, part: AllowedPart, columns: readonly Column[]): Difference {
  return {
    mismatch: 'value',
    code: 'wrong-value',
    summary: `the cursor has returned (${describeRow(row)}) in an earlier page`,
    reference: `rows that no earlier page had, out of these:\n${describeRows(columns, part.rows)}`,
    subject: describeRows(columns, [row]),
    [LOCATION]: { row },
  }
}
