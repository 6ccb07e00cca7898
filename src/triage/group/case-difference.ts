import { findMismatchOwners, ownsAnyRow } from '../../compare/combination-owners.js'
import type { WrongData } from '../../compare/wrong-data.js'
import type { CombinationLabel } from '../../core/combination.js'
import type { Evidence } from '../../core/history.js'
import type { RequestFailure } from '../../core/known.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { statementAt } from '../../core/plan.js'
import type { Mismatch, Oracle } from '../../core/verdict.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import type { KnownCase } from '../excuse/known/known-case.js'
import type { DifferenceKey } from '../key/key.js'

/** A single mismatch of a trial, with the results that show it. */
export interface CaseDifference {
  readonly oracle: Oracle
  readonly mismatch: Mismatch
  readonly evidence: Evidence
  readonly key: DifferenceKey
  /** The known difference that covers this one, if any. */
  readonly known: KnownCase | undefined
  /**
   * Set for a regression, which has failed the job already. Nothing excuses it, and it repeats only
   * regressions of the same group. Its oracle reports only mismatches that still show it.
   */
  readonly regressionGroup?: string
  /** The regression is a recorded check that no longer executes. No oracle reports it, so it cannot be reduced. */
  readonly isMissingCheck?: boolean
  /** An experiment has shown that any statement fails like this in this form of request. */
  readonly request?: RequestFailure
  /** For a read in a smoke check, the kind of write that it verifies. It repeats only reads after the same kind. */
  readonly verifiedWrite?: string
  /** The statement has a wrong response, and the final state shows that it also left wrong rows. */
  readonly leavesWrongRows?: true
  /** For a final state, the part that this difference stands for. */
  readonly data?: WrongData
  /** With `data`: its name, those of all parts, and the oracle's mismatches that they replace. */
  readonly part?: {
    readonly name: string
    readonly allNames: readonly string[]
    readonly wholes: readonly Mismatch[]
  }
}

/** Many smoke checks end with the same read, so only the statement before it tells their bugs apart. */
export function markVerifiedWrite(difference: CaseDifference): CaseDifference {
  const { stepIndex, mismatch } = difference.mismatch
  if (!stepIndex || (mismatch !== 'row-count' && mismatch !== 'value')) return difference
  const [write, read] = [stepIndex - 1, stepIndex].map(
    (at) => statementAt(difference.evidence.plan, at)?.sql,
  )
  if (!write || !read || isRead(write) || !isRead(read)) return difference
  return { ...difference, verifiedWrite: statementKind(write) }
}

/** The combination of a mismatch's statement or row. A query of a shared table may have the wrong rows of several. */
export function findOwner({
  data,
  evidence,
  mismatch,
}: CaseDifference): CombinationLabel | undefined {
  if (data) return data.owner
  const owners = findMismatchOwners(evidence, mismatch)
  const row = { columns: ['k'], rows: [mismatch[LOCATION]?.row ?? []] }
  return owners.find((one) => ownsAnyRow(one, row)) ?? owners[0]
}
