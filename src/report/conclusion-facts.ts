import type { FaultState } from '../core/node-control.js'
import type { CaseTables } from './case-tables.js'
import type { CheckSummary } from './checks/check-summary.js'
import type { FileEvidence } from './corpus/corpus-summary.js'
import type { Claim, EventOf } from './events.js'
import type { FindingSummary } from './findings.js'
import type { InputSummary } from './input/input-summary.js'
import type { KnownSummary } from './known.js'

import type { WithReference } from './on-both.js'

export interface LedgerBalance {
  /** The ids of the mismatches that fail the command. */
  readonly unexcused: readonly string[]
  /** The executions and mismatches that have no verdict, which makes the command inconclusive. */
  readonly undecidedCount: number
  readonly cutSteps: number
}

export interface ConclusionFacts extends CaseTables, WithReference {
  readonly ledger: LedgerBalance
  readonly findings: readonly FindingSummary[]
  /** If set, check results decide the verdict, and findings only explain it. */
  readonly checks?: CheckSummary
  readonly unrepaired: readonly FaultState[]
  readonly claims: readonly Claim[]
  readonly corpus?: readonly FileEvidence[]
  readonly input?: InputSummary
  /** The oracles that the user named. */
  readonly requiredOracles?: readonly string[]
  readonly open: readonly unknown[]
  /** Mismatches whose case did not finish. */
  readonly unfollowed: readonly unknown[]
  readonly notRun: readonly Pick<EventOf<'case-not-run'>, 'isLeftOut'>[]
  readonly incidents?: readonly unknown[]
  readonly lost: readonly Pick<EventOf<'target-lost'>, 'target' | 'reason'>[]
  readonly known: readonly KnownSummary[]
  /** Whether an oracle reported the canary; undefined if the run had none. */
  readonly canary: boolean | undefined
}

export function countInconclusive(oracles: CaseTables['oracles']): number {
  return oracles.reduce((total, oracle) => total + oracle.inconclusive, 0)
}

/** The totals count only what was sent, so they cannot show that a part of the input was skipped. */
export function countExecuted(facts: ConclusionFacts) {
  const { input, totals } = facts
  if (!input || input.skipped + input.failedOnBoth + countTranslated(facts) === 0) return totals
  return { statements: input.statements, executedOnBoth: input.compared + input.failedAsExpected }
}

/** The executed statements for which the subject got another text than the input has. */
export function countTranslated({ input }: ConclusionFacts): number {
  return (input?.translated ?? []).reduce((sum, { count }) => sum + count, 0)
}
