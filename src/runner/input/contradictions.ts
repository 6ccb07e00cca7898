import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { printInputSql } from '../../cases/import/lost/lost-statement.js'
import { matchesExpectedRows } from '../../cases/import/sqllogictest/expected-rows.js'
import { comparisonAt } from '../../compare/unrepeated.js'
import { clipLine } from '../../core/clip.js'
import type { SourceStatement } from '../../core/input.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { mismatchesIn } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import type { InputFailure } from '../../report/input/input-event.js'
import type { StepResults } from './step-results.js'

const CONTRADICTIONS_MAX = 200
const TEXT_LENGTH_MAX = 60

interface FileRun {
  readonly trial: Trial
  readonly results: StepResults
  readonly profile: Profile
}

/** Lists the records of a test file on which both sides agree with each other, but not with the file. */
export function listContradictions(
  name: string,
  { isTest, sources = [], case: { plan } }: LoadedCase,
  { trial: { evidence, verdicts }, results, profile }: FileRun,
): InputFailure[] {
  if (!isTest) return []
  const indexes = new Map(evidence.plan.steps.map((step, at) => [step, at]))
  const differing = new Set(
    verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map((one) => one.stepIndex),
  )
  const byLine = new Map<number, InputFailure>()
  for (const [at, step] of plan.steps.entries()) {
    const { expected, line = 0 } = sources[at] ?? {}
    const stepIndex = indexes.get(results.findSent(step))
    if (!expected || step.kind !== 'statement' || stepIndex === undefined) continue
    const [ours = [], theirs = []] = [evidence.reference, evidence.subject].map(
      ({ records }) => records[stepIndex]?.outcomes,
    )
    const outcome = ours.at(-1)
    if (!outcome || !isSuccess(outcome) || !isSuccess(theirs.at(-1)) || differing.has(stepIndex))
      continue
    const place = { stepIndex, answer: ours.length - 1, answers: ours.length }
    const { rows, columns = [] } = comparisonAt(evidence, place, profile)
    const isDetermined = /^(?:ordered|ties|bag)$/.test(rows) && columns.length === 0
    const error = explainContradiction(expected, outcome, isDetermined)
    if (error && !byLine.has(line) && byLine.size < CONTRADICTIONS_MAX)
      byLine.set(line, { file: name, line, sql: printInputSql(step.statement.sql), error })
  }
  return [...byLine.values()]
}

function explainContradiction(
  expected: NonNullable<SourceStatement['expected']>,
  outcome: Outcome,
  isDetermined: boolean,
): string | undefined {
  if (expected === 'error') return 'the file expects an error, but the statement succeeds'
  if ('count' in expected) {
    const count = outcome.kind === 'done' ? outcome.affected : undefined
    return (count ?? expected.count) === expected.count
      ? undefined
      : `the file expects ${expected.count} changed rows, but both sides report ${count}`
  }
  if (outcome.kind !== 'rows' || !isDetermined || matchesExpectedRows(expected.rows, outcome))
    return undefined
  const show = (text: string): string => clipLine(text, TEXT_LENGTH_MAX) || 'no rows'
  const actual =
    outcome.rows.length > 0 ? outcome.rows.slice(0, 20).flat().map(String).join(' ') : ''
  return `the file expects ${show(expected.rows)}, but both sides return ${show(actual)}`
}
