import { hasInjectedFault } from '../../compare/unread-state.js'
import { findRootCause } from '../../core/diagnosis.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { InvestigationResult } from '../confirm/investigation.js'
import type { Finding } from './finding.js'
import type { WaitingDifference } from './queue.js'

/** A summary shows the SQL of at least this many findings. */
const LEADING_FINDINGS = 5
/** A case with more steps is too long to print and paste. */
const SHORT_CASE_STEPS = 7

/** A finding that is confirmed and reported, but not reduced. */
export interface PendingReduction {
  readonly finding: Finding
  readonly waiting: WaitingDifference
}

/** Where a finding that fails the run stands in the reports. */
export interface FindingPlace {
  readonly group: string
  /** 0 for the most harmful. */
  readonly harm: number
  readonly isReduced?: boolean
}

/** The findings that wait for their reduction until every other finding is confirmed. */
export class Reductions {
  private readonly pending = new Map<string, PendingReduction>()
  /** The groups that have had a turn. Their reduced case may have been no better. */
  private readonly tried = new Set<string | undefined>()

  constructor(private readonly places: ReadonlyMap<string, FindingPlace>) {}

  get size(): number {
    return this.pending.size
  }

  /** Whether a finding is of little use until it is reduced. */
  get hasUrgent(): boolean {
    return [...this.pending.values()].some((one) => this.isUrgent(one))
  }

  /** Whether a group has no reduced example yet, and reducing one repeats no fault. */
  get hasNewGroup(): boolean {
    return [...this.pending.values()].some((one) => this.isFirstOfGroup(one))
  }

  get mayInjectFault(): boolean {
    return [...this.pending.values()].some(({ finding }) =>
      hasInjectedFault(finding.trial.evidence),
    )
  }

  add(one: PendingReduction): void {
    if (!this.pending.has(one.finding.id)) this.pending.set(one.finding.id, one)
  }

  /** Urgent findings go first, and every group gets its turn before any gets another. Harm decides the rest. */
  take(): PendingReduction | undefined {
    const rank = (one: PendingReduction) =>
      this.isUrgent(one) ? 0 : this.isFirstOfGroup(one) ? 1 : 2
    const harm = ({ finding }: PendingReduction) => this.places.get(finding.id)?.harm ?? 0
    const [next] = [...this.pending.values()]
      .map((one) => ({ one, rank: rank(one), harm: harm(one) }))
      .sort((a, b) => a.rank - b.rank || a.harm - b.harm)
    if (!next) return undefined
    this.pending.delete(next.one.finding.id)
    this.tried.add(this.places.get(next.one.finding.id)?.group)
    return next.one
  }

  private isFirstOfGroup({ finding }: PendingReduction): boolean {
    const group = this.places.get(finding.id)?.group
    return (
      !hasInjectedFault(finding.trial.evidence) &&
      !this.tried.has(group) &&
      ![...this.places.values()].some((one) => one.group === group && one.isReduced)
    )
  }

  /** Wrong data is of little use without its write, and so is a leading finding that is too long to paste. */
  private isUrgent(one: PendingReduction): boolean {
    const { finding, waiting } = one
    if (!this.isFirstOfGroup(one)) return false
    const { data, key, leavesWrongRows } = waiting.difference
    if ((data || key.suspects || leavesWrongRows) && !finding.write) return true
    const harm = this.places.get(finding.id)?.harm ?? 0
    const worse = [...this.places.values()].filter((other) => other.harm < harm)
    const isLeading = new Set(worse.map(({ group }) => group)).size < LEADING_FINDINGS
    return isLeading && finding.case.plan.steps.length > SHORT_CASE_STEPS
  }
}

/** Whether the reduced case may replace a finding. It must still show the finding's cause and its wrong rows. */
export function isBetterExample(result: InvestigationResult, finding: Finding): result is Finding {
  if (result.kind !== 'finding' || !result.reduction || result.status === 'unconfirmed')
    return false
  const [before, after] = [finding, result].map((one) => findRootCause(one.attribution))
  if (before !== undefined && before !== after) return false
  const [whole, reduced] = [finding.case.plan, result.case.plan]
  if (result.mismatch.mismatch === 'state' && losesSharedRollback(whole, reduced)) return false
  if (finding.write === undefined) return true
  // A disconnect rolls back too, so reduction drops the ROLLBACK that a row survives. That hides what went wrong.
  return result.write !== undefined && !(losesRollback(whole, reduced) && endsAborted(result))
}

/** If sessions share a connection, goldeneye rolls back what a client leaves open. Nothing does that for the reader of the case. */
export function losesSharedRollback(whole: Plan, reduced: Plan): boolean {
  const sessions = new Set(reduced.steps.map(({ session }) => session))
  return sessions.size > 1 && losesRollback(whole, reduced)
}

function losesRollback(whole: Plan, reduced: Plan): boolean {
  const hasRollback = (plan: Plan): boolean =>
    statementsOf(plan).some(({ sql }) => statementKind(sql) === 'ROLLBACK')
  return whole.steps.length <= SHORT_CASE_STEPS && hasRollback(whole) && !hasRollback(reduced)
}

function endsAborted({ trial }: Finding): boolean {
  return trial.evidence.reference.records.at(-1)?.status === 'E'
}
