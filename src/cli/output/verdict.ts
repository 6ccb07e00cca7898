import { findMissingEvidence, formatClaim } from '../../report/claims.js'
import type { Claim } from '../../report/events.js'
import { visible } from '../../report/visible.js'
import { EXIT } from '../exit.js'
import { noteLine } from './lines.js'

/**
 * Ends a command that has no event log. Prints the claims to stderr and returns `exitCode`, except that 0 becomes 3 if a claim
 * was not tested.
 */
export function requireEvidence(
  exitCode: number,
  claims: readonly Claim[],
  { quiet }: { readonly quiet?: boolean } = {},
): number {
  if (!quiet) for (const claim of claims) noteLine(formatClaim(claim))
  const missing =
    (exitCode === EXIT.agree || exitCode === EXIT.inconclusive) && findMissingEvidence(claims)
  if (!missing) return exitCode
  noteLine(`inconclusive: ${visible(missing.reason)}\n  next: ${visible(missing.next)}`)
  return EXIT.inconclusive
}
