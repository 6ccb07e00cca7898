import {
  agree,
  buildGap,
  compareOutcomes,
  type Determined,
  defineOracle,
  describeDifference,
  determinedBy,
  distinctIgnored,
  type Evidence,
  type History,
  LAKE_ORACLE,
  type Mismatch,
  type Outcome,
  type Prediction,
  type Profile,
  type SqlText,
  statementAt,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { differential } from '../differential/differential.js'
import { judgeAudit } from './audit.js'
import { listIndependentMismatches } from './consequences.js'
import { classifyError, classifyStatement, listOperations } from './describe.js'
import { listSnapshotChecks, parseStep, predictLakeOutcomes } from './predict.js'

export const lakeModel = defineOracle({
  name: LAKE_ORACLE,
  summary:
    'Reads, time travel and the change feed of a DuckLake match plain DuckDB tables that received the same writes.',
  judgesSubjectAlone: true,
  reportsUpstream: true,
  mayMissCanary: true,
  checks: listSnapshotChecks,
  predict: predictLakeOutcomes,
  appliesTo: ({ subject }) => listPredictions(subject).length > 0,
  judge: judgeAgainstLakeModel,
})

function listPredictions({ predictions }: History): readonly Prediction[] {
  return predictions?.get(LAKE_ORACLE) ?? []
}

function judgeAgainstLakeModel(evidence: Evidence, profile: Profile): Verdict {
  const predictions = listPredictions(evidence.subject)
  const skipped = predictions.filter((one) => one.kind === 'unpredicted')
  const ignored = distinctIgnored(
    skipped.map(({ because }) =>
      buildGap('tolerated', 'statement', 'a statement on a lake', because),
    ),
  )
  const byStep = new Map(predictions.map((one) => [one.stepIndex, one]))
  const found = listIndependentMismatches(evidence, (stepIndex) => {
    const prediction = byStep.get(stepIndex)
    return prediction && compareStep(prediction, evidence, profile)
  })
  if (found[0]) {
    const end = findDifferenceFromReference(evidence, profile)
    const own = found.filter(({ stepIndex = 0 }) => stepIndex < end)
    if (own.length > 0) return verdictOf(own, ignored)
    const because =
      'the subject differs from both the model and the reference; see the oracle differential'
    return { kind: 'inconclusive', because, stepIndex: found[0].stepIndex, ignored }
  }
  for (const final of predictions.filter(
    ({ stepIndex }) => stepIndex === evidence.plan.steps.length,
  )) {
    if (final.kind === 'unpredicted')
      return {
        kind: 'inconclusive',
        because: `the model does not know the snapshots: ${final.because}`,
        isOutOfScope: true,
        ignored,
      }
    const wrong = judgeAudit(evidence.subject, final.outcomes, profile)
    if (wrong.length > 0) return verdictOf(wrong, ignored)
  }
  if (skipped.length * 2 <= predictions.length) return agree(ignored)
  const because = `the model skipped most statements: ${skipped.at(-1)?.because}`
  return { kind: 'inconclusive', because, isOutOfScope: true, ignored }
}

/** Returns the first step at which the subject differs from a reference lake, or Infinity. */
function findDifferenceFromReference(evidence: Evidence, profile: Profile): number {
  if (evidence.reference.target.profile !== 'ducklake') return Infinity
  const verdict = differential.judge(evidence, profile)
  return verdict.kind === 'mismatch' ? (verdict.stepIndex ?? Infinity) : Infinity
}

const SYMPTOMS: Readonly<Record<string, string>> = {
  'unexpected-error': 'fails',
  'missing-error': 'succeeds but must fail',
  'wrong-affected-rows': 'changes the wrong number of rows',
  'wrong-column-count': 'returns the wrong columns',
  'wrong-column-name': 'returns the wrong columns',
  'wrong-column-type': 'returns the wrong columns',
}

function compareStep(
  prediction: Prediction,
  { plan, subject }: Evidence,
  profile: Profile,
): Mismatch | undefined {
  const { stepIndex } = prediction
  const sent = statementAt(plan, stepIndex)
  if (prediction.kind !== 'predicted' || !sent) return undefined
  for (const [at, sql] of parseStep(sent).entries()) {
    const [expected, actual] = [prediction.outcomes[at], subject.records[stepIndex]?.outcomes[at]]
    if (!expected || !actual) continue
    // The oracle internal-errors reports those.
    if (actual.kind === 'error' && (expected.kind === 'error' || actual.errorClass === 'internal'))
      continue
    const comparison = chooseComparison(sql, expected)
    const verdict = compareOutcomes(adoptGeneratedColumnNames(expected, actual), actual, {
      comparison,
      profile,
    })
    if (verdict.kind !== 'different') continue
    const { difference } = verdict
    const variant = `${classifyStatement(sql)} ${SYMPTOMS[difference.code ?? ''] ?? 'returns the wrong rows'}`
    const detail = classifyError(actual) ?? classifyError(expected)
    return {
      ...difference,
      kind: 'mismatch',
      mismatch: 'invariant',
      code: 'lake-model',
      facts: {
        variant,
        detail,
        operations: listOperations(plan, stepIndex),
        outcomes: difference.facts?.outcomes,
      },
      stepIndex,
      summary: `DuckLake ${variant}: ${detail ?? describeDifference(difference).replace('the reference', 'the model')}`,
      ignored: [],
    }
  }
  return undefined
}

/** The lake chooses its own row ids, so they are not compared, and neither is anything computed from them. */
function chooseComparison(sql: SqlText, expected: Outcome): Determined {
  // The model has resolved the variables.
  const determined = determinedBy(
    { sql: sql.text.replaceAll(/\bgetvariable\b/gi, 'lower') },
    expected,
  )
  if (expected.kind !== 'rows') return determined
  const index = expected.columns.findIndex(({ name }) => name.toLowerCase() === 'rowid')
  if (index < 0 && !sql.has('ROWID')) return determined
  const because = 'the lake chooses row ids'
  const orderAt = sql.find('ORDER BY')
  const uses = [...sql.tokens.keys()].filter(
    (at) => sql.word(at) === 'ROWID' && (orderAt < 0 || at < orderAt),
  )
  const isOnlyListed = uses.every(
    (at) => /^(?:SELECT|,)$/.test(sql.word(at - 1)) && /^(?:FROM|,)$/.test(sql.word(at + 1)),
  )
  const isWhole = /^(?:ordered|ties|bag)$/.test(determined.rows) && !sql.has('LIMIT')
  if (!isOnlyListed || !isWhole || uses.length > (index < 0 ? 0 : 1))
    return { rows: 'none', because }
  const rules = index < 0 ? [] : [{ index, rule: 'presence' as const }]
  return { rows: 'bag', because, columns: [...(determined.columns ?? []), ...rules] }
}

/** DuckDB names an expression after its text, which differs on the mirror. */
function adoptGeneratedColumnNames(expected: Outcome, actual: Outcome): Outcome {
  if (expected.kind !== 'rows' || actual.kind !== 'rows') return expected
  const columns = expected.columns.map((column, at) => {
    const { name } = actual.columns[at] ?? column
    return name.includes('(') || name.toLowerCase() === column.name.toLowerCase()
      ? { ...column, name }
      : column
  })
  return { ...expected, columns }
}
