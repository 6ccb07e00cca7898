import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Damage } from '../core/node-control.js'
import type { ClusterFault, FaultyNode } from '../mutants/cluster-fault.js'
import { getCentralFault, type Mutations, NO_MUTATIONS, type OnActed } from '../mutants/mutants.js'
import { findFreePorts } from '../targets/processes/free-ports.js'
import { createManagedFolder, type ManagedFolder } from '../targets/processes/managed-folder.js'
import { type Entry, isAltered } from './entry.js'
import { Log } from './log.js'
import { type LabOfNodes, NodeProcess } from './node-process.js'
import { NodeStorage } from './node-storage.js'
import { Replicator } from './replicator.js'
import type { Snapshot } from './snapshot.js'
import {
  applyBackupFault,
  applyStartupFault,
  hidesLostObject,
  listWritesToRepeat,
} from './wrong-entries.js'

const NODES = 3
/** Small enough that a starting node quickly replays the log after the last snapshot. */
export const SNAPSHOT_EVERY = 500

export interface LabOptions {
  /** Default 3. */
  readonly nodes?: number
  /** Where the lab keeps its data. Default: a new directory, which `close` deletes. */
  readonly directory?: string
  readonly mutations?: Mutations
  readonly onActed?: OnActed
  /** The number of log entries between snapshots. */
  readonly snapshotEvery?: number
  /** The path of a DuckDB library for the nodes to use instead of the bundled one, until they are upgraded. */
  readonly library?: string
  /** An additional folder, outside the nodes' own, whose files a SELECT may read. */
  readonly copies?: string
}

/** A node's client address. It stays the same across restarts. */
export interface LabEndpoint {
  readonly name: string
  readonly host: string
  readonly port: number
}

/** The state of one node. The indexes are log positions. */
export interface NodeReport {
  readonly name: string
  readonly state: 'up' | 'paused' | 'isolated' | 'down' | 'damaged'
  /** Why the node failed to start. */
  readonly reason?: string
  readonly role?: 'leader' | 'follower'
  /** The number of the node's software version, which `upgrade` increments. */
  readonly version?: number
  /** The DuckDB release that the node is running, such as `1.4.4`. */
  readonly duckdb?: string
  readonly term?: number
  readonly lastIndex?: number
  readonly commitIndex?: number
  readonly appliedIndex?: number
  readonly snapshotIndex?: number
  readonly leader?: string
}

/** Starts a cluster. If fewer than a majority of the nodes start, stops them all and throws. */
export async function startLab(options: LabOptions = {}): Promise<Lab> {
  const temporary =
    options.directory === undefined ? createManagedFolder('goldeneye-lab-') : undefined
  const directory = temporary?.path ?? resolve(options.directory ?? '')
  mkdirSync(directory, { recursive: true })
  const ports = await findFreePorts(options.nodes ?? NODES)
  const lab = new Lab({ ...options, directory }, ports, temporary)
  try {
    await lab.up()
    return lab
  } catch (error) {
    await lab.close()
    throw error
  }
}

/** A running cluster. It holds the shared log that every node executes. The creator must call `close`. */
export class Lab implements LabOfNodes {
  readonly endpoints: readonly LabEndpoint[]
  private readonly nodes: readonly NodeProcess[]
  private readonly history: Log
  private readonly replicator: Replicator
  private leading: NodeProcess | undefined
  private term = 0
  /** With the slow-election mutant: when writes are accepted again. */
  private electedAtMs = 0
  private readonly id = randomUUID()
  /** The separate one-node lab that was started from the last backup. */
  private restoredLab: Lab | undefined
  private mutations: Mutations
  private isClosing = false
  /** The nodes that were stopped on purpose. */
  private readonly stoppedOnPurpose = new Set<NodeProcess>()

  constructor(
    private readonly options: LabOptions & { readonly directory: string },
    ports: readonly number[],
    private readonly temporary: ManagedFolder | undefined,
  ) {
    this.mutations = options.mutations ?? NO_MUTATIONS
    this.endpoints = ports.map((port, at) => ({ name: `n${at + 1}`, host: '127.0.0.1', port }))
    this.nodes = this.endpoints.map(({ name }) => new NodeProcess(name, this))
    this.history = new Log(options.directory)
    this.replicator = new Replicator({
      nodes: this.nodes,
      log: this.history,
      fault: () => this.fault,
      isFaulty: (node) =>
        (['executes', 'keeps-writes', 'stops'] as const).some((kind) => this.hasFault(kind, node)),
    })
  }

