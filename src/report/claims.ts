import type { GapExtent, GapReason } from '../core/gap.js'
import { sumBy } from './case-tables.js'
import type { Claim, CountedReason } from './events.js'
import { formatCount, pluralize } from './numbers.js'
import { escapeInvisible } from './visible.js'

/** Why a command is inconclusive, and what the user can do about it. */
export interface MissingEvidence {
  readonly reason: string
  readonly next: string
}

/** Gaps with the same cause, added up over a run. */
export interface RunGap extends CountedReason {
  readonly reason: GapReason
  readonly extent: GapExtent
  /** What the user can do about it. */
  readonly next?: string
}

/** The rule for every command that gives a verdict: exit code 0 requires that this returns undefined. */
export function findMissingEvidence(claims: readonly Claim[]): MissingEvidence | undefined {
  const untested = claims.find((claim) => !claim.isOptional && !isTested(claim))
  if (!untested) return undefined
  return {
    reason: `could not verify that ${untested.what} (${formatCounts(untested)})${formatCause(untested)}`,
    next: untested.next ?? 'fix the cause and run the command again',
  }
}

function isTested({ asked, verified, shareMin = 0 }: Claim): boolean {
  return verified > 0 && verified >= asked * shareMin
}

/** Adds up claims with the same `what`, and keeps the last explanation. */
export function mergeClaims(claims: readonly Claim[]): readonly Claim[] {
  return [...Map.groupBy(claims, ({ what }) => what).values()].map((same) => ({
    ...(same.findLast(({ because }) => because !== undefined) ?? (same[0] as Claim)),
    asked: sumBy(same, ({ asked }) => asked),
    verified: sumBy(same, ({ verified }) => verified),
  }))
}

/** Examples: `26 of 26 cases recorded`, `checked whether the results are correct: 24 of 26 cases`. */
export function formatClaim(claim: Claim): string {
  const cause = claim.verified < claim.asked ? formatCause(claim, '; the rest') : ''
  const counts = formatCounts(claim)
  const text = claim.verb ? `${counts} ${claim.verb}` : `checked whether ${claim.what}: ${counts}`
  return escapeInvisible(text + cause)
}

function formatCounts({ verified, asked, unit }: Claim): string {
  return `${formatCount(verified)} of ${pluralize(asked, unit)}`
}

function formatCause({ because }: Claim, prefix = ''): string {
  return because === undefined ? '' : `${prefix}: ${because}`
}
