/** The parts of a key that compare one execution with another. Neither logs nor known differences store them. */
import { findUnansweredWrite } from '../../compare/consequences.js'
import { volatileCall } from '../../compare/determined/volatile.js'
import type { Evidence } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { isNotSent, type Outcome, showViolation } from '../../core/outcome.js'
import { statementsOf } from '../../core/plan.js'
import type { Mismatch } from '../../core/verdict.js'
import { listStatementKinds } from '../../sql/statement-kind.js'
import { collectCaseFeatures } from './case-features.js'
import { getCulpritSql, moveToBlamedStep } from './culprit.js'
import { simplifySymptom } from './general-symptoms.js'
import { buildMessageTemplate } from './message-template.js'
import { type DifferencePattern, describeOutcomeKind, formatDifferencePattern } from './symptom.js'

/**
 * What makes a mismatch worse or surer than one that otherwise looks the same.
 *
 * - `row`: a row or an object differs, and not only a digest.
 * - `random-value`: nodes differ in a long value of a volatile function. As a small integer, it would often be equal by chance.
 * - `lost-write`: a batch has lost a write, and not only its response.
 */
type Trait = 'row' | 'random-value' | 'lost-write'

export interface KeyTraits {
  /** The kinds of statement in the mismatching text. Empty for the final state. */
  readonly verbs: readonly string[]
  /** Each side's result: `ok` or an error class, plus the message template if the mismatch is about errors. */
  readonly answers: readonly [reference: string, subject: string]
  /** The symptom without the parameters of types. */
  readonly pattern: string
  /** What remains of the symptom if a simpler statement stands in for the mismatching one. */
  readonly standIn: string
  readonly traits: readonly Trait[]
  /** Reads the features of the mismatching statement, which is too slow to do for every mismatch. */
  readonly readFeatures: () => ReadonlySet<string>
}

export function readTraits(
  mismatch: Mismatch,
  evidence: Evidence,
  pattern: DifferencePattern,
): KeyTraits {
  // A server report can arrive after the next statement was sent, so it is tied to none.
  const isReport = mismatch.mismatch === 'server-report'
  const sql = isReport ? '' : getCulpritSql(mismatch, evidence.plan)
  const has: Record<Trait, boolean> = {
    row: !mismatch.facts?.isQueryOnly,
    'random-value': hasRandomValue(mismatch, evidence),
    'lost-write': findUnansweredWrite(evidence, mismatch) !== undefined,
  }
  let features: ReadonlySet<string> | undefined
  return {
    verbs: [...new Set(listStatementKinds(sql))],
    answers: isReport ? ['', ''] : summarizeOutcomes(mismatch, evidence),
    pattern: formatDifferencePattern(pattern),
    standIn: [
      simplifySymptom(pattern) ?? pattern.how,
      ...listErrorMessages(mismatch, evidence),
    ].join('\n'),
    traits: (Object.keys(has) as Trait[]).filter((trait) => has[trait]),
    readFeatures: () => (features ??= readStatementFeatures(mismatch, evidence)),
  }
}

const LONG_VALUE_LENGTH = 8

function hasRandomValue({ mismatch, facts, [LOCATION]: location }: Mismatch, { plan }: Evidence) {
  if (mismatch !== 'nodes' || facts?.effect !== 'changed') return false
  const isLong = location?.row?.some((cell) => (cell?.length ?? 0) >= LONG_VALUE_LENGTH) === true
  return isLong && statementsOf(plan).some(({ sql }) => volatileCall(sql))
}

function summarizeOutcomes(
  { mismatch, stepIndex = -1, facts }: Mismatch,
  { plan, reference, subject }: Evidence,
): readonly [string, string] {
  const isAboutErrors = mismatch === 'outcome' || mismatch === 'error-class'
  const [left = '', right = ''] = [reference, subject].map((history) => {
    const outcomes = history.records[stepIndex]?.outcomes ?? []
    // A malformed message after an error is a second bug. Ignore it, so that the error can be
    // reduced to a simple query.
    const isViolationAfterError =
      isAboutErrors && outcomes.at(-1)?.kind === 'violation' && outcomes.at(-2)?.kind === 'error'
    const outcome = showViolation(outcomes.at(isViolationAfterError ? -2 : -1), facts?.detail)
    return isAboutErrors && outcome?.kind === 'error'
      ? `${summarizeOutcome(outcome)}: ${buildMessageTemplate(outcome.message, plan)}`
      : summarizeOutcome(outcome)
  })
  return [left, right]
}

/** Maps both `rows` and `done` to `ok`, because reduction may remove a RETURNING clause. */
export function summarizeOutcome(outcome: Outcome | undefined): string {
  return describeOutcomeKind(outcome).replace(/^(?:rows|done)$/, 'ok')
}

/** Keeps the identifiers, because a different query may fail similarly for a different reason. */
function listErrorMessages({ stepIndex = -1 }: Mismatch, { reference, subject }: Evidence) {
  const outcomes = [reference, subject].flatMap(({ records }) => records[stepIndex]?.outcomes ?? [])
  return outcomes.flatMap((outcome) =>
    outcome.kind === 'error' && !isNotSent(outcome) ? buildMessageTemplate(outcome.message) : [],
  )
}

function readStatementFeatures(mismatch: Mismatch, { plan, reference }: Evidence) {
  const { stepIndex = -1 } = moveToBlamedStep(mismatch, plan)
  const only = <T>(all: readonly T[]) => all.slice(stepIndex, stepIndex + 1)
  return collectCaseFeatures({ ...plan, steps: only(plan.steps) }, only(reference.records))
}
