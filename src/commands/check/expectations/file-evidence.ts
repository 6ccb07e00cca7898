import { blocksPass } from '../../../core/gap.js'
import { LIMITATION } from '../../../core/input.js'
import type { Step } from '../../../core/plan.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { EventBody } from '../../../report/events.js'
import type { InputGap } from '../../../report/input/input-event.js'
import { listInputGaps } from '../../../report/input/input-gaps.js'
import { summarizeInput } from '../../../report/input/input-summary.js'
import { buildNote } from '../../../report/note.js'
import { accountForFile } from '../../../runner/cases/account-for-file.js'
import { joinTranslation } from '../../../runner/cases/originals.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { isSample } from './first-run.js'
import type { CheckContext } from './run-checks.js'
import type { RecordedCase, SuiteCase } from './suite/suite-folder.js'

/** The kinds of gap that came with the third version of the translation. Earlier ones did not follow what a log or test lost. */
const DEPENDENCY_RULES = /^(?:dependency|result|invalid|unread|prose|session|storage)$/

/**
 * Applies the evidence rules of `replay` to the corpus file that a case was recorded from. In a
 * suite that is older than these rules, they only warn.
 */
export async function listFileEvents(
  one: SuiteCase & Partial<Pick<RecordedCase, 'expectations'>>,
  trial: Trial,
  context: CheckContext,
): Promise<readonly EventBody[]> {
  const {
    id: { workload, index },
    file,
    source,
    isBeforeEvidenceRules = false,
    old,
  } = one
  // A case that is being recorded has no expectations yet.
  const expectations = one.expectations && (old?.expectations ?? one.expectations)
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
  const isOlder = expectations?.values().next().value?.isBeforeFormat4 === true
  const isFirstTranslation = !one.isUnrecorded && source?.translation === undefined
  const isBeforeDependencies = !one.isUnrecorded && (source?.translation ?? 1) < 3
  const isNewRule = ({ kind, sql, error, isTest }: InputGap): boolean =>
    isBeforeEvidenceRules ||
    (isBeforeDependencies &&
      (isTest
        ? kind === 'queries'
        : file.reading?.form === 'log' && /^(?:load|definition|setting|queries)$/.test(kind))) ||
    (isBeforeDependencies && DEPENDENCY_RULES.test(kind)) ||
    (isFirstTranslation && statementKind(sql) === 'FETCH' && !error.endsWith(LIMITATION)) ||
    (isOlder && /^(?:empty|queries|rewrite)$/.test(kind))
  const { gaps = [] } = account
  const excused = summarizeInput([{ ...account, gaps: gaps.filter(isNewRule) }])
  const blocking = listInputGaps(excused).filter(blocksPass)
  const warnings = [...blocking, ...(notRun && isBeforeEvidenceRules ? [notRun] : [])].map(
    ({ because }): EventBody => {
      const detail = `${because}; after the next --update, this makes the job inconclusive`
      return buildNote(workload, detail)
    },
  )
  const failed: EventBody[] =
    notRun && !isBeforeEvidenceRules ? [{ type: 'case-not-run', workload, index, ...notRun }] : []
  return [{ ...account, gaps: gaps.filter((gap) => !isNewRule(gap)) }, ...failed, ...warnings]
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
