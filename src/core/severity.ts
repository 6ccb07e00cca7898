import { INTERNAL_ERROR } from './outcome.js'
import type { Mismatch, MismatchKind } from './verdict.js'

/**
 * Mismatch kinds by their impact on a client, most severe first: lost rows, wrong values, no
 * response, wrong errors, protocol details, types.
 */
const KINDS_BY_SEVERITY: readonly (readonly MismatchKind[])[] = [
  [
    'lost-commit',
    'double-commit',
    'stray-commit',
    'state',
    'invariant',
    'nodes',
    'stale-read',
    'tenant-leak',
  ],
  ['row-count', 'value', 'order', 'affected-rows'],
  ['crash', 'server-report', 'hang', 'stall', 'leak'],
  ['outcome', 'error-class', 'status'],
  ['protocol', 'tag', 'column-names'],
  ['type'],
]

/**
 * Returns 0 for the most severe kinds of mismatch. An unknown kind, from another goldeneye version,
 * ranks last.
 */
export function severityRank(kind: string): number {
  const at = KINDS_BY_SEVERITY.findIndex((kinds) => kinds.some((one) => one === kind))
  return at < 0 ? KINDS_BY_SEVERITY.length : at
}

/**
 * Like `severityRank`, except that a wrong tag found by `commit-protocol` ranks as a lost commit:
 * it tells the client that lost rows were committed.
 */
export function severityRankForOracle(oracle: string, kind: string): number {
  // A wrong catalog row is a wrong result, not damaged data.
  if (oracle === 'introspection') return severityRank('value')
  return severityRank(oracle === 'commit-protocol' && kind === 'tag' ? 'lost-commit' : kind)
}

/** Whether the mismatch is about data: lost rows, or wrong values, row counts or order. */
export function isDataMismatch(kind: string): boolean {
  return kind !== 'tenant-leak' && severityRank(kind) <= severityRank('value')
}

const FATAL_KINDS: readonly MismatchKind[] = ['crash', 'hang', 'server-report']

/** Whether the subject crashed, hung or had an internal error of its own. Only a record of exactly that excuses it. */
export function isFatalMismatch(found: Mismatch): boolean {
  return FATAL_KINDS.includes(found.mismatch) || isNewInternalError(found)
}

/** Whether only the subject fails with DuckDB's internal error. */
export function isNewInternalError({ mismatch, code, reference, subject }: Mismatch): boolean {
  if (code === 'internal-error') return true
  const isOfError = mismatch === 'outcome' || mismatch === 'error-class'
  return isOfError && INTERNAL_ERROR.test(subject) && !INTERNAL_ERROR.test(reference)
}

/** Mismatches of this rank or a less severe one may still be waiting for triage when a run ends. */
export const FIRST_DEFERRABLE_RANK = 3
