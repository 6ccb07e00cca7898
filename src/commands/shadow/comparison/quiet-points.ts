import type { Footprints } from './footprints.js'
import type { GeneratedValues } from './generated-values.js'
import type { Activity } from './overlaps.js'
import { type BothServers, compareTables, type TableComparison } from './table-contents.js'
import { listUserTables } from './user-tables.js'

/** A table is scanned once nothing has been written to it for this long. */
const QUIET_MS = 2_000
const INTERVAL_MS_MIN = 10_000
/** Scans take at most a twentieth of the time. */
const INTERVAL_FACTOR = 20
/** Stands for the tables of a statement that may write any. */
const ANY_TABLE = '*'
/** An application may give each temporary table a new name. */
const GONE_MAX = 10_000

interface Scan {
  readonly results: readonly TableComparison[]
  readonly endedNs: bigint
  /** The requests that production may have run during the scan, and the candidate had not. */
  readonly activities: Activity[]
}

/**
 * Compares the tables that the traffic has written, without pausing the application. A scan is optimistic: its result for a table counts
 * only once the traffic up to the end of the scan has been read, and contains no commit to that table.
 */
export class QuietPoints {
  /** The time of the last write to each table that has not been compared since. */
  private readonly dirty = new Map<string, number>()
  private scan: Scan | undefined
  private dueMs: number
  /** Whether each table's last comparison was conclusive. */
  readonly verified = new Map<string, boolean>()
  /** The written tables that no scan could read, because they were temporary or had been dropped. */
  readonly gone = new Set<string>()

  constructor(
    private readonly servers: BothServers,
    private readonly made: GeneratedValues,
    private readonly nowMs: () => number,
  ) {
    this.dueMs = nowMs() + INTERVAL_MS_MIN
  }

  get isPending(): boolean {
    return this.scan !== undefined
  }

  get isDue(): boolean {
    const now = this.nowMs()
    return (
      !this.scan && now >= this.dueMs && [...this.dirty.values()].some((ms) => now - ms >= QUIET_MS)
    )
  }

  /** `tables` is undefined if any table may have been written. */
  markWritten(tables: readonly string[] = [ANY_TABLE]): void {
    for (const table of tables) {
      this.dirty.set(table, this.nowMs())
      if (!this.verified.has(table)) this.verified.set(table, false)
    }
  }

  /** The candidate must have replayed everything that production has answered, and receive nothing until this resolves. */
  async start(unanswered: readonly Activity[], isFinal: boolean): Promise<void> {
    const startedMs = this.nowMs()
    const all = await listUserTables(this.servers.production)
    const names = all.map(({ name }) => name.toLowerCase())
    if (this.dirty.has(ANY_TABLE)) this.markWritten(names)
    // An empty list may be a failed query.
    for (const name of names.length > 0 ? this.dirty.keys() : []) {
      if (names.includes(name)) continue
      for (const map of [this.dirty, this.verified]) map.delete(name)
      if (name !== ANY_TABLE && this.gone.size < GONE_MAX) this.gone.add(name)
    }
    const tables = all.filter(({ name }) => {
      const writtenMs = this.dirty.get(name.toLowerCase())
      return writtenMs !== undefined && (isFinal || startedMs - writtenMs >= QUIET_MS)
    })
    const results = await compareTables(this.servers, tables, this.made.all)
    this.scan = { results, endedNs: process.hrtime.bigint(), activities: [...unanswered] }
    this.dueMs =
      this.nowMs() + Math.max(INTERVAL_MS_MIN, (this.nowMs() - startedMs) * INTERVAL_FACTOR)
  }

  observe(activity: Activity): void {
    this.scan?.activities.push(activity)
  }

  discard(): void {
    this.scan = undefined
  }

  /** Returns the results that are known to be valid once the traffic has been read up to `tickNs`. */
  confirm(tickNs: bigint, footprints: Footprints): readonly TableComparison[] {
    const { scan } = this
    if (!scan || tickNs < scan.endedNs) return []
    this.scan = undefined
    const written = new Set(
      scan.activities
        .flatMap(({ commits }) => commits.flatMap(({ sql }) => footprints.of(sql)))
        .flatMap(({ writes }) => writes ?? ANY_TABLE),
    )
    if (written.has(ANY_TABLE)) return []
    const valid = scan.results.filter(({ table }) => !written.has(table.name.toLowerCase()))
    for (const { table } of valid) this.dirty.delete(table.name.toLowerCase())
    return valid
  }

  /** The written tables whose final contents are not known to be equal or wrong. */
  get unverified(): readonly string[] {
    return [...this.verified].flatMap(([name, is]) => (is && !this.dirty.has(name) ? [] : name))
  }
}
