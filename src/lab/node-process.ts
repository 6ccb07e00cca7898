import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { buildYarnPnpArguments, resolveCompiledProgram } from '../core/files/package-folder.js'
import { appendAll } from '../core/long-lists.js'
import type { MutantName } from '../mutants/mutants.js'
import { readBundledDuckDBVersion } from '../targets/duckdb/installed.js'
import { prepareLibraryEnvironment } from '../targets/duckdb/other-versions.js'
import { Channel } from '../targets/processes/channel.js'
import {
  canKeepIdleProcess,
  keepIdleProcess,
  takeIdleProcess,
} from '../targets/processes/idle-processes.js'
import type { NodeCalls, NodeStart } from './calls.js'
import { type Entry, isAltered } from './entry.js'
import type { Snapshot } from './snapshot.js'

/**
 * The thread pool size. It must exceed the number of connections that may run slow statements
 * concurrently.
 */
const THREADS = '32'
const STDERR_LENGTH_MAX = 4_000
const NODE_KIND = 'lab node'
/** A node that takes longer to stop is killed instead of being kept. */
const STOP_MS_MAX = 1_000

export interface LabOfNodes {
  log(entry: Entry, from: NodeProcess): void
  /** Whether a majority is up. Resolves only after all acknowledged entries were sent to the node. */
  confirm(from: NodeProcess): Promise<boolean>
  keep(snapshot: Snapshot, from: NodeProcess): void
  ended(node: NodeProcess): void
  acted(name?: MutantName): void
}

/** A node's process, which can be killed and restarted. */
export class NodeProcess {
  /** Whether the process is suspended with SIGSTOP. */
  isPaused = false
  /** Whether it was ever paused or down. */
  hasFailed = false
  /** The signal that ended its last process. */
  exitSignal: string | undefined
  /** The reason, if the node failed to start. */
  failure: string | undefined
  /** The number of the software version. An upgrade increments it. */
  version = 1
  /** The DuckDB release that the process reported at its last start. */
  duckdb: string | undefined
  private readonly releases = new Set([readBundledDuckDBVersion()])
  /** While the node is isolated: the log entries that have not reached it. */
  private withheld: Entry[] | undefined
  private wasLeader = false
  private child: ChildProcess | undefined
  private channel: Channel<NodeCalls> | undefined
  private hasStarted = false
  private hasBundledDuckDB = true
  private closing: Promise<void> | undefined

  constructor(
    readonly name: string,
    private readonly lab: LabOfNodes,
  ) {}

  /** Whether the node serves clients and counts toward the majority. */
  get isUp(): boolean {
    return this.hasStarted && !this.isPaused && !this.isIsolated
  }

  /** Whether the node is cut off from the log. Clients can still connect to it. */
  get isIsolated(): boolean {
    return this.withheld !== undefined
  }

  /** Whether the node is cut off, and was the leader when that happened. */
  get isIsolatedLeader(): boolean {
    return this.isIsolated && this.wasLeader
  }

  get processId(): number | undefined {
    return this.child?.pid
  }

  /** Resolves once the node serves clients. Throws with the reason if it fails to start. */
  async start(start: NodeStart): Promise<void> {
    this.failure = undefined
    if (start.entries.some(isAltered)) this.lab.acted()
    let stderr = ''
    this.hasBundledDuckDB = start.library === undefined
    const child = (this.hasBundledDuckDB && takeIdleProcess(NODE_KIND)) || forkNode(start)
    child.stderr?.on('data', (chunk) => {
      stderr = (stderr + String(chunk)).slice(-STDERR_LENGTH_MAX)
    })
    child.once('exit', (_, signal) => {
      this.exitSignal = signal ?? undefined
      this.forgetProcess()
      this.hasFailed = true
      this.lab.ended(this)
    })
    this.child = child
    this.channel = new Channel<NodeCalls>(child, {
      log: (entry: Entry) => this.lab.log(entry, this),
      confirm: () => this.lab.confirm(this),
      keep: (snapshot: Snapshot) => this.lab.keep(snapshot, this),
      acted: (name?: MutantName) => this.lab.acted(name),
    })
    const answer = await this.channel.ask('start', { ...start, releases: [...this.releases] })
    this.duckdb = answer?.duckdb
    if (this.duckdb) this.releases.add(this.duckdb)
    this.hasStarted = answer !== undefined && answer.failure === undefined
    if (this.isUp) return
    await this.kill()
    this.failure = answer?.failure ?? stderr.trim().split('\n').at(-1) ?? ''
    throw new Error(`${this.name} failed to start: ${this.failure || 'it exited'}`)
  }

  notify: Channel<NodeCalls>['notify'] = (...call) => this.channel?.notify(...call)

  /** A closing node is not asked, because its process may have another owner before it responds. */
  ask: Channel<NodeCalls>['ask'] = (...call) =>
    (this.closing ? undefined : this.channel?.ask(...call)) ?? Promise.resolve(undefined)

  /** Sends log entries to the node, or keeps them until it is reconnected. */
  replicate(entries: readonly Entry[]): void {
    if (entries.some(isAltered)) this.lab.acted()
    if (this.withheld) appendAll(this.withheld, entries)
    else this.notify('execute', entries)
  }

  isolate(isLeader: boolean): void {
    if (!this.isIsolated) this.wasLeader = isLeader
    this.withheld ??= []
  }

  reconnect(): void {
    const { withheld } = this
    this.withheld = undefined
    if (withheld) this.replicate(withheld)
  }

  pause(): void {
    this.isPaused = this.child?.kill('SIGSTOP') ?? false
  }

  continue(): void {
    this.child?.kill('SIGCONT')
    this.isPaused = false
  }

  /** Ends the node for good. Kills the process, unless it can be kept for another lab. */
  close(): Promise<void> {
    this.closing ??= this.keepOrKill().finally(() => {
      this.closing = undefined
    })
    return this.closing
  }

  private async keepOrKill(): Promise<void> {
    const { child } = this
    if (!child || !this.isUp || !this.hasBundledDuckDB || !canKeepIdleProcess(NODE_KIND))
      return this.kill()
    const late = setTimeout(() => child.kill('SIGKILL'), STOP_MS_MAX)
    const isStopped = await this.channel?.ask('stop')
    clearTimeout(late)
    if (!isStopped || child.killed) return this.kill()
    keepIdleProcess(NODE_KIND, child)
    this.forgetProcess()
  }

  private forgetProcess(): void {
    this.child = undefined
    this.channel = undefined
    this.hasStarted = false
    this.isPaused = false
    this.withheld = undefined
  }

  /** Resolves when the process is gone. */
  async kill(signal: 'SIGKILL' | 'SIGTERM' = 'SIGKILL'): Promise<void> {
    const { child } = this
    if (!child) return
    const exit = once(child, 'exit')
    child.kill(signal)
    this.continue()
    await exit
  }
}

function forkNode({ library, directory }: NodeStart): ChildProcess {
  return fork(resolveCompiledProgram('src/lab/node-main.ts'), [], {
    execArgv: buildYarnPnpArguments(),
    // Use a separate process group, so that Ctrl-C reaches only the supervisor. The node exits with
    // the supervisor.
    detached: true,
    env: {
      UV_THREADPOOL_SIZE: THREADS,
      TZ: 'UTC',
      ...(library === undefined ? {} : prepareLibraryEnvironment(library, directory)),
    },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  })
}
