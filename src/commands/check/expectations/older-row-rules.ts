import { ALLOWED_ROWS_MAX } from '../../../compare/determined/allowed/ties.js'
import { type Evidence, statusBefore } from '../../../core/history.js'
import { statementAt } from '../../../core/plan.js'
import { queryShape } from '../../../sql/query-shape.js'
import { formatCheckId } from './check-result.js'
import type { Change } from './compare.js'
import type { Expectations } from './expectation.js'

/**
 * Earlier releases of format 4 compared neither the header of a COPY nor the pages of a cursor with each other,
 * and found the valid rows of a LIMIT in fewer cases. A later recording has these checks also if they pass.
 */
export function createRowsMask(
  expectations: Expectations,
  evidence: Evidence,
): (change: Change) => boolean {
  return (change) => {
    const { section, name, result } = change
    if (expectations.has(formatCheckId(change)) || !expectations.has(`${section} row-count`))
      return false
    if (name === 'other:header' || name === 'other:repeated-row') return true
    return (
      /^(?:value|format|rows|order|other:(?:allowed|extra|format|wrong-order))/.test(name) &&
      !expectations.has(`${section} other:allowed-rows`) &&
      isNewLookup(evidence, result?.stepIndex ?? -1)
    )
  }
}

function isNewLookup({ plan, reference }: Evidence, stepIndex: number): boolean {
  const { offset, parts = [], cursor } = reference.records[stepIndex]?.allowed ?? {}
  const sql = statementAt(plan, stepIndex)?.sql ?? ''
  if (!reference.records[stepIndex]?.allowed) return false
  const isSortedCursor = cursor !== undefined && /\bORDER\s+BY\b/i.test(sql)
  if (statusBefore(reference, stepIndex) !== 'I' && !isSortedCursor) return true
  const { start = 0, rows = [] } = parts.at(-1) ?? {}
  const hasOffsetParameter = offset !== undefined && queryShape(sql).limit?.offset === undefined
  return hasOffsetParameter || start + rows.length > ALLOWED_ROWS_MAX
}
