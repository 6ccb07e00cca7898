import { findUnansweredWrite } from '../../../compare/consequences.js'
import { volatileCall } from '../../../compare/determined/volatile.js'
import type { Evidence, History } from '../../../core/history.js'
import type { LossExtent } from '../../../core/known.js'
import { findBlamedStatement, isLivenessCheck } from '../../../core/liveness-check.js'
import type { DataEffect } from '../../../core/mismatch-code.js'
import { LOCATION } from '../../../core/mismatch-location.js'
import { type Outcome, showViolation } from '../../../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import { SYMPTOMS } from '../../../core/symptom-text.js'
import { type Mismatch, mismatchesIn, type Oracle } from '../../../core/verdict.js'
import { listFirstOracleMismatches, type Trial } from '../../../execute/both-sides/trial.js'
import { listStatementKinds, statementKind } from '../../../sql/statement-kind.js'
import { isAbsent } from '../../../targets/absent.js'
import {
  buildDifferencePattern,
  describeOutcomeKind,
  formatDifferencePattern,
} from './difference-pattern.js'
import { buildMessageTemplate, isSameTemplate } from './message-template.js'

export interface FoundMismatch {
  readonly trial: Trial
  readonly oracle: Oracle
  readonly mismatch: Mismatch
}

/**
 * The properties that must stay the same during reduction, so that the reducer does not drift to a
 * different bug. A signature is strict enough to separate two bugs in one case, and omits
 * everything that reduction changes: names, values, columns and rows.
 */
export interface MismatchSignature {
  readonly oracle: string
  readonly mismatch: Mismatch['mismatch']
  /** The statement kinds in the mismatching text, such as `SELECT`. Empty for the end state. */
  readonly verbs: ReadonlySet<string>
  /**
   * Each side's result: `ok` or an error class, plus the message template if the mismatch is about
   * errors.
   */
  readonly answers: readonly [reference: string, subject: string]
  /** How the results differ, without names and values. */
  readonly pattern: string
  /** Set for the violations that one wrong length field can cause. Which one occurs depends on the bytes that follow it. */
  readonly isFraming?: boolean
  /** For a final state, whether it has missing, extra or changed rows. */
  readonly effect?: DataEffect
  /** Set if a row or object differs. A case in which only a digest does has another bug. */
  readonly needsRow?: boolean
  /** Set if nodes differ in a long value. As a small integer, a random value would often be equal by chance. */
  readonly needsLongValue?: boolean
  /** Set if a multi-statement text lost a write. A smaller case must still lose one. */
  readonly discardsWrite?: boolean
  /** A case that only loses its connection does not reproduce a crash of the whole server. */
  readonly lost?: LossExtent
  /** How many statements of each kind fail on the reference. A smaller case must not have more failures. */
  readonly failures: ReadonlyMap<string, number>
  /**
   * Whether the oracle finds the same mismatch in the reference's own results. Set only if it does
   * not in the original case.
   */
  readonly blamesReference?: (plan: Plan, reference: History) => boolean
  /** The types from the subject's profile, used to read its values. */
  readonly types: Profile['types']
}

export function buildMismatchSignature(
  { oracle, mismatch, trial }: FoundMismatch,
  profile: Profile,
): MismatchSignature {
  const { evidence } = trial
  const { types } = profile
  const blamesReference = (plan: Plan, reference: History) =>
    mismatchesIn(oracle.judge({ plan, reference, subject: reference }, profile)).some(
      (one) => one.mismatch === mismatch.mismatch,
    )
  const isCompared =
    oracle.judgesSubjectAlone && !evidence.concurrent && !isAbsent(evidence.reference.target)
  return {
    oracle: oracle.name,
    mismatch: mismatch.mismatch,
    verbs: getMismatchStatementKinds(mismatch, evidence.plan),
    answers: summarizeOutcomes(mismatch, evidence),
    ...summarizePattern(mismatch, evidence, types),
    effect: mismatch.facts?.effect,
    needsRow: !mismatch.facts?.isQueryOnly,
    needsLongValue:
      hasLongValue(mismatch) && statementsOf(evidence.plan).some(({ sql }) => volatileCall(sql)),
    discardsWrite: findUnansweredWrite(evidence, mismatch) !== undefined,
    lost: findLossExtent(mismatch, evidence),
    failures: countFailures(evidence.plan, evidence.reference),
    ...(isCompared && !blamesReference(evidence.plan, evidence.reference) && { blamesReference }),
    types,
  }
}