  async up(): Promise<void> {
    const starts = await Promise.allSettled(this.nodes.map((node) => this.start(node)))
    const failed = starts.find((start) => start.status === 'rejected')
    if (!this.hasMajority() && failed) throw failed.reason
    await this.assign()
  }

  /** The leader's name, or undefined if there is no leader. */
  leader(): string | undefined {
    return this.leading?.name
  }

  processIds(): readonly number[] {
    return this.nodes.flatMap(({ processId }) => processId ?? [])
  }

  /** The nodes that crashed or failed to start, with the reason if known. */
  died(): readonly Pick<NodeReport, 'name' | 'reason'>[] {
    return this.nodes
      .filter((node) => node.processId === undefined && !this.stoppedOnPurpose.has(node))
      .map(({ name, failure, exitSignal }) => ({
        name,
        reason: failure ?? (exitSignal && `node ${name} of the lab died of ${exitSignal}`),
      }))
  }

  status(): Promise<readonly NodeReport[]> {
    return Promise.all(this.nodes.map((node) => this.report(node)))
  }

  /**
   * Kills a node as `kill -9` does. If it was the leader and a majority remains, there is a new
   * leader when this resolves.
   */
  async kill(name: string, signal?: 'SIGTERM'): Promise<void> {
    const node = this.node(name)
    this.stoppedOnPurpose.add(node)
    if (node === this.leading) await this.replicator.leaveAlone(node)
    await node.kill(signal)
  }

  /** Stops a node with SIGTERM. */
  async stop(name: string): Promise<void> {
    await this.kill(name, 'SIGTERM')
  }

  /** Starts a node, stopping it first if it is up. Throws with the node's message if it fails to start. */
  async restart(name: string): Promise<void> {
    await this.stop(name)
    await this.start(this.node(name))
    await this.assign()
  }

  /**
   * Freezes a node: it stops responding, but its connections stay open. If it was the leader, a new
   * one is elected before this resolves.
   */
  async pause(name: string): Promise<void> {
    const node = this.node(name)
    if (!node.isUp && !node.isPaused)
      throw new Error(`${name} is down; restart it before pausing it`)
    node.hasFailed = true
    // The node must learn its faults before it is frozen.
    if (this.fault) await this.assign()
    node.pause()
    await this.assign()
  }

  async continue(name: string): Promise<void> {
    this.node(name).continue()
    await this.assign()
  }

  /** Deletes the files of a node, which must be down. The node rebuilds them when it starts. */
  async wipe(name: string): Promise<void> {
    const node = this.node(name)
    if (node.processId !== undefined)
      throw new Error(`${name} is ${node.isPaused ? 'paused' : 'up'}; stop it before wiping it`)
    node.failure = undefined
    rmSync(join(this.options.directory, name), { recursive: true, force: true })
  }

  /** Cuts a node off from the others. It still accepts clients, but rejects their writes and linearizable reads. */
  async isolate(name: string): Promise<void> {
    const node = this.node(name)
    if (!node.isUp && !node.isIsolated)
      throw new Error(`${name} is not up, so it cannot be isolated`)
    node.hasFailed = true
    node.isolate(node === this.leading)
    await this.assign()
  }

  async reconnect(name: string): Promise<void> {
    const node = this.node(name)
    if (this.writesAlone(node)) return this.restart(name)
    node.reconnect()
    await this.assign()
  }

  /** Restarts a node with the next version number. With `library`, it alternates between that and the bundled DuckDB. */
  async upgrade(name: string): Promise<void> {
    await this.stop(name)
    this.node(name).version += 1
    await this.restart(name)
  }

  /** A lab with only one DuckDB release can only simulate an upgrade, and says so. */
  describeVersion(name: string): string {
    const { duckdb, version } = this.node(name)
    return this.options.library ? `DuckDB ${duckdb}` : `simulated version ${version}`
  }

  /** Gives a node that is down a damaged copy of the log or of a snapshot. */
  async corrupt(name: string, damage: Damage): Promise<void> {
    const node = this.node(name)
    if (node.processId !== undefined) throw new Error(`${name} is running; stop it first`)
    await this.findStorage(node).damage(damage, this.leading)
  }

