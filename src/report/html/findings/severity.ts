import { severityRank } from '../../../core/severity.js'
import type { MismatchKind } from '../../../core/verdict.js'
import { type FindingSummary, rankFindingSeverity } from '../../findings.js'

/** The severity levels, most severe first. Each level extends down to the rank of its `last` kind. */
const LEVELS = [
  { name: 'critical', last: 'invariant' },
  { name: 'high', last: 'crash' },
  { name: 'medium', last: 'outcome' },
] as const satisfies readonly { name: string; last: MismatchKind }[]

export const SEVERITIES = [...LEVELS.map(({ name }) => name), 'low'] as const

export function getSeverity(finding: FindingSummary): (typeof SEVERITIES)[number] {
  const rank = rankFindingSeverity(finding)
  return LEVELS.find(({ last }) => rank <= severityRank(last))?.name ?? 'low'
}
