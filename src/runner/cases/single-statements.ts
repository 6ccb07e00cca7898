import type { Evidence, StepRecord } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { listCombinations, mapStatements, type Plan } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { recountCombinations } from '../../generate/combinations/listed-plan.js'
import { removeVariations } from '../../generate/variations/remove.js'
import { splitStatements } from '../../sql/split.js'

/** The feature of plans that commit as the DuckLake client does. Each of their combinations needs the earlier batches. */
const BATCH_COMMITS = 'commit-batch'

const SUFFIX = ' as single statements'

/** Whether the subject mishandled a batch in a case of DuckLake basics. It gets none if it has rejected batches before. */
export function hasMishandledBatches(evidence: Evidence): boolean {
  const { plan } = evidence
  if (!plan.features.includes(BATCH_COMMITS)) return false
  if (![...listCombinations(plan).keys()].some(({ isBasic }) => isBasic)) return false
  const sent = listSentBatches(evidence)
  return sent.length === 0 || sent.some(({ expected, actual }) => !isAlike(expected, actual))
}

/**
 * Returns a case with each statement sent by itself, and without variations. Its combinations get new names, because they no
 * longer test what the client sends. `evidence` is from a trial of the case.
 */
export function splitBatches(varied: Plan, evidence: Evidence): Plan {
  const plan = removeVariations(varied)
  const sent = listSentBatches(evidence)
  const steps = plan.steps.flatMap((step) => {
    if (step.kind !== 'statement' || !isBatch(step.statement)) return step
    const { expected } = sent.find(({ sql }) => sql === step.statement.sql) ?? {}
    return splitBatch(step.statement, expected).map((statement) => ({ ...step, statement }))
  })
  const features = plan.features.filter((one) => one !== BATCH_COMMITS)
  return recountCombinations(mapStatements({ ...plan, steps, features }, renameCombination))
}

function isBatch({ sql }: Statement): boolean {
  return splitStatements(sql).length > 1
}

function listSentBatches({ plan, reference, subject }: Evidence) {
  return plan.steps.flatMap((step, at) =>
    step.kind === 'statement' && isBatch(step.statement)
      ? { sql: step.statement.sql, expected: reference.records[at], actual: subject.records[at] }
      : [],
  )
}

/** Whether the same statements of a batch succeeded. A batch that was never sent shows nothing. */
function isAlike(expected: StepRecord | undefined, actual: StepRecord | undefined): boolean {
  const [first] = actual?.outcomes ?? []
  if (!actual || (first?.kind === 'unknown' && first.isSent === false)) return true
  return countSuccesses(expected) === countSuccesses(actual)
}

function countSuccesses(record: StepRecord | undefined): number {
  return record?.outcomes.filter(isSuccess).length ?? 0
}

/** A batch that is meant to fail ends with the statement that failed on the reference, as it would for a client. */
function splitBatch(batch: Statement, expected: StepRecord | undefined): readonly Statement[] {
  const texts = splitStatements(batch.sql)
  const translations = batch.postgres === undefined ? undefined : splitStatements(batch.postgres)
  if (translations && translations.length !== texts.length) return [batch]
  const all = texts.map(({ text }, at) => ({
    ...batch,
    sql: text,
    ...(translations && { postgres: translations[at]?.text }),
  }))
  if (batch.expect === 'ok') return all
  if (!expected) return all.map((one) => ({ ...one, expect: undefined }))
  const failedAt = countSuccesses(expected)
  return all
    .slice(0, failedAt + 1)
    .map((one, at) => (at < failedAt ? { ...one, expect: 'ok' } : one))
}

function renameCombination(one: Statement): Statement | undefined {
  const { combination: label } = one
  return (
    label && {
      ...one,
      combination: { ...label, name: label.name + SUFFIX, family: label.family + SUFFIX },
    }
  )
}