  /** Discards a node's files, and starts it from the cluster's snapshot and log. */
  async reseed(name: string): Promise<void> {
    await this.stop(name)
    await this.wipe(name)
    await this.restart(name)
  }

  isReady(name: string): boolean {
    const node = this.node(name)
    if (node.isUp && this.hasMajority()) return true
    return this.acts('always-ready') || (node.isIsolatedLeader && this.acts('leader-stays-ready'))
  }

  /** Copies the snapshot and the log, replacing the previous backup. */
  async backUp(): Promise<void> {
    await this.discardRestored()
    const entries = applyBackupFault(this.fault, this.history.entries)
    if (entries.some(isAltered)) this.acted()
    this.history.copyTo(this.backupFolder, entries)
  }

  /** Starts a separate one-node lab from the backup. */
  async restore(): Promise<void> {
    const { backupFolder: directory, options } = this
    if (!existsSync(directory)) throw new Error('there is no backup')
    this.restoredLab ??= await startLab({ nodes: 1, directory, library: options.library })
  }

  get restoredEndpoint(): LabEndpoint | undefined {
    return this.restoredLab?.endpoints[0]
  }

  /** Stops the restored lab, and deletes the backup. */
  async discardRestored(): Promise<void> {
    await this.restoredLab?.close()
    this.restoredLab = undefined
    rmSync(this.backupFolder, { recursive: true, force: true })
  }

  async promote(name: string): Promise<void> {
    const node = this.node(name)
    if (!node.isUp || !this.hasMajority())
      throw new Error(`${name} cannot become the leader: it is not part of a majority`)
    this.leading = node
    this.term += 1
    await this.assign()
  }

  /**
   * Changes the mutants on every node. Proxy mutants apply to new connections, and replication
   * mutants immediately.
   */
  async mutate(mutations: Mutations): Promise<void> {
    this.mutations = mutations
    this.replicator.stopped.clear()
    await this.assign()
  }

  /** Ends every node. The data is kept if the caller supplied the directory. */
  async close(): Promise<void> {
    this.isClosing = true
    await Promise.all(this.nodes.map((node) => node.close()))
    await this.discardRestored()
    if (this.temporary) await this.temporary.close()
    else this.history.save()
  }

  log(entry: Entry, from: NodeProcess): void {
    if ('sql' in entry && this.writesAlone(from)) from.notify('execute', [entry])
    else if ('sql' in entry && !this.acceptsWrites(from)) from.notify('refuse', entry.session)
    else this.replicator.send(entry, from)
  }

  hasMajority(): boolean {
    return this.nodes.filter(({ isUp }) => isUp).length * 2 > this.nodes.length
  }

  async confirm(from: NodeProcess): Promise<boolean> {
    await this.replicator.reached(from)
    return this.writesAlone(from) || (!from.isIsolated && this.hasMajority())
  }

  /** Truncates the log up to a snapshot, unless a node is still loading the previous one. */
  keep(snapshot: Snapshot, from: NodeProcess): void {
    // The snapshot of a leader that is being killed may contain writes that no other node receives.
    if (this.stoppedOnPurpose.has(from)) return
    if (this.nodes.some(({ isUp, processId }) => processId !== undefined && !isUp)) return
    // These mutants alter log entries. A recent snapshot would hide their effect.
    if (this.fault?.kind === 'trusts-storage' || this.fault?.kind === 'backs-up') return
    if (hidesLostObject(this.fault, this.history.entries)) return
    this.history.beginAfter(snapshot)
  }

  ended(node: NodeProcess): void {
    if (this.isClosing) return
    const { name } = node
    const repeated = listWritesToRepeat(this.fault, name, this.history.entries)
    if (repeated.length > 0) this.acted()
    for (const entry of repeated) this.log(entry, node)
    this.log({ kind: 'close', sessions: `${name}.` }, node)
    void this.assign()
  }

  acted(name = [...this.mutations].find(getCentralFault)): void {
    if (name) this.options.onActed?.(name)
  }

  /** Call it where this kind of fault would change the outcome. Returns whether it is enabled. */
  private acts(kind: ClusterFault['kind']): boolean {
    if (this.fault?.kind === kind) this.acted()
    return this.fault?.kind === kind
  }

  private get backupFolder(): string {
    return join(this.options.directory, 'restored-backup')
  }

