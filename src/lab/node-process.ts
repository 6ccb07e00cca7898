import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { UsageError } from '../model/errors.js'
import { libraryEnvironment } from '../targets/duckdb/other-versions.js'
import { Channel } from '../targets/processes/channel.js'
import { packageArguments, programFile } from '../targets/processes/package-folder.js'
import type { NodeCalls, NodeStart } from './calls.js'
import type { Entry } from './entry.js'
import type { Snapshot } from './snapshot.js'

/** More threads than there are connections that may run slow statements at the same time. */
const THREADS = '32'
const STDERR_LENGTH_MAX = 4_000

export interface LabOfNodes {
  log(entry: Entry, from: NodeProcess): void
  /** Whether a majority is up. The node has been told before of everything that was acknowledged. */
  confirm(from: NodeProcess): Promise<boolean>
  keep(snapshot: Snapshot): void
  ended(node: NodeProcess): void
}

/** Whether this platform can suspend a process. */
export function canPause(): boolean {
  return process.platform !== 'win32'
}

/** The process of one node, which may end and be started again. */
export class NodeProcess {
  /** Frozen by order: the process is there, and does nothing. */
  isPaused = false
  /** Whether it was ever paused or down. */
  hasFailed = false
  /** Why it did not start, if it did not. */
  failure: string | undefined
  private child: ChildProcess | undefined
  private channel: Channel<NodeCalls> | undefined
  private hasStarted = false

  constructor(
    readonly name: string,
    private readonly lab: LabOfNodes,
  ) {}

  /** Whether it answers clients. */
  get isUp(): boolean {
    return this.hasStarted && !this.isPaused
  }

  get processId(): number | undefined {
    return this.child?.pid
  }

  /** Resolves when the node answers clients. Throws with the reason where it does not. */
  async start(start: NodeStart): Promise<void> {
    this.failure = undefined
    let said = ''
    const child = forkNode(start)
    child.stderr?.on('data', (chunk) => {
      said = (said + String(chunk)).slice(-STDERR_LENGTH_MAX)
    })
    child.once('exit', () => {
      this.child = undefined
      this.channel = undefined
      this.hasStarted = false
      this.isPaused = false
      this.hasFailed = true
      this.lab.ended(this)
    })
    this.child = child
    this.channel = new Channel<NodeCalls>(child, {
      log: (entry: Entry) => this.lab.log(entry, this),
      confirm: () => this.lab.confirm(this),
      keep: (snapshot: Snapshot) => this.lab.keep(snapshot),
    })
    const answer = await this.channel.ask('start', start)
    this.hasStarted = answer !== undefined && answer.failure === undefined
    if (this.isUp) return
    await this.kill()
    this.failure = answer?.failure ?? said.trim().split('\n').at(-1) ?? ''
    throw new Error(`${this.name} does not start: ${this.failure || 'it ended'}`)
  }

  tell: Channel<NodeCalls>['tell'] = (...call) => this.channel?.tell(...call)

  ask: Channel<NodeCalls>['ask'] = (...call) =>
    this.channel?.ask(...call) ?? Promise.resolve(undefined)

  pause(): void {
    if (!canPause())
      throw new UsageError(
        `the lab cannot pause ${this.name}, because Windows has no SIGSTOP`,
        'kill or stop the node instead, or run goldeneye in WSL',
      )
    this.isPaused = this.child?.kill('SIGSTOP') ?? false
  }

  continue(): void {
    if (canPause()) this.child?.kill('SIGCONT')
    this.isPaused = false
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
  return fork(programFile('src/lab/node-main.ts'), [], {
    execArgv: packageArguments(),
    // In a process group of its own, so that Ctrl-C reaches only the supervisor. The node ends with the supervisor.
    detached: true,
    env: {
      UV_THREADPOOL_SIZE: THREADS,
      TZ: 'UTC',
      ...(library === undefined ? {} : libraryEnvironment(library, directory)),
    },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  })
}
