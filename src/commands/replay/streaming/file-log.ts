import type { Step } from '../../../core/plan.js'
import type { Finding } from '../../../triage/group/finding.js'
import { FindingsLog } from '../../../triage/group/findings-log.js'
import type { WaitingDifference } from '../../../triage/group/queue.js'

/** Logs the findings of a file that is replayed in windows, and counts the statements that reproduce each. */
export class FileLog extends FindingsLog {
  /** For each finding id, the number of statements that reproduce it and the line of the first. */
  readonly shown = new Map<string, { readonly count: number; readonly firstLine: number }>()
  line = 0
  /** Why the mismatch that was triaged last is inconclusive. */
  doubt: string | undefined

  readonly lines: WeakMap<Step, number>

  constructor(...[sides, emit, options]: ConstructorParameters<typeof FindingsLog>) {
    const lines = new WeakMap<Step, number>()
    super(sides, emit, { ...options, lineOf: (step) => lines.get(step) })
    this.lines = lines
  }

  override finding(finding: Finding, waiting: WaitingDifference): void {
    super.finding(finding, waiting)
    this.count(finding.id, 0)
  }

  /** All occurrences belong to the same case, so only their total is reported, at the end. */
  override again(id: string): void {
    this.count(id, 1)
  }

  private count(id: string, more: number): void {
    const { count, firstLine } = this.shown.get(id) ?? { count: 0, firstLine: this.line }
    this.shown.set(id, { count: count + more, firstLine })
  }

  override nothing(because: string): void {
    this.doubt ??= because
  }
}
