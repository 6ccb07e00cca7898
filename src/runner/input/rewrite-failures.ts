import {
  findFailingStatements,
  restoreWrittenSteps,
  type SourcedStep,
} from '../../cases/import/duckdb/trial-run.js'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import type { Target } from '../../core/target.js'
import { isRead } from '../../sql/statement-kind.js'
import { attachesExistingFile } from '../../targets/user-files.js'
import type { StepResults } from './step-results.js'

/**
 * Marks the statements that failed on both sides only because goldeneye changed the input: on a
 * private DuckDB, they succeed as written and fail as rewritten.
 */
export async function markRewriteFailures(
  { case: { plan }, sources }: LoadedCase,
  results: StepResults,
  reference: Target,
): Promise<void> {
  if (!sources || plan.clients) return
  const hasFailed = ({ step, source }: SourcedStep): boolean =>
    step.kind === 'statement' &&
    source !== undefined &&
    !source.mayFail &&
    (step.statement.expect ?? 'ok') === 'ok' &&
    results.get(step).status === 'failed'
  const isSetup = ({ step }: SourcedStep): boolean =>
    step.kind !== 'statement' ||
    (results.get(step).status !== 'skipped' && !isRead(step.statement.sql))
  const all = plan.steps.map((step, at) => ({ step, source: sources[at] }))
  const steps = all
    .slice(0, all.findLastIndex(hasFailed) + 1)
    .filter((one) => hasFailed(one) || isSetup(one))
  if (steps.length === 0) return
  const library = await reference.findLibrary?.()
  const asWritten = await findFailingStatements(
    restoreWrittenSteps(steps).map(attachCopy),
    'as-written',
    library,
  )
  if (steps.filter(hasFailed).every(({ source }) => source && asWritten.has(source))) return
  const rewritten = await findFailingStatements(steps, 'guarded', library)
  for (const { step, source } of steps) {
    if (!source) continue
    // The original lacks this statement's effect, so its later results prove nothing.
    if (source.written !== undefined && asWritten.has(source) && !rewritten.has(source)) return
    if (
      hasFailed({ step, source }) &&
      !asWritten.has(source) &&
      rewritten.get(source)?.kind === 'error'
    )
      results.blameRewriting(step)
  }
}

/** As written, the script sees the tables of an existing database. Only a read-only one is copied. */
function attachCopy({ step, source }: SourcedStep): SourcedStep {
  if (step.kind !== 'statement' || !attachesExistingFile(step.statement.sql))
    return { step, source }
  const sql = `${step.statement.sql.replace(/\([^()]*\)$/, '')} (READ_ONLY)`
  return { step: { ...step, statement: { ...step.statement, sql } }, source }
}