const LONG_VALUE_LENGTH = 8

function hasLongValue({ mismatch, facts, [LOCATION]: location }: Mismatch): boolean {
  if (mismatch !== 'nodes' || facts?.effect !== 'changed') return false
  return location?.row?.some((cell) => (cell?.length ?? 0) >= LONG_VALUE_LENGTH) === true
}

/** Serializes the finding-specific parts of a signature. Equal findings give equal texts. */
export function serializeSignature(signature: MismatchSignature): string {
  const { oracle, mismatch, verbs, answers, pattern, failures } = signature
  return JSON.stringify([oracle, mismatch, [...verbs], answers, pattern, [...failures]])
}

/** Returns the trial's first mismatch with this signature, if any. */
export function findReproducedMismatch(
  trial: Trial,
  signature: MismatchSignature,
): Mismatch | undefined {
  if (!trial.evidence.concurrent)
    return listFirstOracleMismatches(trial).find(
      (shown) => !differsFromSignature(signature, shown, trial),
    )?.mismatch
  // Concurrent clients send different statements in every run, so only the oracle and the kind can
  // be compared.
  const own = trial.verdicts.find(({ oracle }) => oracle.name === signature.oracle)?.verdict
  return own && mismatchesIn(own).find(({ mismatch }) => mismatch === signature.mismatch)
}

function differsFromSignature(
  signature: MismatchSignature,
  { oracle, mismatch }: { readonly oracle: Oracle; readonly mismatch: Mismatch },
  { evidence }: Trial,
): boolean {
  return (
    oracle.name !== signature.oracle ||
    mismatch.mismatch !== signature.mismatch ||
    (signature.effect !== undefined && mismatch.facts?.effect !== signature.effect) ||
    (signature.needsRow === true && mismatch.facts?.isQueryOnly === true) ||
    (signature.needsLongValue === true && !hasLongValue(mismatch)) ||
    (signature.discardsWrite === true && findUnansweredWrite(evidence, mismatch) === undefined) ||
    (signature.lost === 'server' && findLossExtent(mismatch, evidence) === 'connection') ||
    !isKindSubset(getMismatchStatementKinds(mismatch, evidence.plan), signature.verbs) ||
    !isSameTemplate(summarizeOutcomes(mismatch, evidence).join(), signature.answers.join()) ||
    !isSamePattern(summarizePattern(mismatch, evidence, signature.types), signature) ||
    findNewFailures(evidence.plan, evidence.reference, signature) !== undefined
  )
}

/**
 * Returns the statement kinds that fail more often on the reference than they did in the original
 * case, which means that reduction removed something they need.
 */
export function findNewFailures(
  plan: Plan,
  reference: History,
  { failures }: MismatchSignature,
): ReadonlySet<string> | undefined {
  const now = countFailures(plan, reference)
  const kinds = [...now.keys()].filter((kind) => (now.get(kind) ?? 0) > (failures.get(kind) ?? 0))
  return kinds.length === 0 ? undefined : new Set(kinds)
}

/**
 * Whether any step still gets the reference result that the mismatching step got. Without such a
 * step, the case cannot reproduce the finding.
 */
export function mayReproduce(
  plan: Plan,
  reference: History,
  signature: MismatchSignature,
): boolean {
  // Without the final liveness check, the server would exit during the next candidate.
  if (signature.pattern === SYMPTOMS.exitsAfterResponse)
    return isLivenessCheck(plan, plan.steps.length - 1)
  const [wanted] = signature.answers
  if (signature.verbs.size === 0 || reference.records.length === 0) return true
  return plan.steps.some((step, index) => {
    if (step.kind !== 'statement') return false
    const isLike = isKindSubset(collectStatementKinds(step.statement.sql), signature.verbs)
    return (
      isLike &&
      stripErrorMessage(wanted) === summarizeOutcome(getLastOutcomeOfStep(reference, index))
    )
  })
}

/**
 * Moves a mismatch to the step to blame. If the server exits after a response, that is the answered
 * step, not the one that lost its connection.
 */
