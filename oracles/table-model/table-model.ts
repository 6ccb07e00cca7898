import {
  buildStepGap,
  type Comparison,
  defineOracle,
  duckdbGrammar,
  type Evidence,
  type Gap,
  type History,
  mismatchesIn,
  type Outcome,
  type Prediction,
  type Profile,
  type Step,
  type StepRecord,
  statementsOf,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { differential } from '../differential/differential.js'
import { predictHistory } from './follow.js'

const ORACLE = 'table-model'

export const tableModel = defineOracle({
  name: ORACLE,
  summary:
    'Every write returns the same result as a model of the tables, and leaves the same rows.',
  judgesSubjectAlone: true,
  standsForReference: true,
  mayMissCanary: true,
  predict: async (plan, history, evaluate) => {
    // Lake tables have their own model.
    if (history.target.profile === 'ducklake') return []
    const grammar = await duckdbGrammar()
    return grammar ? predictHistory(plan, history, { grammar, evaluate }) : []
  },
  appliesTo: ({ subject }) => getModelPredictions(subject).some(({ isWrite }) => isWrite),
  judge: judgeAgainstTableModel,
})

function getModelPredictions({ predictions }: History): readonly Prediction[] {
  return predictions?.get(ORACLE) ?? []
}

/** Compares the subject with the model's predictions. A step without a prediction is compared with itself. */
function judgeAgainstTableModel(evidence: Evidence, profile: Profile): Verdict {
  const { subject, plan } = evidence
  const records: StepRecord[] = [...subject.records]
  const steps = [...plan.steps]
  const isRespelled = statementsOf(plan).some(({ spelling }) => spelling !== undefined)
  const unchecked: Gap[] = []
  for (const prediction of getModelPredictions(subject)) {
    const { stepIndex } = prediction
    const record = records[stepIndex]
    if (!record) continue
    if (prediction.kind === 'predicted') {
      const outcomes = prediction.outcomes.map((one, at) =>
        isRespelled ? adoptNameCase(one, record.outcomes[at]) : one,
      )
      records[stepIndex] = { ...record, outcomes }
      steps[stepIndex] = setStepComparison(plan.steps[stepIndex] as Step, prediction.compare)
    } else if (prediction.isWrite)
      unchecked.push({
        ...buildStepGap('tolerated', stepIndex, prediction.because),
        what: 'a write',
      })
  }
  const reference = { ...subject, records }
  const verdict = differential.judge({ plan: { ...plan, steps }, reference, subject }, profile)
  const writeCount = getModelPredictions(subject).filter(({ isWrite }) => isWrite).length
  if (verdict.kind === 'agree' && unchecked.length * 2 > writeCount) {
    const because = `the model skipped ${unchecked.length} of ${writeCount} writes: ${unchecked[0]?.because}`
    return { kind: 'inconclusive', because, ignored: unchecked }
  }
  return { ...rewordForModel(verdict), ignored: unchecked }
}

/** The model reads the SQL before its spelling is varied, so it cannot know the case of a column name. */
function adoptNameCase(predicted: Outcome, actual: Outcome | undefined): Outcome {
  if (predicted.kind !== 'rows' || actual?.kind !== 'rows') return predicted
  const columns = predicted.columns.map((column, at) => {
    const name = actual.columns[at]?.name
    return name?.toLowerCase() === column.name.toLowerCase() ? { ...column, name } : column
  })
  return { ...predicted, columns }
}

/** Rewords a verdict to say "the model" instead of "the reference". */
function rewordForModel(verdict: Verdict): Verdict {
  const reword = (text: string) => text.replaceAll('the reference', 'the model')
  switch (verdict.kind) {
    case 'agree':
      return verdict
    case 'inconclusive':
      return { ...verdict, because: reword(verdict.because) }
    case 'mismatch':
      return verdictOf(
        mismatchesIn(verdict).map((one) => {
          // An unpredicted result is compared with itself, which can only reveal a protocol violation.
          const isBroken = one.mismatch === 'protocol'
          const reference = isBroken ? 'an answer that keeps to the protocol' : one.reference
          return { ...one, summary: reword(one.summary), reference }
        }),
      )
  }
}

function setStepComparison(step: Step, compare: Comparison | undefined): Step {
  if (step.kind !== 'statement' || !compare) return step
  return { ...step, statement: { ...step.statement, compare } }
}
