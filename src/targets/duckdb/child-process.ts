import { fork, type ChildProcess as NodeProcess } from 'node:child_process'
import type { Socket } from 'node:net'
import { homeDirectory } from '../../core/files/home-directory.js'
import { buildYarnPnpArguments, resolveCompiledProgram } from '../../core/files/package-folder.js'
import type { Outcome } from '../../core/outcome.js'
import { Channel } from '../processes/channel.js'
import {
  canKeepIdleProcess,
  keepIdleProcess,
  takeIdleProcess,
} from '../processes/idle-processes.js'
import { THREAD_POOL_SIZE, WAKING_FD } from './idle-threads.js'
import type {
  DuckDBProcessAnswer,
  DuckDBProcessCalls,
  DuckDBProcessRequest,
  InstanceSettings,
  ParentCalls,
  StatementAnswer,
  StatementRequest,
} from './protocol.js'

/**
 * Timeout for all requests except plan statements, which have their own. The process is killed if
 * it takes longer.
 */
const OWN_TIMEOUT_MS = 30_000

/** The process ended. A pending statement may or may not have been executed. */
export class ChildDied extends Error {
  override readonly name = 'ChildDied'
}

type AnswerListener = (answer: StatementAnswer) => void

export interface RunningBatch {
  /** The answer of the last statement that ran. Rejects with ChildDied. */
  readonly last: Promise<StatementAnswer>
  /** Interrupts the running statement and skips the rest. With `index`, only if that statement is running. */
  readonly interrupt: (index?: number) => void
}

/** Builds Node arguments that redirect every `require` of `@duckdb/node-api` to `module`. */
function buildRedirectArguments(module: string): readonly string[] {
  const code = `import Module from 'node:module'
const resolve = Module._resolveFilename
Module._resolveFilename = (name, ...more) =>
  resolve(name === '@duckdb/node-api' ? ${JSON.stringify(module)} : name, ...more)`
  return ['--import', `data:text/javascript,${encodeURIComponent(code)}`]
}

function forkChild({ module, environment }: InstanceSettings): NodeProcess {
  const child = fork(resolveCompiledProgram('src/targets/duckdb/child.ts'), [], {
    execArgv: [
      ...buildYarnPnpArguments(),
      ...(module === undefined ? [] : buildRedirectArguments(module)),
    ],
    // Use a separate process group, so that Ctrl-C reaches only the parent, which flushes its
    // output and then ends this process.
    detached: true,
    env: {
      UV_THREADPOOL_SIZE: String(THREAD_POOL_SIZE),
      TZ: 'UTC',
      HOME: homeDirectory(),
      ...environment,
    },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
  })
  child.stdio[WAKING_FD]?.on('error', () => undefined) // The exit handler reports that the process ended.
  return child
}

/** Another library stays loaded in a process, and an extension may keep connections to servers. */
function describeProcessKind(settings: InstanceSettings): string | undefined {
  const { module, library, environment, extensions } = settings
  return (module ?? library ?? environment ?? extensions) ? undefined : `duckdb ${homeDirectory()}`
}

/** A process with one DuckDB instance. Requests are answered in any order; all fail with ChildDied when it dies. */
export class DuckDBChild {
  private readonly channel: Channel<DuckDBProcessCalls>
  private readonly ended: Promise<void>
  /** How many statements the process can run concurrently; its other threads are parked. */
  private threads = 1
  /** The listener of each running batch. Other requests are quick and can share a thread. */
  private readonly batches = new Map<number, AnswerListener>()
  private batchCount = 0
  /** Describes how the process ended; undefined while it runs. */
  death: string | undefined

  /** The requests and batches that are waiting for their answer. */
  private requestCount = 0
  private isClosed = false
  /** The process is idle, or belongs to another target by now. */
  private isKept = false

  private constructor(
    private readonly process: NodeProcess,
    /** Undefined if the process cannot serve another target. */
    private readonly kind: string | undefined,
  ) {
    const calls: ParentCalls = { answered: (answer) => this.batches.get(answer.id)?.(answer) }
    this.channel = new Channel(this.process, calls)
    this.ended = new Promise((resolve) => {
      this.process.on('exit', (code, signal) => {
        this.death ??= signal
          ? `the process died of ${signal}`
          : `the process ended with code ${code}`
        resolve()
      })
      this.process.on('error', (error) => {
        this.death ??= error.message
        resolve()
      })
    })
  }

