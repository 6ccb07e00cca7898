import { blocksPass } from '../../../core/gap.js'
import { type Step, statementAt } from '../../../core/plan.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { EventBody } from '../../../report/events.js'
import { listInputGaps } from '../../../report/input/input-gaps.js'
import { summarizeInput } from '../../../report/input/input-summary.js'
import { buildNote } from '../../../report/note.js'
import { accountForFile } from '../../../runner/cases/account-for-file.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { isSample } from './first-run.js'
import type { CheckContext } from './run-checks.js'
import type { SuiteCase } from './suite/suite-folder.js'

/**
 * Applies the evidence rules of `replay` to the corpus file that a case was recorded from. In a
 * suite that is older than these rules, they only warn.
 */
export async function listFileEvents(
  { id: { workload, index }, file, source, isBeforeEvidenceRules }: SuiteCase,
  trial: Trial,
  context: CheckContext,
): Promise<readonly EventBody[]> {
  if (!file) return []
  const plan = { ...file.case.plan, steps: file.case.plan.steps.filter((step) => !isSample(step)) }
  const skipped = source?.skipped ?? {}
  const results = new StepResults()
  results.skipAll(plan, skipped)
  const sent = plan.steps.filter((_, at) => !(at in skipped))
  results.observe(trial.evidence, alignSteps(sent, trial))
  const named = { name: workload, loaded: file }
  const { account, notRun } = await accountForFile(named, { trial, results }, context)
  if (!isBeforeEvidenceRules)
    return notRun ? [account, { type: 'case-not-run', workload, index, ...notRun }] : [account]
  const blocking = listInputGaps(summarizeInput([account])).filter(blocksPass)
  const warnings = [...blocking, ...(notRun ? [notRun] : [])].map(({ because }): EventBody => {
    const detail = `${because}; after the next --update, this makes the job inconclusive`
    return buildNote(workload, detail)
  })
  return [{ ...account, gaps: [] }, ...warnings]
}

/** Returns the file's step for each step of the stored case, which may also have queries that goldeneye added. */
function alignSteps(sent: readonly Step[], { evidence: { plan } }: Trial): (Step | undefined)[] {
  const statements = sent.filter((step) => step.kind === 'statement')
  let next = 0
  return plan.steps.map((_, at) => {
    const step = statements[next]
    if (!step || step.statement.sql.trim() !== statementAt(plan, at)?.sql.trim()) return undefined
    next += 1
    return step
  })
}