  private acceptsWrites(node: NodeProcess): boolean {
    const hasQuorum = this.hasMajority() || this.acts('ignores-quorum')
    return hasQuorum && !node.isIsolated && performance.now() >= this.electedAtMs
  }

  private writesAlone(node: NodeProcess): boolean {
    return node.isIsolated && this.acts('writes-alone')
  }

  private findStorage({ name }: NodeProcess): NodeStorage {
    return new NodeStorage(join(this.options.directory, name), this.id, this.history)
  }

  private get fault(): ClusterFault | undefined {
    return [...this.mutations].flatMap((name) => getCentralFault(name) ?? [])[0]
  }

  private hasFault(kind: ClusterFault['kind'], node: NodeProcess): boolean {
    const { fault } = this
    return fault?.kind === kind && 'node' in fault && this.matchesRole(fault.node, node)
  }

  private matchesRole(which: FaultyNode, node: NodeProcess): boolean {
    const { nodes, leading, term } = this
    if (which === 'every') return true
    if (which === 'follower') return node === nodes.findLast((one) => one !== leading)
    if (which === 'upgraded') return nodes.some(({ version }) => version < node.version)
    return which === 'returned' ? node.hasFailed : node === leading && term > 1
  }

  private node(name: string): NodeProcess {
    const node = this.nodes.find((each) => each.name === name)
    if (!node) throw new Error(`there is no node ${name}`)
    return node
  }

  private async start(node: NodeProcess): Promise<void> {
    const { options, endpoints, history, fault } = this
    const { snapshotEvery = SNAPSHOT_EVERY, copies } = options
    const library = node.version % 2 === 1 ? options.library : undefined
    if (!this.hasMajority())
      history.entries = applyStartupFault(fault, 'no-majority', history.entries)
    const directory = join(options.directory, node.name)
    const recovery = this.findStorage(node).recover(node, fault)
    if (recovery.entries !== history.entries) this.acted()
    const entries = existsSync(directory)
      ? recovery.entries
      : applyStartupFault(fault, 'wiped', history.entries)
    this.stoppedOnPurpose.delete(node)
    this.replicator.stopped.delete(node)
    mkdirSync(directory, { recursive: true })
    const { snapshots } = history
    const kept = node.version > 1 ? applyStartupFault(fault, 'upgraded', entries) : entries
    await node.start({
      name: node.name,
      directory,
      snapshots,
      snapshotEvery,
      library,
      copies,
      ...recovery,
      entries: applyStartupFault(fault, 'anywhere', kept),
      port: endpoints.find(({ name }) => name === node.name)?.port ?? 0,
    })
  }

  /** Elects a leader if there is none, and sends each node its role and mutants. */
  private async assign(): Promise<void> {
    if (!this.leading?.isUp) {
      const { fault } = this
      if (this.leading && fault?.kind === 'elects-slowly' && this.acts(fault.kind))
        this.electedAtMs = performance.now() + fault.ms
      this.leading = this.hasMajority() ? this.nodes.find(({ isUp }) => isUp) : undefined
      if (this.leading) this.term += 1
    }
    const mutants = [...this.mutations]
    const dutiesOf = (node: NodeProcess) => ({
      mutants,
      leads: node === this.leading,
      readsEarly: this.hasFault('reads-early', node),
    })
    await Promise.all(
      this.nodes
        .filter(({ isPaused }) => !isPaused)
        .map((node) => node.ask('assign', dutiesOf(node))),
    )
  }

  private async report(node: NodeProcess): Promise<NodeReport> {
    const { name, failure: reason } = node
    if (node.isPaused) return { name, state: 'paused' }
    if (node.isIsolated) return { name, state: 'isolated' }
    if (reason !== undefined) return { name, state: 'damaged', reason }
    const appliedIndex = node.isUp ? await node.ask('progress') : undefined
    if (appliedIndex === undefined) return { name, state: 'down' }
    const { lastIndex, snapshot } = this.history
    const snapshotIndex = snapshot?.index ?? 0
    const role = node === this.leading ? 'leader' : 'follower'
    const positions = { lastIndex, commitIndex: lastIndex, appliedIndex, snapshotIndex }
    return {
      name,
      state: 'up',
      role,
      version: node.version,
      duckdb: node.duckdb,
      term: this.term,
      ...positions,
      leader: this.leader(),
    }
  }
}
