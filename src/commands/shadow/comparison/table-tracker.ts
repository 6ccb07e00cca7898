import type { Doubts } from './doubts.js'
import type { Execution } from './exchange.js'
import { Footprints } from './footprints.js'
import { GENERATED_VALUES_DIFFER, type GeneratedValues } from './generated-values.js'
import type { Operation } from './overlaps.js'
import { QuietPoints } from './quiet-points.js'
import { Races } from './races.js'
import type { ShadowFindings } from './shadow-findings.js'
import type { BothServers } from './table-contents.js'

export interface TrackerOptions {
  /** Undefined if table contents are not compared. */
  readonly servers: BothServers | undefined
  readonly loadFootprints: () => Promise<Footprints>
  readonly doubts: Doubts
  readonly made: GeneratedValues
  readonly nowMs: () => number
  readonly say: (detail: string) => void
}

const ORDER_DEPENDENT = 'overlapping transactions wrote it, and the outcome depends on their order'
const CHANGES_CATALOG = /\b(?:create|alter)\s+(?!temp)/i

/** Tracks which tables must have equal contents on both servers, and judges their comparisons. */
export class TableTracker {
  private footprints = new Footprints()
  private readonly reported = new Set<string>()
  /** Tables that differed at their last comparison, with an excuse. */
  readonly excused = new Set<string>()
  readonly quietPoints: QuietPoints | undefined

  constructor(
    private readonly options: TrackerOptions,
    private readonly findings: ShadowFindings,
  ) {
    const { servers, made, nowMs } = options
    this.quietPoints = servers && new QuietPoints(servers, made, nowMs)
  }

  async loadCatalog(): Promise<void> {
    this.footprints = await this.options.loadFootprints()
  }

  findRaces(operation: Operation, snapshots: readonly Operation[]): Races {
    return new Races(this.footprints, operation, snapshots)
  }

  /** Says why the statements may read different rows on the two servers, also through views and functions. */
  findDoubt(executions: readonly Execution[]): string | undefined {
    return executions
      .flatMap(({ sql }) => this.footprints.of(sql))
      .map(({ reads }) => this.options.doubts.aboutTables(reads))
      .find(Boolean)
  }

  /** Call for statements that production may have run, and the candidate has not. */
  noteMissed(executions: readonly Execution[], because: string): void {
    for (const { writes } of executions.flatMap(({ sql }) => this.footprints.of(sql))) {
      this.options.doubts.addTables(writes, because)
      this.quietPoints?.markWritten(writes)
    }
  }

  async noteReplayed({ activity }: Operation, races: Races): Promise<void> {
    const { doubts, made } = this.options
    doubts.addTables(races.findOrderDependentTables(), ORDER_DEPENDENT)
    for (const footprint of activity.executions.flatMap(({ sql }) => this.footprints.of(sql))) {
      const { reads, writes = [], isBlind, volatileWrites, indirectWrites } = footprint
      const inherited = writes.length > 0 && !isBlind && doubts.aboutTables(reads)
      if (inherited) doubts.addTables(writes, inherited)
      doubts.addTables(volatileWrites, GENERATED_VALUES_DIFFER)
      for (const table of indirectWrites) await made.noteDefaults(table)
    }
    for (const { writes } of activity.commits.flatMap(({ sql }) => this.footprints.of(sql)))
      this.quietPoints?.markWritten(writes)
    if (activity.commits.some(({ sql }) => CHANGES_CATALOG.test(sql))) await this.loadCatalog()
  }

  /** Judges the last scan, if the traffic up to this tick shows that it was undisturbed. */
  confirmScan(tickNs: bigint): void {
    const { doubts, say } = this.options
    const inconclusive = new Set<string>()
    for (const result of this.quietPoints?.confirm(tickNs, this.footprints) ?? []) {
      const name = result.table.name.toLowerCase()
      if (result.kind === 'unreadable') inconclusive.add(name)
      if (result.kind === 'different' && !this.reported.has(name)) {
        const doubt = doubts.aboutTables([name])
        const excuse = doubt === undefined ? '' : ` (excused: ${doubt})`
        if (!this.excused.has(name))
          say(`table ${result.table.name} differs at a quiet point: ${result.detail}${excuse}`)
        if (doubt === undefined) {
          this.reported.add(name)
          this.findings.reportTable(result)
        } else for (const names of [inconclusive, this.excused]) names.add(name)
      }
      if (!inconclusive.has(name)) this.excused.delete(name)
      this.quietPoints?.verified.set(name, !inconclusive.has(name))
    }
  }
}
