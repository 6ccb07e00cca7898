import { setTimeout as pause } from 'node:timers/promises'
import type { ClusterFault } from '../mutants/cluster-fault.js'
import { CHANGES_ROWS } from '../mutants/shapes.js'
import type { Entry } from './entry.js'
import type { Log } from './log.js'
import type { NodeProcess } from './node-process.js'
import { markEntrySkipped } from './wrong-entries.js'

/**
 * With the writes-lost-with-leader mutant: how long the leader acknowledges unreplicated writes
 * before it is killed. On a busy machine, the period repeats until there are enough entries to lose.
 */
const ISOLATED_MS = 500
const ISOLATED_PERIODS_MAX = 6
const ENOUGH_LOST_ENTRIES = 30

interface ReplicatorContext {
  readonly nodes: readonly NodeProcess[]
  readonly log: Log
  readonly fault: () => ClusterFault | undefined
  readonly isFaulty: (node: NodeProcess) => boolean
}

/** Replicates log entries to the nodes. */
export class Replicator {
  /**
   * With the writes-lost-with-leader mutant: the only node that currently receives entries, and
   * until when.
   */
  private isolated: { readonly node: NodeProcess; readonly until: Promise<void> } | undefined
  private faultyCount = 0
  /** With the follower-stops-applying mutant: the nodes that have met its statement since they started. */
  readonly stopped = new Set<NodeProcess>()

  constructor(private readonly context: ReplicatorContext) {}

  send(entry: Entry, from: NodeProcess): void {
    const { nodes, log, isFaulty } = this.context
    log.entries.push(entry)
    const isKept =
      this.context.fault()?.kind === 'keeps-writes' &&
      isFaulty(from) &&
      entry.kind === 'execute' &&
      CHANGES_ROWS.test(entry.sql)
    for (const node of this.isolated ? [this.isolated.node] : nodes) {
      const isRight = node === from || !isFaulty(node)
      if ((isKept || this.hasStopped(node, entry)) && node !== from)
        node.replicate([markEntrySkipped(entry)])
      else node.replicate([isRight ? entry : this.wrong(entry)])
    }
  }

  /** Resolves once all acknowledged entries have been sent to this node. */
  async reached(node: NodeProcess): Promise<void> {
    if (node !== this.isolated?.node) await this.isolated?.until
  }

  /**
   * With the writes-lost-with-leader mutant, isolates the leader briefly and then discards what it
   * acknowledged. Resolves when it can be killed.
   */
  async leaveAlone(node: NodeProcess): Promise<void> {
    const { nodes, log, fault } = this.context
    const wrong = fault()
    if (wrong?.kind !== 'ends' || wrong.writes !== 'lost') return
    const { lastIndex } = log
    this.isolated = { node, until: this.waitForIndex(lastIndex + ENOUGH_LOST_ENTRIES) }
    await this.isolated.until
    this.isolated = undefined
    const count = log.lastIndex - lastIndex
    const lost = log.entries.slice(log.entries.length - count).map(markEntrySkipped)
    log.entries.splice(log.entries.length - count, count, ...lost)
    for (const other of nodes) if (other !== node) other.replicate(lost)
  }

  private async waitForIndex(index: number): Promise<void> {
    const { log } = this.context
    for (let left = ISOLATED_PERIODS_MAX; left > 0 && log.lastIndex < index; left -= 1)
      await pause(ISOLATED_MS)
  }

  private hasStopped(node: NodeProcess, entry: Entry): boolean {
    const fault = this.context.fault()
    if (fault?.kind !== 'stops' || !this.context.isFaulty(node)) return false
    if (entry.kind === 'execute' && fault.statements.test(entry.sql)) this.stopped.add(node)
    return this.stopped.has(node)
  }

  private wrong(entry: Entry): Entry {
    const fault = this.context.fault()
    if (fault?.kind !== 'executes' || entry.kind !== 'execute') return entry
    if (!fault.statements.test(entry.sql)) return entry
    this.faultyCount += 1
    return this.faultyCount % fault.every === 0 ? { ...entry, times: fault.times } : entry
  }
}
