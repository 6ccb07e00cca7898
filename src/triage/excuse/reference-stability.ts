import { hasConsequences } from '../../compare/consequences.js'
import { findNondeterministicResults, mergeNondeterministic } from '../../compare/unrepeated.js'
import { discountVariantFailures } from '../../compare/variant-failures.js'
import type { Evidence, History, Unrepeated } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isFatalMismatch } from '../../core/severity.js'
import type { Target } from '../../core/target.js'
import { comparesServers, type Mismatch, mismatchesIn, type Oracle } from '../../core/verdict.js'
import { repeatAsReference } from '../../execute/both-sides/one-side.js'
import { judgeSubject } from '../../execute/both-sides/shared-mismatches.js'
import { judgeWithOracles, type Trial } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { isAbsent } from '../../targets/absent.js'
import type { ReferenceVariant } from '../confirm/investigation.js'
import { findErrorFromOtherClient } from '../explain/blame/diagnosis.js'
import type { FoundMismatch } from '../key/culprit.js'
import { excuseVanished } from './excuses.js'
import { listUpsertOrders } from './upsert-orders.js'

export interface RepeatOptions {
  readonly settings: TrialSettings
  readonly oracles: readonly Oracle[]
  readonly perturbed: readonly ReferenceVariant[]
}

export interface Repetition {
  /** Describes the run for messages: `with one thread`. */
  readonly what: string
  /** Undefined for the reference itself. */
  readonly path?: ReferenceVariant['path']
  readonly target: Target
  readonly history: History
}

/**
 * Reruns the plan on the reference and its variants, then judges the trial without the results that
 * proved nondeterministic. A timestamp or an OID therefore excludes only its own column, and
 * everything else is still compared.
 */
export async function judgeDeterministicResults(
  trial: Trial,
  sides: Sides,
  options: RepeatOptions & { readonly onReruns?: (reruns: readonly Repetition[]) => void },
): Promise<Trial> {
  const { evidence } = trial
  const again = await rerunOnReferences(evidence, sides, options)
  options.onReruns?.(again)
  const repeated = {
    ...evidence,
    unrepeated: collectNondeterministic(again, evidence, sides.profile),
  }
  if (!hasNondeterministicResults(repeated)) return { ...trial, evidence: repeated }
  return excuseVanished(trial, judgeWithOracles(repeated, sides, options.oracles), {
    reason: 'reference-varies',
    evidence: `the reference ran again: ${again.map(({ what }) => what).join(', ')}`,
  })
}

export function hasNondeterministicResults({ unrepeated }: Evidence): boolean {
  return unrepeated !== undefined && unrepeated.answers.length + unrepeated.objects.length > 0
}

/**
 * Either a mismatch that does not depend on nondeterministic reference results, or the reason why
 * it is inconclusive.
 */
export type StabilityResult =
  | { readonly found: FoundMismatch; readonly doubt?: undefined }
  | { readonly found?: undefined; readonly doubt: string }

export async function checkReferenceStability(
  { trial, oracle, mismatch }: FoundMismatch,
  sides: Sides,
  options: RepeatOptions,
): Promise<StabilityResult> {
  // Nodes must agree with each other whether or not the reference is deterministic.
  if (comparesServers(oracle, trial.evidence)) return { found: { trial, oracle, mismatch } }
  const { evidence } = trial
  const error = await findErrorFromOtherClient({ trial, oracle, mismatch }, sides, options.settings)
  if (error)
    return {
      doubt: `step ${(mismatch.stepIndex ?? 0) + 1} fails on the subject, as it does in DuckDB while another client's transaction is open: ${error}`,
    }
  const again = await rerunOnReferences(evidence, sides, options)
  const unrepeated = collectNondeterministic(again, evidence, sides.profile)
  const judge = (subject: History, left: Unrepeated | undefined) =>
    mismatchesIn(judgeSubject(oracle, { ...evidence, subject, unrepeated: left }, sides.profile))
  const isWhole = !hasNondeterministicResults({ ...evidence, unrepeated })
  const left = isWhole ? [mismatch] : judge(evidence.subject, unrepeated)
  const same = left.find(
    (one) =>
      one.mismatch === mismatch.mismatch &&
      one.stepIndex === mismatch.stepIndex &&
      one.facts?.type === mismatch.facts?.type,
  )
  // An oracle may ignore the list of nondeterministic results, so it must also accept the
  // reference's own reruns.
  const doubtful = same ? unrepeated : undefined
  for (const { what, path, history } of same && isFatalMismatch(same) ? [] : again) {
    const differs = judge(history, doubtful).find(
      (one) => !same || !path || mayExplain(one, same, { ...evidence, subject: history }),
    )
    if (differs)
      return { doubt: `the reference does not agree with itself ${what}: ${differs.summary}` }
  }
  if (!same)
    return { doubt: 'the reference does not agree with itself when it runs the plan again' }
  return {
    found: { trial: { ...trial, evidence: { ...evidence, unrepeated } }, oracle, mismatch: same },
  }
}

/** Whether a variant's mismatch is at the same place as the subject's, or may have affected that place. */
function mayExplain(own: Mismatch, ofSubject: Mismatch, evidence: Evidence): boolean {
  const [at = Infinity, subjectAt = Infinity] = [own.stepIndex, ofSubject.stepIndex]
  return at === subjectAt || (at < subjectAt && hasConsequences(own, evidence))
}

export function collectNondeterministic(
  again: readonly Repetition[],
  { plan, reference: first, unrepeated }: Evidence,
  profile: Profile,
): Unrepeated {
  const found = again.map(({ history }) =>
    findNondeterministicResults(plan, { first, again: history }, profile),
  )
  return mergeNondeterministic([...(unrepeated ? [unrepeated] : []), ...found])
}

async function rerunOnReferences(
  evidence: Evidence,
  { reference, profile }: Sides,
  { settings, oracles, perturbed }: RepeatOptions,
): Promise<readonly Repetition[]> {
  const again = {
    what: 'when it runs the plan again',
    path: undefined,
    open: async () => reference,
  }
  // Leave the prepared-statement variant to attribution, because the subject may be configured to
  // behave like DuckDB there. Skip other DuckDB versions and catalogs too: a different result from
  // them does not make the reference unreliable.
  const others = perturbed.filter(({ path }) => path === 'engine' || path === 'optimizer')
  const rerun = async (
    { what, path, open }: ReferenceVariant | typeof again,
    plan: Plan = evidence.plan,
  ): Promise<Repetition> => {
    const target = await open()
    const whole = await repeatAsReference({ ...evidence, plan }, target, {
      settings,
      oracles,
      profile,
    })
    return { what, path, target, history: discountVariantFailures(whole, evidence, profile) }
  }
  const runs = [again, ...others].map((one) => rerun(one))
  await Promise.allSettled(runs) // Let every run finish before the first failure is thrown.
  const all = await Promise.all(runs)
  const what = "with an upsert's rows in another order"
  for (const plan of isAbsent(reference.facts) ? [] : listUpsertOrders(evidence.plan))
    all.push(await rerun({ ...again, what, path: 'engine' }, plan))
  return all
}
