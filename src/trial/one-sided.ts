import { compareOutcomes } from '../judge/compare-outcomes.js'
import { describeOutcome } from '../judge/describe.js'
import { findPostgresFeature, readsPostgresCatalog } from '../judge/dialect.js'
import type { Evidence } from '../model/history.js'
import { isSuccess } from '../model/outcome.js'
import type { Plan } from '../model/plan.js'
import type { Profile } from '../model/profile.js'
import type { CountedReason } from '../report/events.js'
import { hasCrashed } from './reference-crash.js'
import type { Sides, Trial } from './trial.js'

/** How often a case is run again at most. A statement may be refused only once those before it are gone. */
const AGAIN_MAX = 8

/** A case that was run without the statements that at least one side does not have. */
export interface SharedTrial {
  readonly trial: Trial
  /** The original indices of the steps that are left. */
  readonly kept: readonly number[]
  /** What was left out, and why. */
  readonly leftOut: readonly CountedReason[]
}

/**
 * Runs a case, and runs it again without the statements that at least one side does not have: what only PostgreSQL's
 * dialect knows, and what the subject says that it does not support. Otherwise one of them could fail a transaction, and
 * nothing after it would be judged. This is the same for every file format, because the answers decide it: two
 * PostgreSQL servers keep their settings.
 */
export async function tryWhatBothHave(
  plan: Plan,
  { profile }: Sides,
  run: (plan: Plan) => Promise<Trial>,
): Promise<SharedTrial> {
  const reasons = new Map<string, number>()
  let kept: readonly number[] = [...plan.steps.keys()]
  let trial = await run(plan)
  for (let again = 0; again < AGAIN_MAX; again += 1) {
    const { evidence } = trial
    if (evidence.concurrent || hasCrashed(evidence.reference)) break
    const because = evidence.plan.steps.map((_, index) => leftOutAt(evidence, index, profile))
    const found = because.filter((reason) => reason !== undefined)
    if (found.length === 0) break
    for (const reason of found) reasons.set(reason, (reasons.get(reason) ?? 0) + 1)
    const isKept = (_: unknown, index: number) => because[index] === undefined
    kept = kept.filter(isKept)
    trial = await run({ ...evidence.plan, steps: evidence.plan.steps.filter(isKept) })
  }
  const leftOut = [...reasons].map(([because, count]) => ({ what: 'statement', because, count }))
  return { trial, kept, leftOut }
}

/** Why a statement is left out; undefined where both sides have it, or a case expects an error of it. */
export function leftOutAt(
  evidence: Evidence,
  stepIndex: number,
  profile: Profile,
): string | undefined {
  const step = evidence.plan.steps[stepIndex]
  const [left, right] = [evidence.reference, evidence.subject].map(({ records }) =>
    records[stepIndex]?.outcomes.at(-1),
  )
  if (step?.kind !== 'statement' || !left || !right) return undefined
  const { sql, expect } = step.statement
  const rules = { comparison: { rows: 'none', because: '' }, profile } as const
  if (left.kind !== 'error') {
    const isRefused =
      right.kind === 'error' && compareOutcomes(left, right, rules).kind === 'undecided'
    return isRefused ? `the subject does not support it: ${describeOutcome(right)}` : undefined
  }
  const feature = findPostgresFeature(sql, left)
  if (isSuccess(right)) {
    const more = feature ?? (readsPostgresCatalog(sql, left) ? CATALOG : undefined)
    return more && `the subject supports it and DuckDB does not: ${more}`
  }
  const isSame = compareOutcomes(left, right, rules).kind !== 'different'
  return isSame && expect === undefined && feature !== undefined
    ? `it is specific to PostgreSQL, and neither side supports it: ${feature}`
    : undefined
}

const CATALOG = "a query of PostgreSQL's catalog"
