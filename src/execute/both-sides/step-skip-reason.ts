import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { describeOutcome } from '../../compare/describe.js'
import {
  findPostgresFeature,
  findSystemColumn,
  isCheckedAtExecute,
  readsPostgresCatalog,
} from '../../compare/dialect.js'
import { isTranslationError } from '../../compare/translation-errors.js'
import type { Gap } from '../../core/gap.js'
import type { Evidence } from '../../core/history.js'
import { LIMITATION } from '../../core/input.js'
import { isSuccess } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'

export type SkipReason = Pick<Gap, 'reason' | 'because'>

/**
 * Returns the reason to skip a statement, or undefined if both sides support it or the case expects
 * it to fail.
 */
export function findStepSkipReason(
  evidence: Evidence,
  stepIndex: number,
  profile: Profile,
): SkipReason | undefined {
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
      return notSent(one.message)
  if (left.kind !== 'error') {
    const isRefused =
      right.kind === 'error' && compareOutcomes(left, right, rules).kind === 'undecided'
    const because = `the subject does not support it: ${describeOutcome(right)}`
    return isRefused ? { reason: 'unsupported', because } : undefined
  }
  const isSame = compareOutcomes(left, right, rules).kind !== 'different'
  if (!isSame && isTranslationError(step.statement, [left, right], profile))
    return notSent(`only its translation fails: ${describeOutcome(left)} ${LIMITATION}`)
  const feature = findPostgresFeature(sql, left)
  if (isSuccess(right)) {
    if (profile.sql === 'postgres' && isCheckedAtExecute(sql, left))
      return notSent('PostgreSQL checks its conflict target only at EXECUTE')
    const more =
      feature ?? findSystemColumn(left) ?? (readsPostgresCatalog(sql, left) ? CATALOG : undefined)
    return more ? notSent(`the subject supports it and DuckDB does not: ${more}`) : undefined
  }
  return isSame && expect === undefined && feature !== undefined
    ? notSent(`it is specific to PostgreSQL, and neither side supports it: ${feature}`)
    : undefined
}

function notSent(because: string): SkipReason {
  return { reason: 'not-sent', because }
}

const CATALOG = "a query of PostgreSQL's catalog"
