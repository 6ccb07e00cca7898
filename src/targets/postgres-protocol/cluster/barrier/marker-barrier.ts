import { isSuccess } from '../../../../core/outcome.js'
import type { Arrival } from '../../../../core/target.js'
import { quoteIdentifier } from '../../../../sql/identifiers.js'
import { getFirstCell } from '../../../first-cell.js'
import type { ObjectHooks } from '../../hooks/object-hooks.js'
import type { PgNode } from '../../pg-node.js'
import { pollUntil, spreadWaits } from '../../poll.js'
import type { NodeLag } from '../cluster-lag.js'
import { findWorstArrival, type WriteBarrier } from './write-barrier.js'

/** The marker is written again after this many reads, because a buggy server may have lost it. */
const READS_PER_WRITE = 8

interface BarrierOptions {
  /** The schema for the marker table, which the target drops when it closes. */
  readonly schema: string
  readonly writer: PgNode
  /** The nodes that may serve the sessions of the writer's address. */
  readonly readers: readonly PgNode[]
  readonly maxLagMs: number
  readonly lag: NodeLag
  readonly hooks: ObjectHooks | undefined
}

/**
 * The barrier of a cluster whose nodes apply all writes in one order. It updates a marker row after
 * the writes, and waits until the readers have it.
 */
export class MarkerBarrier implements WriteBarrier {
  private written = 0
  private visible = 0
  private hasTable = false
  private pending: Promise<Arrival> | undefined
  /** The readers that exceeded the maximum lag. They get no more time until they catch up: the oracles report them. */
  private readonly late = new Set<PgNode>()
  private readonly table: string

  constructor(private readonly options: BarrierOptions) {
    this.table = `${quoteIdentifier(options.schema)}.marker`
  }

  get lag(): NodeLag {
    return this.options.lag
  }

  get hasPending(): boolean {
    return this.visible < this.written
  }

  recordWrite(): void {
    this.written += 1
  }

  /** Concurrent callers share one marker write. */
  async wait(): Promise<Arrival> {
    const { written } = this
    const arrivals: Arrival[] = []
    while (this.visible < written && !this.options.writer.mayFail) {
      this.pending ??= this.advance().finally(() => {
        this.pending = undefined
      })
      arrivals.push(await this.pending)
    }
    return findWorstArrival(arrivals)
  }

  private async advance(): Promise<Arrival> {
    const { written } = this
    this.hasTable = await this.writeMarker(written)
    const readers = this.hasTable ? this.options.readers : []
    const arrivals = await Promise.all(readers.map((reader) => this.waitFor(reader, written)))
    this.visible = written
    return findWorstArrival(arrivals)
  }

  private async writeMarker(position: number): Promise<boolean> {
    const { schema, writer, hooks } = this.options
    if (this.hasTable)
      return isSuccess(await writer.query(`UPDATE ${this.table} SET n = ${position}`))
    await writer.query(`CREATE SCHEMA IF NOT EXISTS ${quoteIdentifier(schema)}`)
    await writer.query(`CREATE TABLE IF NOT EXISTS ${this.table} (n BIGINT)`)
    await hooks?.adoptTable('marker')
    return isSuccess(await writer.query(`INSERT INTO ${this.table} VALUES (${position})`))
  }

  private async waitFor(reader: PgNode, position: number): Promise<Arrival> {
    let reads = 0
    const isCurrent = async (): Promise<boolean> => {
      reads += 1
      if (reads % READS_PER_WRITE === 0) await this.writeMarker(position)
      const found = await reader.query(`SELECT CAST(max(n) AS VARCHAR) FROM ${this.table}`)
      // Waiting does not help if the node is unreachable.
      return found.kind === 'unknown' || Number(getFirstCell(found)) >= position
    }
    const waitsMs = this.late.has(reader) ? [] : spreadWaits(this.options.maxLagMs)
    const hasArrived = await pollUntil(isCurrent, Boolean, waitsMs)
    if (hasArrived) this.late.delete(reader)
    else this.late.add(reader)
    const arrival = reads > 1 ? 'late' : 'prompt'
    this.lag.record(arrival)
    return hasArrived ? arrival : 'missing'
  }
}
