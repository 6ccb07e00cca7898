import { fork, type ChildProcess as NodeProcess } from 'node:child_process'
import type { Socket } from 'node:net'
import { homeDirectory } from '../../files/home-directory.js'
import type { Outcome } from '../../model/outcome.js'
import { Channel } from '../processes/channel.js'
import { packageArguments, programFile } from '../processes/package-folder.js'
import { THREAD_POOL_SIZE, WAKING_FD } from './idle-threads.js'
import type {
  DuckDBProcessAnswer,
  DuckDBProcessCalls,
  DuckDBProcessRequest,
  InstanceSettings,
} from './protocol.js'

/** For every request but a plan's statements, which have limits of their own. A process that takes longer is killed. */
const OWN_TIMEOUT_MS = 30_000

/** The process ended. A statement that was sent to it may have been executed or not. */
export class ChildDied extends Error {
  override readonly name = 'ChildDied'
}

/** Arguments for Node with which every `require` of `@duckdb/node-api` gets this module. */
function requiring(module: string): readonly string[] {
  const code = `import Module from 'node:module'
const resolve = Module._resolveFilename
Module._resolveFilename = (name, ...more) =>
  resolve(name === '@duckdb/node-api' ? ${JSON.stringify(module)} : name, ...more)`
  return ['--import', `data:text/javascript,${encodeURIComponent(code)}`]
}

/** A process with one DuckDB instance. Requests are answered in any order; all fail with ChildDied when it dies. */
export class DuckDBChild {
  private readonly process: NodeProcess
  private readonly channel: Channel<DuckDBProcessCalls>
  private readonly ended: Promise<void>
  /** How many statements the process can run at once; its other threads wait. */
  private threads = 1
  /** Statements of plans. All others are quick, and can wait for each other. */
  private sendsWaiting = 0
  /** How the process ended, in words; undefined while it runs. */
  death: string | undefined

  private constructor({ module, environment }: InstanceSettings) {
    this.process = fork(programFile('src/targets/duckdb/child.ts'), [], {
      execArgv: [...packageArguments(), ...(module === undefined ? [] : requiring(module))],
      // In a process group of its own: Ctrl-C reaches only the parent, which ends this process after it has flushed.
      detached: true,
      env: {
        UV_THREADPOOL_SIZE: String(THREAD_POOL_SIZE),
        TZ: 'UTC',
        HOME: homeDirectory(),
        ...environment,
      },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
    })
    this.waker.on('error', () => undefined) // The process has ended, which its exit tells.
    this.channel = new Channel(this.process, {})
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

  /** Throws ChildDied, or an Error with DuckDB's message for settings that it refuses. */
  static async start(settings: InstanceSettings): Promise<DuckDBChild> {
    const child = new DuckDBChild(settings)
    try {
      await child.request({ op: 'start', settings })
      return child
    } catch (error) {
      await child.kill()
      throw error
    }
  }

  get pid(): number | undefined {
    return this.process.pid
  }

  async request(
    request: DuckDBProcessRequest,
  ): Promise<Extract<DuckDBProcessAnswer, { reply: unknown }>> {
    const response = await this.exchange(request)
    if ('failed' in response) throw new Error(response.failed)
    return response
  }

  /** One statement of this program's own, as an outcome. Throws ChildDied. */
  async run(sql: string): Promise<Outcome> {
    const response = await this.exchange({ op: 'admin', sql })
    if ('failed' in response)
      return { kind: 'error', errorClass: 'other', message: response.failed }
    return response.reply.outcomes[0] as Outcome
  }

  /** The program may end while this process runs, unless a request waits. The process then ends by itself. */
  letParentEnd(): this {
    this.process.unref()
    this.process.channel?.unref()
    this.waker.unref()
    return this
  }

  interrupt(session: number): void {
    this.channel.tell('interrupt', session)
  }

  /** Ends the process at once. Requests without an answer fail with ChildDied and this reason. */
  async kill(reason?: string): Promise<void> {
    this.death ??= reason
    this.process.kill('SIGKILL')
    await this.ended
  }

  private async exchange(request: DuckDBProcessRequest): Promise<DuckDBProcessAnswer> {
    if (this.death !== undefined) throw new ChildDied(this.death)
    if (request.op === 'renew') this.threads = 1
    if (this.sendsWaiting >= this.threads) this.wakeThread()
    if (request.op === 'send') this.sendsWaiting += 1
    const late = () => void this.kill(`the process did not answer for ${OWN_TIMEOUT_MS} ms`)
    const timer = request.op === 'send' ? undefined : setTimeout(late, OWN_TIMEOUT_MS)
    const answer = await this.channel.ask('request', request)
    clearTimeout(timer)
    if (request.op === 'send') this.sendsWaiting -= 1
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