  /** Throws ChildDied, or an Error with DuckDB's message if it rejects the settings. */
  static async start(settings: InstanceSettings): Promise<DuckDBChild> {
    const kind = describeProcessKind(settings)
    const idle = kind === undefined ? undefined : takeIdleProcess(kind)
    const child = new DuckDBChild(idle ?? forkChild(settings), kind)
    try {
      // A new process inherits the working directory, even one that it could not enter.
      const directory = settings.workingDirectory ?? (idle && process.cwd())
      await child.request({ op: 'start', settings, directory })
      return child
    } catch (error) {
      await child.kill()
      throw error
    }
  }

  get pid(): number | undefined {
    return this.isKept ? undefined : this.process.pid
  }

  async request(
    request: DuckDBProcessRequest,
  ): Promise<Extract<DuckDBProcessAnswer, { reply: unknown }>> {
    const response = await this.exchange(request)
    if ('failed' in response) throw new Error(response.failed)
    return response
  }

  /** Runs one of goldeneye's own statements. Throws ChildDied. */
  async run(sql: string, op: 'admin' | 'read' = 'admin'): Promise<Outcome> {
    const response = await this.exchange({ op, sql })
    if ('failed' in response)
      return { kind: 'error', errorClass: 'other', message: response.failed }
    return response.reply.outcomes[0] as Outcome
  }

  /**
   * Lets the parent exit while this process runs, unless a request is pending. The child then exits
   * by itself.
   */
  letParentEnd(): this {
    this.process.unref()
    this.process.channel?.unref()
    this.waker.unref()
    return this
  }

  /** Starts a batch, without a timeout. `onAnswer` gets every answer but the last. */
  send(statements: readonly StatementRequest[], onAnswer: AnswerListener = () => {}): RunningBatch {
    this.batchCount += 1
    const id = this.batchCount
    const response = this.call(() => this.channel.ask('send', { id, statements }))
    this.batches.set(id, onAnswer)
    const last = response
      .finally(() => this.batches.delete(id))
      .then((answer) => {
        if ('failed' in answer) throw new Error(answer.failed)
        return answer
      })
    return {
      last,
      interrupt: (index) => this.batches.has(id) && this.channel.notify('interrupt', { id, index }),
    }
  }

  /** Ends the instance. Kills the process, unless it is idle and can be kept for another target. */
  async close(reason = 'it was closed'): Promise<void> {
    const { kind } = this
    if (this.isClosed) return this.kill(reason)
    if (!kind || this.requestCount > 0 || !canKeepIdleProcess(kind)) return this.kill(reason)
    const stopped = this.exchange({ op: 'stop' }).catch(() => undefined)
    this.isClosed = true
    const answer = await stopped
    if (!answer || 'failed' in answer || this.process.killed) return this.kill(reason)
    this.death = reason
    this.isKept = true
    keepIdleProcess(kind, this.process)
  }

  /** Kills the process. Pending requests fail with ChildDied and `reason`. */
  async kill(reason?: string): Promise<void> {
    if (this.isKept) return
    this.death ??= reason
    this.process.kill('SIGKILL')
    await this.ended
  }

  private async exchange(request: DuckDBProcessRequest): Promise<DuckDBProcessAnswer> {
    if (request.op === 'renew') this.threads = 1
    const late = () => void this.kill(`the process did not answer for ${OWN_TIMEOUT_MS} ms`)
    const timer = setTimeout(late, OWN_TIMEOUT_MS)
    return this.call(() => this.channel.ask('request', request)).finally(() => clearTimeout(timer))
  }

  private async call<T>(ask: () => Promise<T | undefined>): Promise<T> {
    if (this.death !== undefined || this.isClosed)
      throw new ChildDied(this.death ?? 'it was closed')
    if (this.batches.size >= this.threads) this.wakeThread()
    this.requestCount += 1
    const answer = await ask()
    this.requestCount -= 1
    if (answer) return answer
    await this.ended
    throw new ChildDied(this.death ?? 'it ended')
  }

  private get waker(): Socket {
    return this.process.stdio[WAKING_FD] as Socket
  }

  private wakeThread(): void {
    this.threads += 1
    this.waker.write('.')
  }
}
