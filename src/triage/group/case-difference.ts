import type { WrongData } from '../../compare/wrong-data.js'
import type { Evidence } from '../../core/history.js'
import { statementAt } from '../../core/plan.js'
import type { Mismatch, Oracle } from '../../core/verdict.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import type { KnownCase } from '../excuse/known/known-case.js'
import type { DifferenceKey } from './identity/difference-key.js'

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
  /** For a read in a smoke check, the kind of write that it verifies. It repeats only reads after the same kind. */
  readonly verifiedWrite?: string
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
