import type { Evidence, InternalLoss } from '../../../core/history.js'
import type { CaseId } from '../../../core/plan.js'
import type { Ledger } from '../../../execute/both-sides/ledger.js'
import type { JudgedMismatch } from '../../../execute/both-sides/trial.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import type { NotRunReason } from '../../../runner/cases/prepare-cases.js'
import type { InputLedger } from '../../../runner/input/input-ledger.js'
import type { Investigation } from '../../../triage/confirm/investigation.js'
import type { KnownDifferences } from '../../../triage/excuse/known/known-differences.js'
import type { FileLog } from './file-log.js'
import type { Totals } from './totals.js'

export interface WindowDifference extends JudgedMismatch {
  readonly evidence: Evidence
  readonly line: number
}

export interface WindowReplayContext {
  readonly from: CaseId
  readonly sides: Sides
  readonly investigation: Investigation
  readonly known: KnownDifferences
  readonly log: FileLog
  readonly totals: Totals
  readonly ledger: InputLedger
  readonly observations: Ledger
  /** Set for the volatile variant, which compares only the nodes. */
  readonly isVariant?: boolean
  readonly takeInternalLoss?: () => InternalLoss | undefined
  /** Called for each step that makes the file inconclusive. */
  readonly onVacuous: (reason: NotRunReason) => void
  readonly windowSteps?: number
  readonly onProgress: (progress: WindowsProgress) => void
  readonly remark: (text: string) => void
  /** Called for each conclusive statement mismatch, in file order. */
  readonly differs?: (difference: WindowDifference) => void
}

export interface WindowsProgress {
  readonly statements: number
  readonly share: number
  readonly line: number
  readonly findings: number
}
