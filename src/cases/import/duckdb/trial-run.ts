import type { SourceStatement } from '../../../core/input.js'
import { isSuccess, type Outcome } from '../../../core/outcome.js'
import type { Step } from '../../../core/plan.js'
import { type PrivateMode, withPrivateDatabase } from '../../../targets/duckdb/private-database.js'

/** A step with the input statement that it comes from. */
export interface SourcedStep {
  readonly step: Step
  readonly source: SourceStatement | undefined
}

/** Undoes the translation of steps. */
export function restoreWrittenSteps(steps: readonly SourcedStep[]): readonly SourcedStep[] {
  return steps.flatMap(({ step, source }, at) => {
    if (step.kind !== 'statement' || source?.written === undefined) return { step, source }
    const statement = { ...step.statement, sql: source.written }
    return steps[at - 1]?.source === source ? [] : { step: { ...step, statement }, source }
  })
}

/** Runs steps on a private DuckDB, and returns the input statements that did not succeed. */
export function findFailingStatements(
  steps: readonly SourcedStep[],
  mode: PrivateMode,
  library?: string,
): Promise<ReadonlyMap<SourceStatement, Outcome>> {
  return withPrivateDatabase(
    mode,
    async (run) => {
      const failures = new Map<SourceStatement, Outcome>()
      for (const { step, source } of steps) {
        const outcome = await run(step)
        if (source && outcome && !isSuccess(outcome) && !failures.has(source))
          failures.set(source, outcome)
      }
      return failures
    },
    library,
  )
}
