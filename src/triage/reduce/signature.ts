import type { History } from '../../core/history.js'
import { isLivenessCheck } from '../../core/liveness-check.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { SYMPTOMS } from '../../core/symptom-text.js'
import { type Mismatch, mismatchesIn } from '../../core/verdict.js'
import { listFirstOracleMismatches, type Trial } from '../../execute/both-sides/trial.js'
import { listStatementKinds, statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import type { FoundMismatch } from '../key/culprit.js'
import { buildKeyOf } from '../key/key.js'
import { getReductionNeeds, hasNeeds, hasOnlyVerbs, type Needs } from '../key/needs.js'
import { type KeyTraits, summarizeOutcome } from '../key/traits.js'

/** What a smaller case must keep: the needs of its mismatch, and the validity of its other statements. */
export interface MismatchSignature extends Pick<KeyTraits, 'verbs' | 'answers' | 'pattern'> {
  readonly oracle: string
  readonly mismatch: Mismatch['mismatch']
  readonly needs: Needs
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

export function buildMismatchSignature(found: FoundMismatch, profile: Profile): MismatchSignature {
  const { oracle, mismatch } = found
  const { evidence } = found.trial
  const blamesReference = (plan: Plan, reference: History) =>
    mismatchesIn(oracle.judge({ plan, reference, subject: reference }, profile)).some(
      (one) => one.mismatch === mismatch.mismatch,
    )
  const isCompared =
    oracle.judgesSubjectAlone && !evidence.concurrent && !isAbsent(evidence.reference.target)
  const key = buildKeyOf(found, profile)
  const { verbs, answers, pattern } = key
  return {
    oracle: oracle.name,
    mismatch: mismatch.mismatch,
    verbs,
    answers,
    pattern,
    needs: getReductionNeeds(key),
    failures: countFailures(evidence.plan, evidence.reference),
    ...(isCompared && !blamesReference(evidence.plan, evidence.reference) && { blamesReference }),
    types: profile.types,
  }
}

/** Reduction journals store this text, so it must not change. */
export function serializeSignature(signature: MismatchSignature): string {
  const { oracle, mismatch, verbs, answers, pattern, failures } = signature
  return JSON.stringify([oracle, mismatch, verbs, answers, pattern, [...failures]])
}

/** Returns the trial's first mismatch with this signature, if any. */
export function findReproducedMismatch(
  trial: Trial,
  signature: MismatchSignature,
): Mismatch | undefined {
  const { plan, reference, concurrent } = trial.evidence
  if (concurrent) {
    // Concurrent clients send different statements in every run, so only the oracle and the kind can be compared.
    const own = trial.verdicts.find(({ oracle }) => oracle.name === signature.oracle)?.verdict
    return own && mismatchesIn(own).find(({ mismatch }) => mismatch === signature.mismatch)
  }
  if (findNewFailures(plan, reference, signature)) return undefined
  return listFirstOracleMismatches(trial).find(
    (one) =>
      one.mismatch.mismatch === signature.mismatch &&
      hasNeeds(signature.needs, buildKeyOf({ ...one, trial }, signature)),
  )?.mismatch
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
  if (signature.verbs.length === 0 || reference.records.length === 0) return true
  return plan.steps.some((step, index) => {
    if (step.kind !== 'statement') return false
    const answer = summarizeOutcome(reference.records[index]?.outcomes.at(-1))
    const isLike = hasOnlyVerbs(listStatementKinds(step.statement.sql), signature.verbs)
    return isLike && wanted.replace(/:.*$/s, '') === answer
  })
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