export function moveToBlamedStep(mismatch: Mismatch, plan: Plan): Mismatch {
  const stepIndex = mismatch.mismatch === 'crash' && findBlamedStatement(plan, mismatch.stepIndex)
  return typeof stepIndex === 'number' ? { ...mismatch, stepIndex } : mismatch
}

/** Undefined if the mismatch is not a lost connection, or if the state of the server is unknown. */
export function findLossExtent(
  { mismatch, stepIndex = -1 }: Mismatch,
  { subject }: Evidence,
): LossExtent | undefined {
  const last = mismatch === 'crash' ? getLastOutcomeOfStep(subject, stepIndex) : undefined
  if (last?.kind !== 'unknown' || last.isServerDown === undefined) return undefined
  return last.isServerDown ? 'server' : 'connection'
}

export function getCulpritSql({ stepIndex }: { readonly stepIndex?: number }, plan: Plan): string {
  return statementAt(plan, stepIndex)?.sql ?? ''
}

/** A server report can arrive after the next statement was sent, so it is tied to no statement kind. */
export function getMismatchStatementKinds(mismatch: Mismatch, plan: Plan): ReadonlySet<string> {
  if (mismatch.mismatch === 'server-report') return new Set()
  return collectStatementKinds(getCulpritSql(mismatch, plan))
}

function collectStatementKinds(sql: string): ReadonlySet<string> {
  return new Set(listStatementKinds(sql))
}

function isKindSubset(some: ReadonlySet<string>, all: ReadonlySet<string>): boolean {
  return [...some].every((verb) => all.has(verb)) && (some.size > 0 || all.size === 0)
}

const ABOUT_ERRORS = new Set(['outcome', 'error-class'])

function summarizeOutcomes(
  { mismatch, stepIndex, facts }: Mismatch,
  { plan, reference, subject }: Evidence,
): readonly [string, string] {
  if (mismatch === 'server-report') return ['', '']
  const [left, right] = [reference, subject].map((history) => {
    const outcomes = history.records[stepIndex ?? -1]?.outcomes ?? []
    // A malformed message after an error is a second bug. Ignore it, so that the error can be
    // reduced to a simple query.
    const isViolationAfterError =
      ABOUT_ERRORS.has(mismatch) &&
      outcomes.at(-1)?.kind === 'violation' &&
      outcomes.at(-2)?.kind === 'error'
    const outcome = showViolation(outcomes.at(isViolationAfterError ? -2 : -1), facts?.detail)
    const includesMessage = ABOUT_ERRORS.has(mismatch) && outcome?.kind === 'error'
    return includesMessage
      ? `${summarizeOutcome(outcome)}: ${buildMessageTemplate(outcome.message, plan)}`
      : summarizeOutcome(outcome)
  })
  return [left ?? '', right ?? '']
}

function getLastOutcomeOfStep({ records }: History, stepIndex: number): Outcome | undefined {
  return records[stepIndex]?.outcomes.at(-1)
}

/** Maps both `rows` and `done` to `ok`, because reduction may remove a RETURNING clause. */
function summarizeOutcome(outcome: Outcome | undefined): string {
  return describeOutcomeKind(outcome).replace(/^(?:rows|done)$/, 'ok')
}

function stripErrorMessage(answered: string): string {
  return answered.replace(/:.*$/s, '')
}

function countFailures(plan: Plan, reference: History): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { stepIndex, outcomes } of reference.records) {
    const step = plan.steps[stepIndex]
    const failed = outcomes.some(({ kind }) => kind === 'error' || kind === 'unknown')
    if (step?.kind !== 'statement' || !failed) continue
    const kind = statementKind(step.statement.sql)
    counts.set(kind, (counts.get(kind) ?? 0) + 1)
  }
  return counts
}

type PatternSummary = Pick<MismatchSignature, 'pattern' | 'isFraming'>

function summarizePattern(
  mismatch: Mismatch,
  evidence: Evidence,
  types: Profile['types'],
): PatternSummary {
  const whole = buildDifferencePattern(evidence, mismatch, types)
  const isFraming = whole.violation === 'wrong-length' || whole.violation === 'unknown-message'
  return { pattern: formatDifferencePattern(whole), ...(isFraming && { isFraming }) }
}

function isSamePattern(one: PatternSummary, other: PatternSummary): boolean {
  return one.isFraming ? other.isFraming === true : one.pattern === other.pattern
}
