import { SYMPTOMS } from '../../compat/symptoms.js'
import { answeredBefore, isLivenessCheck } from '../../model/after-answer.js'
import type { Evidence, History } from '../../model/history.js'
import type { Outcome } from '../../model/outcome.js'
import { type Plan, statementAt } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import { type Mismatch, mismatchesIn, type Oracle } from '../../model/verdict.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import { mismatchesOf, type Trial } from '../../trial/trial.js'
import {
  answerKind,
  differencePattern,
  differencePatternText,
  withoutStrayBytes,
} from './difference-pattern.js'
import { isSameTemplate, messageTemplate } from './message-template.js'

export interface FoundMismatch {
  readonly trial: Trial
  readonly oracle: Oracle
  readonly mismatch: Mismatch
}

/**
 * What must stay the same while a case is reduced, so that the reduction does not end at another finding. It is strict
 * enough to tell two bugs of one case apart, and leaves out everything that reduction changes: names, values, columns
 * and rows.
 */
export interface MismatchSignature {
  readonly oracle: string
  readonly mismatch: Mismatch['mismatch']
  /** The kinds of the statements in the text with the mismatch, such as `SELECT`; empty for the end state. */
  readonly verbs: ReadonlySet<string>
  /** Each side's answer: `ok`, or the class of an error, with its message where the errors are what differs. */
  readonly answers: readonly [reference: string, subject: string]
  /** How the answers differ, without names and values. */
  readonly pattern: string
  /** How often statements of each kind fail on the reference. In a smaller case no more of them may fail. */
  readonly failures: ReadonlyMap<string, number>
  /** Whether the oracle finds the same mismatch in the reference's answers. Set only where it does not in the original case. */
  readonly blamesReference?: (plan: Plan, reference: History) => boolean
  /** The types of the subject's profile, by which its values are read. */
  readonly types: Profile['types']
}

export function signatureOf(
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
    verbs: verbsAt(mismatch, evidence.plan),
    answers: answersOf(mismatch, evidence),
    pattern: patternOf(mismatch, evidence, types),
    failures: failuresOf(evidence.plan, evidence.reference),
    ...(isCompared && !blamesReference(evidence.plan, evidence.reference) && { blamesReference }),
    types,
  }
}

/** The parts of a signature that depend on the finding, as one text. It is equal for equal findings. */
export function signatureText(signature: MismatchSignature): string {
  const { oracle, mismatch, verbs, answers, pattern, failures } = signature
  return JSON.stringify([oracle, mismatch, [...verbs], answers, pattern, [...failures]])
}

/** The first mismatch of the trial with this signature; undefined where there is none. */
export function showsAgain(trial: Trial, signature: MismatchSignature): Mismatch | undefined {
  if (!trial.evidence.concurrent)
    return mismatchesOf(trial).find((shown) => !differsFrom(signature, shown, trial))?.mismatch
  // No two runs of clients have the same statements, so only the oracle and the kind can be compared.
  const own = trial.verdicts.find(({ oracle }) => oracle.name === signature.oracle)?.verdict
  return own?.kind === 'mismatch' && own.mismatch === signature.mismatch ? own : undefined
}

function differsFrom(
  signature: MismatchSignature,
  { oracle, mismatch }: { readonly oracle: Oracle; readonly mismatch: Mismatch },
  { evidence }: Trial,
): boolean {
  return (
    oracle.name !== signature.oracle ||
    mismatch.mismatch !== signature.mismatch ||
    !isPartOf(verbsAt(mismatch, evidence.plan), signature.verbs) ||
    !isSameTemplate(answersOf(mismatch, evidence).join(), signature.answers.join()) ||
    withoutStrayBytes(patternOf(mismatch, evidence, signature.types)) !==
      withoutStrayBytes(signature.pattern) ||
    failsAnew(evidence.plan, evidence.reference, signature) !== undefined
  )
}

/**
 * The kinds of statements that fail more often on the reference than in the original case. Then the reduction has
 * removed something that they need.
 */
