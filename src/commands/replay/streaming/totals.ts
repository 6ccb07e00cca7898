import type { Gap } from '../../../core/gap.js'
import type { Evidence } from '../../../core/history.js'
import type { Verdict } from '../../../core/verdict.js'
import { listGaps } from '../../../core/verdict.js'
import type { Trial } from '../../../execute/both-sides/trial-settings.js'
import type { CountedReason, EventBody, EventOf } from '../../../report/events.js'
import {
  type CaseStatementCounts,
  countGaps,
  countStatements,
  listBlockedStatements,
  sumStatementCounts,
} from '../../../runner/events/case-events.js'

const REASONS_MAX = 200
const LINES_PER_REASON_MAX = 20

/** Returns the line of the file that a step of the current window came from. */
type FindLine = (stepIndex: number) => number | undefined

/** The summary of a long replay. It holds counts and reasons, but no statements or results. */
export class Totals {
  private counts: CaseStatementCounts = {
    statements: 0,
    executedOnBoth: 0,
    failedOnBoth: 0,
    failures: [],
  }
  nodes: EventOf<'case-finished'>['nodes']
  private readonly verdicts = new Map<string, Verdict>()
  private readonly ignored = new Map<string, CountedReason>()
  private readonly skipped = new Map<string, number>()

  get statements(): number {
    return this.counts.statements
  }

  /** Counts statements that both sides executed with the same result. */
  agreed(count: number): void {
    this.addVerdict('differential', { kind: 'agree', ignored: [] })
    const { statements, executedOnBoth } = this.counts
    this.counts = {
      ...this.counts,
      statements: statements + count,
      executedOnBoth: executedOnBoth + count,
    }
  }

  addEvidence(evidence: Evidence): void {
    const sum = sumStatementCounts([this.counts, countStatements(evidence)])
    this.counts = { ...sum, failures: sum.failures.slice(0, REASONS_MAX) }
    for (const { because, count } of listBlockedStatements(evidence)) this.skip(because, count)
  }

  /** Keeps each oracle's worst verdict: mismatch, then inconclusive, then agree. */
  addVerdict(oracle: string, verdict: Verdict, findLine?: FindLine): void {
    const known = this.verdicts.get(oracle)
    if (!known || RANK[verdict.kind] > RANK[known.kind])
      this.verdicts.set(oracle, { ...verdict, ignored: [] })
    this.addGaps(listGaps(verdict), findLine)
  }

  addTrial({ verdicts, uncovered = [] }: Trial): void {
    for (const { oracle, verdict } of verdicts) this.addVerdict(oracle.name, verdict)
    this.addGaps(uncovered)
  }

  addGaps(gaps: readonly Gap[], findLine?: FindLine): void {
    for (const { reason, extent, ...one } of countGaps(gaps)) {
      // Step numbers are relative to a window, so they mean nothing in the file.
      const what = maskStepNumbers(one.what)
      const because = maskStepNumbers(one.because)
      const own = `${what}\n${because}`
      const key =
        this.ignored.has(own) || this.ignored.size < REASONS_MAX ? own : `${reason} ${extent}`
      const entry = this.ignored.get(key) ?? { what, because, reason, extent, count: 0 }
      const line = one.stepIndex === undefined ? undefined : findLine?.(one.stepIndex)
      const lines = [...(entry.lines ?? []), ...(line ? [line] : [])].slice(0, LINES_PER_REASON_MAX)
      this.ignored.set(key, { ...entry, count: entry.count + 1, ...(line && { lines }) })
    }
  }

  skip(because: string, count = 1): void {
    const isNew = !this.skipped.has(because) && this.skipped.size >= REASONS_MAX
    const reason = isNew ? 'for other reasons' : because
    this.skipped.set(reason, (this.skipped.get(reason) ?? 0) + count)
  }

  finished(
    id: { readonly workload: string; readonly index: number },
    more: {
      readonly elapsedMs: number
      readonly notJudgedBy: readonly string[]
      readonly skipped: readonly CountedReason[]
    },
  ): Extract<EventBody, { type: 'case-finished' }> {
    const skipped = [...this.skipped].map(([because, count]) => ({
      what: 'statement',
      because,
      count,
    }))
    return {
      type: 'case-finished',
      ...id,
      verdicts: [...this.verdicts].map(([oracle, verdict]) => ({
        oracle,
        verdict: verdict.kind,
        ...(verdict.kind === 'inconclusive' && { because: verdict.because }),
      })),
      notJudgedBy: [...more.notJudgedBy],
      ...this.counts,
      failures: [...this.counts.failures],
      elapsedMs: more.elapsedMs,
      ...(this.nodes && { nodes: this.nodes }),
      newFeatures: [],
      ignored: [...this.ignored.values()],
      skipped: [...more.skipped, ...skipped],
    }
  }
}

const RANK = { agree: 0, inconclusive: 1, mismatch: 2 } as const

function maskStepNumbers(text: string): string {
  return text.replaceAll(/\bstep \d+/g, 'an earlier step')
}
