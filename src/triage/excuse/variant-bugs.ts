import { type MismatchKind, mismatchesIn } from '../../core/verdict.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { isSamePlace, recurs } from '../../execute/both-sides/recurrence.js'
import { isStandalone } from '../../execute/both-sides/reference-crash.js'
import { isExcusable } from '../../execute/both-sides/shared-mismatches.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { Attribution } from '../explain/blame/votes.js'
import type { CaseDifference } from '../group/case-difference.js'
import { listCaseDifferences } from '../group/differences.js'
import {
  collectNondeterministic,
  type RepeatOptions,
  type Repetition,
} from './reference-stability.js'

/** An upstream bug that shows as a mismatch between the reference and one of its variants. */
export interface VariantBug {
  /** Holds only that mismatch. Its subject is the side that has the bug. */
  readonly trial: Trial
  readonly sides: Sides
  readonly attribution: Pick<Attribution, 'sentence' | 'targets'>
}

/** Errors are not listed, because an optimizer may skip or reorder an expression that fails. */
const WRONG_RESULTS: ReadonlySet<MismatchKind> = new Set([
  'value',
  'row-count',
  'affected-rows',
  'order',
])

/**
 * Finds a result that the reference repeats, but that both the subject and the reference without its
 * optimizers contradict in the same way. A clock or a random number also changes in the other reruns.
 */
export function findOptimizerBug(
  { evidence, verdicts }: Trial,
  reruns: readonly Repetition[],
  { reference, profile }: Sides,
): VariantBug | undefined {
  const unoptimized = reruns.find(({ path }) => path === 'optimizer')
  const oracle = verdicts.find((one) => one.oracle.judgeEachStep)?.oracle
  if (!unoptimized || !oracle || !isStandalone(evidence.reference)) return undefined
  const others = reruns.filter((one) => one !== unoptimized)
  const unrepeated = collectNondeterministic(others, evidence, profile)
  const expected = { plan: evidence.plan, reference: unoptimized.history, unrepeated }
  const optimized = { ...expected, subject: evidence.reference }
  const ofSubject = oracle.judgeEachStep?.({ ...expected, subject: evidence.subject }, profile)
  const verdict = mismatchesIn(oracle.judge(optimized, profile)).find(
    ({ mismatch, stepIndex = -1 }) =>
      WRONG_RESULTS.has(mismatch) && ofSubject?.[stepIndex]?.kind === 'agree',
  )
  if (!verdict) return undefined
  const { name, version } = reference.facts
  const withoutOptimizers = `${name}${name.includes(':') ? ',' : ':'}perturbed=optimizers`
  return {
    trial: { evidence: optimized, verdicts: [{ oracle, verdict }] },
    sides: { reference: unoptimized.target, subject: reference, profile },
    attribution: {
      sentence: `upstream: standalone DuckDB ${version} returns the subject's result with its optimizers off, so the subject is not at fault`,
      targets: { reference: withoutOptimizers, subject: name },
    },
  }
}

/**
 * Finds the differences that the DuckLake client also shows with a healthy catalog server. The client has
 * separate code for the PostgreSQL protocol, which a reference with a file catalog never runs. If the
 * experiment is cut short, no difference is excused.
 */
export async function findClientBugs(
  differences: readonly CaseDifference[],
  { reference, profile }: Sides,
  { settings, oracles, perturbed }: RepeatOptions,
): Promise<ReadonlyMap<CaseDifference, VariantBug>> {
  const bugs = new Map<CaseDifference, VariantBug>()
  const variant = perturbed.find(({ path }) => path === 'catalog')
  const suspects = differences.filter(({ mismatch }) => isExcusable(mismatch))
  const [first] = suspects
  if (!variant || !first) return bugs
  // The healthy server is slow, so it gets no step after the last difference.
  const { plan } = first.evidence
  const last = Math.max(...suspects.map(({ mismatch }) => mismatch.stepIndex ?? plan.steps.length))
  const upToLast = { ...plan, steps: plan.steps.slice(0, last + 1) }
  await ignoreLossOrInterrupt(async () => {
    const sides = { reference, subject: await variant.open(), profile }
    const trial = await tryPlan(upToLast, sides, oracles, settings)
    const { name, version } = sides.subject.facts
    const attribution = {
      sentence: `upstream: the DuckLake client (${version}) has this bug ${variant.what} too, so the catalog server is not at fault`,
      targets: { reference: reference.facts.name, subject: name },
    }
    for (const same of listCaseDifferences(trial, profile).all) {
      const suspect = suspects.find((one) => isSameDifference(one, same))
      const verdicts = [{ oracle: same.oracle, verdict: same.mismatch }]
      if (suspect)
        bugs.set(suspect, { trial: { evidence: same.evidence, verdicts }, sides, attribution })
    }
  })
  return bugs
}

/** An error's text holds paths, so the key stands for it. */
function isSameDifference(one: CaseDifference, other: CaseDifference): boolean {
  if (one.key.shows !== other.key.shows || one.mismatch.stepIndex !== other.mismatch.stepIndex)
    return false
  const isSame = one.key.kind === 'outcome' ? isSamePlace : recurs
  return isSame({ ...one, trial: one }, { ...other, trial: other })
}
