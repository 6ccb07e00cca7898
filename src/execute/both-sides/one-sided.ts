import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { describeOutcome } from '../../compare/describe.js'
import { findPostgresFeature, readsPostgresCatalog } from '../../compare/dialect.js'
import type { Evidence } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { CountedReason } from '../../report/events.js'
import { hasCrashed } from './reference-crash.js'
import type { Trial } from './trial.js'
import type { Sides } from './trial-settings.js'

/** Maximum number of reruns. Removing a statement can reveal that a later one is unsupported too. */
const RERUNS_MAX = 8

/** A trial of a case without the statements that either side does not support. */
export interface SharedTrial {
  readonly trial: Trial
  /** The original indices of the remaining steps. */
  readonly kept: readonly number[]
  /** The skipped statements, counted by reason. */
  readonly leftOut: readonly CountedReason[]
}

/**
 * Runs a case, then reruns it without the statements that either side does not support:
 * PostgreSQL-only syntax, and anything the subject reports as unsupported. Otherwise such a
 * statement could abort a transaction and hide everything after it. The results decide what is
 * skipped, not the file format, so a comparison of two PostgreSQL servers keeps their SET
 * statements.
 */
export async function trySupportedStatements(
  plan: Plan,
  { profile }: Sides,
  run: (plan: Plan) => Promise<Trial>,
): Promise<SharedTrial> {
  const reasons = new Map<string, number>()
  let kept: readonly number[] = [...plan.steps.keys()]
  let trial = await run(plan)
  for (let again = 0; again < RERUNS_MAX; again += 1) {
    const { evidence } = trial
    if (evidence.concurrent || hasCrashed(evidence.reference)) break
    const because = evidence.plan.steps.map((_, index) =>
      findStepSkipReason(evidence, index, profile),
    )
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

/**
 * Returns the reason to skip a statement, or undefined if both sides support it or the case expects
 * it to fail.
 */
export function findStepSkipReason(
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
  // Only one side executed it, for example because the other has no access to a file.
  for (const [one, other] of [
    [left, right],
    [right, left],
  ])
    if (one?.kind === 'error' && one.errorClass === 'not-sent' && isSuccess(other))
      return one.message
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
