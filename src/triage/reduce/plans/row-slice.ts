import type { Row } from '../../../core/outcome.js'
import type { Step } from '../../../core/plan.js'
import { skeleton } from '../../../sql/skeleton.js'
import { isDml } from '../../../sql/statement-classes.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { listLiterals } from '../../../sql/string-value.js'
import { dropEmptyTransactions, getStepSql } from './transactions.js'

/** A value counts as a row's key only if at most this share of the steps mention it. */
const KEY_SHARE_MAX = 0.1

/** Of the writes that differ only in their values, keeps the first, and those that mention the row's key. */
export function sliceToRow(steps: readonly Step[], row: Row): readonly Step[] {
  const values = steps.map(listWrittenValues)
  const isKey = (cell: Row[number]): boolean => {
    const count = values.filter((some) => some?.includes(cell)).length
    return count > 0 && count <= KEY_SHARE_MAX * steps.length
  }
  const key = row.find(isKey) ?? row[0]
  const seen = new Set<string>()
  const kept = steps.filter((step, at) => {
    if (!values[at]) return true
    const form = skeleton(getStepSql(step))
    const isFirst = !seen.has(form)
    seen.add(form)
    return isFirst || values[at].some((value) => value === key)
  })
  return dropEmptyTransactions(kept)
}

/** Returns undefined if the step is not a write. */
function listWrittenValues(step: Step): Row | undefined {
  if (step.kind !== 'statement' || !isDml(statementKind(step.statement.sql))) return undefined
  const { sql, params } = step.statement
  return [...listLiterals(sql), ...params.map(({ text }) => text)]
}
