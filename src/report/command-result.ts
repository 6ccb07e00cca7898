import { EXIT } from '../core/exit-codes.js'
import { findMissingEvidence } from './claims.js'
import type { SummaryContent, SummaryRow } from './console/summary-layout.js'
import type { Claim } from './events.js'
import type { Masker } from './mask.js'

/** The result of a command that has no event log. */
export interface CommandResult extends Omit<SummaryContent, 'verdict' | 'evidence'> {
  readonly exitCode: number
  readonly claims?: readonly Claim[]
}

/** Makes a result without findings inconclusive if one of its claims was not tested. */
export function requireEvidence(result: CommandResult): CommandResult {
  const { exitCode, conclusion, claims = [] } = result
  const missing =
    (exitCode === EXIT.agree || exitCode === EXIT.inconclusive) && findMissingEvidence(claims)
  if (!missing) return result
  return {
    ...result,
    exitCode: EXIT.inconclusive,
    conclusion: `inconclusive: ${missing.reason}; ${conclusion}`,
    next: missing.next,
  }
}

/** Masks the parts of a result that can quote a server's messages or values. */
export function maskResult<T extends CommandResult>(result: T, mask: Masker): T {
  const rows = result.rows?.map(
    ([label, values, tone]): SummaryRow => [label, values.map((value) => mask(value)), tone],
  )
  return { ...result, conclusion: mask(result.conclusion), rows }
}
