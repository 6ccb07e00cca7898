import { EXIT } from '../model/exit-codes.js'
import { findMissingEvidence, formatClaim } from '../report/claims.js'
import type { Claim } from '../report/events.js'
import { escapeInvisible } from '../report/visible.js'
import { printStderrLine } from './lines.js'

/**
 * Ends a command that has no event log. Prints the claims to stderr and returns `exitCode`, except that 0 becomes 3 if a claim
 * was not tested.
 */
export function requireEvidence(
  exitCode: number,
  claims: readonly Claim[],
  { quiet }: { readonly quiet?: boolean } = {},
): number {
  if (!quiet) for (const claim of claims) printStderrLine(formatClaim(claim))
  const missing =
    (exitCode === EXIT.agree || exitCode === EXIT.inconclusive) && findMissingEvidence(claims)
  if (!missing) return exitCode
  printStderrLine(
    `inconclusive: ${escapeInvisible(missing.reason)}\n  next: ${escapeInvisible(missing.next)}`,
  )
  return EXIT.inconclusive
}
