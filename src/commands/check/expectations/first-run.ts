import { printCase } from '../../../cases/case-file.js'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import type { Plan, Step } from '../../../core/plan.js'
import { runFile } from '../../../runner/cases/run-file.js'
import { withFullTimeout } from './check-case.js'
import { parseStepIndex } from './check-result.js'
import type { Expectations } from './expectation.js'
import { type CheckContext, type CheckedRun, toCheckedRun } from './run-checks.js'
import type { RecordedCase, SuiteCase } from './suite/suite-folder.js'

/**
 * Runs a corpus file as `replay` does, and returns the case without the statements that only one
 * side supports. A statement that the server supported when the file was last recorded is never
 * skipped, because its rejection is a regression.
 */
export async function runUnrecordedFile<Case extends SuiteCase>(
  one: Case,
  file: LoadedCase,
  context: CheckContext,
): Promise<{ readonly one: Case; readonly run: CheckedRun }> {
  const recorded = new Set(one.old?.plan.steps.map((step) => printStep(one.plan, step)))
  const mustRun = (step: Step): boolean => recorded.has(printStep(one.plan, step))
  const { trial, skipped, sent, findRejection } = await runFile(
    file,
    withFullTimeout(context),
    mustRun,
  )
  const plan = { ...one.plan, steps: sent.map(({ step }) => step) }
  // The file is stored by its own steps, without the queries that goldeneye added.
  const own = [...one.plan.steps.entries()].filter(([, step]) => !isSample(step))
  const entries = own.flatMap(([at], index) => (skipped[at] ? [[index, skipped[at]]] : []))
  const unstored = own.flatMap(([at], index) => {
    const rejection = file.sources?.[at]?.original?.hasOwnStorage && findRejection(at)
    return rejection ? [[index, rejection]] : []
  })
  const source = one.source && {
    ...one.source,
    skipped: Object.fromEntries(entries),
    ...(unstored.length > 0 && { unstored: Object.fromEntries(unstored) }),
  }
  return { one: { ...one, plan, source }, run: toCheckedRun(trial, context) }
}

/** The recorded results still apply to the steps before the first edit, and so do the failures at the end. */
export function keepUnchangedSteps(
  { plan: old, expectations }: RecordedCase,
  plan: Plan,
): Expectations {
  const edited = old.steps.findIndex(
    (step, at) => printStep(plan, step) !== printStep(plan, plan.steps[at]),
  )
  return new Map(
    [...expectations].filter(([, one]) => {
      const at = parseStepIndex(one)
      return at === undefined ? one.status !== 'pass' : edited < 0 || at < edited
    }),
  )
}

function printStep(plan: Plan, step: Step | undefined): string {
  return printCase({ header: {}, plan: { ...plan, steps: step ? [step] : [] } })
}

export function isSample(step: Step): boolean {
  return step.kind === 'statement' && step.statement.isSample === true
}
