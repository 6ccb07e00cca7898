import type { Plan } from '../../core/plan.js'
import type { Target } from '../../core/target.js'
import { quoteString } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { getSharedStatementReader } from '../../targets/containment/reader.js'
import { getEvaluator } from '../../targets/duckdb/evaluate.js'
import { getFirstCell } from '../../targets/first-cell.js'
import type { StepResults } from './step-results.js'

/** Marks the skipped statements whose syntax is newer than the guard's grammar. It only parses them. */
export async function markUnknownSyntax(
  { steps }: Plan,
  results: StepResults,
  reference: Target,
): Promise<void> {
  if (!reference.findLibrary) return
  const reader = await getSharedStatementReader()
  for (const step of steps) {
    if (step.kind !== 'statement' || results.get(step).status !== 'skipped') continue
    const { sql, expect = 'ok' } = step.statement
    if (expect !== 'ok' || splitStatements(sql).every(({ text }) => reader.read(text).facts))
      continue
    const evaluate = getEvaluator(await reference.findLibrary())
    const error = await evaluate(`SELECT json_serialize_sql(${quoteString(sql)}) ->> 'error_type'`)
    if (getFirstCell(error) !== 'parser') results.blameGuard(step)
  }
}