export function failsAnew(
  plan: Plan,
  reference: History,
  { failures }: MismatchSignature,
): ReadonlySet<string> | undefined {
  const now = failuresOf(plan, reference)
  const kinds = [...now.keys()].filter((kind) => (now.get(kind) ?? 0) > (failures.get(kind) ?? 0))
  return kinds.length === 0 ? undefined : new Set(kinds)
}

/**
 * Whether the reference still answers any step as it answered the one with the mismatch. Without such a step the case
 * cannot show the finding.
 */
export function mayShow(plan: Plan, reference: History, signature: MismatchSignature): boolean {
  // Without the pause, the server would end during the next candidate.
  if (signature.pattern === SYMPTOMS.exitsAfterResponse)
    return isLivenessCheck(plan, plan.steps.length - 1)
  const [wanted] = signature.answers
  if (signature.verbs.size === 0 || reference.records.length === 0) return true
  return plan.steps.some((step, index) => {
    if (step.kind !== 'statement') return false
    const isLike = isPartOf(verbsOf(step.statement.sql), signature.verbs)
    return isLike && withoutMessage(wanted) === answer(lastOutcome(reference, index))
  })
}

/** The mismatch at the step that identifies it: for a server that ends after an answer, that is the answered one. */
export function asBlamed(mismatch: Mismatch, plan: Plan): Mismatch {
  const stepIndex = mismatch.mismatch === 'crash' && answeredBefore(plan, mismatch.stepIndex)
  return typeof stepIndex === 'number' ? { ...mismatch, stepIndex } : mismatch
}

export function culprit({ stepIndex }: { readonly stepIndex?: number }, plan: Plan): string {
  return statementAt(plan, stepIndex)?.sql ?? ''
}

/** A server may report something when the next statement is already there, so that none is decisive. */
function verbsAt(mismatch: Mismatch, plan: Plan): ReadonlySet<string> {
  if (mismatch.mismatch === 'server-report') return new Set()
  return verbsOf(culprit(mismatch, plan))
}

function verbsOf(sql: string): ReadonlySet<string> {
  return new Set(splitStatements(sql).map(({ text }) => statementKind(text)))
}

function isPartOf(some: ReadonlySet<string>, all: ReadonlySet<string>): boolean {
  return [...some].every((verb) => all.has(verb)) && (some.size > 0 || all.size === 0)
}

const ABOUT_ERRORS = new Set(['outcome', 'error-class'])

function answersOf(
  { mismatch, stepIndex }: Mismatch,
  { plan, reference, subject }: Evidence,
): readonly [string, string] {
  if (mismatch === 'server-report') return ['', '']
  const [left, right] = [reference, subject].map((history) => {
    const outcomes = history.records[stepIndex ?? -1]?.outcomes ?? []
    // A broken message after an error is a second fault. It is ignored, so that the error can be reduced to a simple query.
    const isBehindError =
      ABOUT_ERRORS.has(mismatch) &&
      outcomes.at(-1)?.kind === 'violation' &&
      outcomes.at(-2)?.kind === 'error'
    const outcome = outcomes.at(isBehindError ? -2 : -1)
    const isTold = ABOUT_ERRORS.has(mismatch) && outcome?.kind === 'error'
    return isTold
      ? `${answer(outcome)}: ${messageTemplate(outcome.message, plan)}`
      : answer(outcome)
  })
  return [left ?? '', right ?? '']
}

function lastOutcome({ records }: History, stepIndex: number): Outcome | undefined {
  return records[stepIndex]?.outcomes.at(-1)
}

/** `rows` and `done` are both `ok`, because the reduction may remove a RETURNING. */
function answer(outcome: Outcome | undefined): string {
  return answerKind(outcome).replace(/^(?:rows|done)$/, 'ok')
}

function withoutMessage(answered: string): string {
  return answered.replace(/:.*$/s, '')
}

function failuresOf(plan: Plan, reference: History): ReadonlyMap<string, number> {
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

function patternOf(mismatch: Mismatch, evidence: Evidence, types: Profile['types']): string {
  return differencePatternText(differencePattern(evidence, mismatch, types))
}
