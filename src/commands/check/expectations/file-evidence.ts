import type { Step } from '../../../core/plan.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { EventBody } from '../../../report/events.js'
import { accountForFile } from '../../../runner/cases/account-for-file.js'
import { joinTranslation } from '../../../runner/cases/originals.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { splitStatements } from '../../../sql/split.js'
import { isSample } from './first-run.js'
import type { CheckContext } from './run-checks.js'
import type { SuiteCase } from './suite/suite-folder.js'

/** Applies the evidence rules of `replay` to the corpus file that a case was recorded from. */
export async function listFileEvents(
  { id: { workload, index }, file, source }: SuiteCase,
  trial: Trial,
  context: CheckContext,
): Promise<readonly EventBody[]> {
  if (!file) return []
  const plan = { ...file.case.plan, steps: file.case.plan.steps.filter((step) => !isSample(step)) }
  const skipped = source?.skipped ?? {}
  const results = new StepResults()
  results.skipAll(plan, skipped)
  for (const [at, step] of plan.steps.entries()) {
    const rejection = source?.unstored?.[at]
    if (rejection !== undefined) results.reject(step, rejection)
  }
  const sent = plan.steps.filter((_, at) => !(at in skipped))
  alignSteps(sent, trial, results)
  results.observe(trial.evidence)
  const named = { name: workload, loaded: file }
  const { account, notRun } = await accountForFile(named, { trial, results }, context)
  return notRun ? [account, { type: 'case-not-run', workload, index, ...notRun }] : [account]
}

/** Gives each step of the file the result of its stored step. A stored case may also have queries that goldeneye added, and one original for several steps. */
function alignSteps(
  sent: readonly Step[],
  { evidence: { plan } }: Trial,
  results: StepResults,
): void {
  const statements = sent.filter((step) => step.kind === 'statement')
  let next = 0
  for (const stored of plan.steps) {
    if (stored.kind !== 'statement') continue
    const { sql, isOriginal } = stored.statement
    const parts = statements.slice(next, next + (isOriginal ? splitStatements(sql).length : 1))
    if (joinTranslation(parts.map(({ statement }) => statement.sql)).trim() !== sql.trim()) continue
    for (const part of parts) results.replace(part, stored)
    next += parts.length
  }
}
