import { isSuccess } from '../../../../core/outcome.js'
import { quoteIdentifier } from '../../../../sql/identifiers.js'
import { getFirstCell } from '../../../first-cell.js'
import type { ObjectHooks } from '../../hooks/object-hooks.js'
import type { PgNode } from '../../pg-node.js'
import { pollUntil, spreadWaits } from '../../poll.js'
import type { NodeLag } from '../cluster-lag.js'
import type { WriteBarrier } from './write-barrier.js'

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
  private pending: Promise<void> | undefined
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
  async wait(): Promise<void> {
    const { written } = this
    while (this.visible < written && !this.options.writer.mayFail) {
      this.pending ??= this.advance().finally(() => {
        this.pending = undefined
      })
      await this.pending
    }
  }

  private async advance(): Promise<void> {
    const { written } = this
    this.hasTable = await this.writeMarker(written)
    if (this.hasTable)
      await Promise.all(this.options.readers.map((reader) => this.waitFor(reader, written)))
    this.visible = written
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

  private async waitFor(reader: PgNode, position: number): Promise<void> {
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
    if (!hasArrived) this.lag.record('missing')
    this.lag.record(reads > 1 ? 'late' : 'prompt')
  }
}
