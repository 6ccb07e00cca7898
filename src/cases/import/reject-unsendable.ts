import { UsageError } from '../../core/errors.js'
import { COLUMNS_MAX, formatLimit } from '../../core/limits.js'
import type { Step } from '../../core/plan.js'
import { countWidestColumnList } from '../../sql/column-count.js'

/**
 * Rejects statements with a NUL character, which the protocol cannot send, or with so many columns
 * that DuckDB would need gigabytes.
 */
export function rejectUnsendable({ steps, lines }: StepsWithLines, fileName: string): void {
  for (const [index, step] of steps.entries()) {
    if (step.kind !== 'statement') continue
    const { sql, postgres = '' } = step.statement
    const place = `${fileName}:${lines?.[index] ?? 1}`
    if (sql.includes('\0') || postgres.includes('\0'))
      throw new UsageError(
        `${place}: this statement contains a NUL byte.`,
        "Remove it; write a value that contains NUL as 'a' || chr(0).",
      )
    // Each column takes at least two characters, including its comma.
    const columns = sql.length > 2 * COLUMNS_MAX ? countWidestColumnList(sql) : 0
    if (columns > COLUMNS_MAX)
      throw new UsageError(
        `${place}: this statement names ${formatLimit(columns)} columns, and the limit is ${formatLimit(COLUMNS_MAX)}.`,
        'Split it into several statements.',
      )
  }
}

interface StepsWithLines {
  readonly steps: readonly Step[]
  readonly lines?: readonly number[]
}
