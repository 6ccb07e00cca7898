import { existsSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'
import { startServer } from '../unit/targets/lab-server.js'

/** How the server misbehaves once it receives the trigger text. */
export type Misbehavior =
  /** Simulates a crash: closes every connection and stops listening. */
  | 'ends'
  /** Like `ends`, but the other connections find out only when they next send something. */
  | 'ends unnoticed'
  /** Sends the response, then crashes. */
  | 'answers and ends'
  /** Keeps listening, but closes each connection at its first query. */
  | 'serves nobody'
  /** Closes only this connection. */
  | 'hangs up'
  /** Half-closes this connection, and never closes it fully, whatever the client does. */
  | 'closes its half'
  /** Accepts the TLS request, but never performs the handshake. */
  | 'agrees to TLS and falls silent'
  | 'refuses the login'
  /** Stops responding on all connections, but still accepts new ones. */
  | 'falls silent'
  /** Stops responding on this connection only. */
  | 'does not answer'
  /** From then on, sends the previous statement's response for each statement. */
  | 'answers late'
  | 'sends errors without SQLSTATE'
  /** Executes the statement but returns an error, every time. */
  | 'fails when it is done'
  /** Sends the response slowly, one byte at a time. */
  | 'drips'
  /** Sends notices instead of the response, too slowly to reach the limit on their size. */
  | 'drips notices'
  | 'notices without end'
  | 'rows without end'

export interface UnrulyOptions {
  readonly does: Misbehavior
  /** The trigger: a pattern matched against the bytes that the client sends. */
  readonly at: RegExp
  /** How many times the trigger must match before the server misbehaves. Defaults to 1. */
  readonly fromTime?: number
  /** It misbehaves only that one time. */
  readonly isOnce?: boolean
  /** Omits the SQLSTATE from all errors, which gives goldeneye a mismatch to triage. */
  readonly lacksSqlstate?: boolean
  /** A crashed server comes back after this delay. By default it stays down. */
  readonly backAfterMs?: number
  /** For `answers and ends`: the delay between the response and the crash. */
  readonly endsAfterMs?: number
  /** A crashed server comes back once this file exists. */
  readonly backWithFile?: string
  /** The port of the server to forward to. By default, a new DuckDB server is started. */
  readonly upstream?: number
  /** The SQLSTATE with which it fails when it is done. Default: XX000. */
  readonly sqlstate?: string
}

/** Starts a misbehaving proxy in front of a DuckDB server. It stops when the test ends. */
export async function unrulyServer(options: UnrulyOptions): Promise<UnrulyServer> {
  const upstream = options.upstream ?? (await startServer()).port
  const server = new UnrulyServer(upstream, options)
  // The server listens on the same port again after a crash.
  const [port] = (await findFreePorts(1)) as [number]
  await server.listen(port)
  onTestFinished(() => server.stop())
  return server
}

const GOES_ON: ReadonlySet<Misbehavior> = new Set(['answers late', 'sends errors without SQLSTATE'])
const READY = message('Z', 'I')
const NOTICE = message('N', 'SNOTICE\0VNOTICE\0C00000\0Mstill at it\0\0')
const DRIP_MS = 20
const POLL_MS = 20

export class UnrulyServer {
  port = 0
  /** How many times the trigger has matched. */
  times = 0
  /** When a client last sent anything. */
  heardMs = 0
  private server: Server | undefined
  private ending: NodeJS.Timeout | undefined
  private isSilent = false
  private isStuck = false
  private isStopped = false
  private readonly sockets = new Set<Socket>()
  private readonly timers = new Set<NodeJS.Timeout>()

  constructor(
    private readonly upstream: number,
    private readonly options: UnrulyOptions,
  ) {}

  get url(): string {
    return `postgres://u@127.0.0.1:${this.port}/db`
  }

  async listen(port: number): Promise<void> {
    const allowHalfOpen = this.options.does === 'closes its half'
    const server = createServer({ allowHalfOpen }, (client) => this.acceptClient(client))
    this.server = server
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject)
      server.listen(port, '127.0.0.1', resolve)
    })
    this.port = (server.address() as AddressInfo).port
  }

  async stop(): Promise<void> {
    this.isStopped = true
    clearTimeout(this.ending)
    for (const timer of this.timers) clearInterval(timer)
    await this.end()
  }

  private async end(): Promise<void> {
    const { server } = this
    const closed = new Promise<void>((resolve) => {
      if (server?.listening) server.close(() => resolve())
      else resolve()
    })
    for (const socket of this.sockets) socket.destroy()
    await closed
  }

  private acceptClient(client: Socket): void {
    const server = connect(this.upstream, '127.0.0.1')
    for (const socket of [client, server]) {
      this.sockets.add(socket)
      socket.setNoDelay(true)
      socket.on('error', () => socket.destroy())
      socket.on('close', () => {
        this.sockets.delete(socket)
        client.destroy()
        server.destroy()
      })
    }
    let isMisbehaving = false
    let answer: Buffer = Buffer.alloc(0)
    server.on('data', (bytes: Buffer) => {
      if (this.isSilent) return
      const before = answer
      answer = bytes
      if (!isMisbehaving) client.write(this.options.lacksSqlstate ? withoutSqlstate(bytes) : bytes)
      else if (this.options.does === 'answers and ends') {
        isMisbehaving = !bytes.includes('Z\0\0\0\x05')
        client.write(bytes, () => isMisbehaving || this.endLater())
      } else if (this.options.does === 'answers late') client.write(before)
      else if (this.options.does === 'sends errors without SQLSTATE')
        client.write(withoutSqlstate(bytes))
      else if (this.options.does === 'fails when it is done' && bytes.includes(READY)) {
        client.write(
          Buffer.concat([
            message('E', `SERROR\0C${this.options.sqlstate ?? 'XX000'}\0Mno result\0\0`),
            READY,
          ]),
        )
        isMisbehaving = false
      }
    })
    client.on('data', (bytes: Buffer) => {
      this.heardMs = Date.now()
      if (isMisbehaving && GOES_ON.has(this.options.does)) return void server.write(bytes)
      if (this.isSilent || isMisbehaving) return
      if (this.isStuck && bytes.toString('latin1', 0, 1) === 'Q') return void client.destroy()
      if (!this.options.at.test(bytes.toString('latin1'))) return void server.write(bytes)
      this.times += 1
      const { fromTime = 1, isOnce } = this.options
      if (this.times < fromTime || (isOnce && this.times > fromTime))
        return void server.write(bytes)
      isMisbehaving = true
      this.misbehave(client, server, bytes)
    })
  }

  private misbehave(client: Socket, server: Socket, asked: Buffer): void {
    switch (this.options.does) {
      case 'ends':
        void this.endAndComeBack()
        return
      case 'ends unnoticed':
        this.isStuck = true
        this.server?.close()
        client.destroy()
        return
      case 'serves nobody':
        this.isStuck = true
        client.destroy()
        this.comeBack(() => {
          this.isStuck = false
        })
        return
      case 'hangs up':
        client.destroy()
        return
      case 'closes its half':
        client.end()
        return
      case 'agrees to TLS and falls silent':
        client.write('S')
        return
      case 'refuses the login':
        client.end(message('E', 'SFATAL\0C28000\0Mnobody is let in\0\0'))
        return
      case 'falls silent':
        this.isSilent = true
        return
      case 'does not answer':
        return
      case 'answers and ends':
      case 'answers late':
      case 'fails when it is done':
      case 'sends errors without SQLSTATE':
        server.write(asked)
        return
      case 'drips':
        server.on('data', (bytes: Buffer) => this.drip(client, bytes))
        server.write(asked)
        return
      case 'drips notices':
        this.timers.add(setInterval(() => client.destroyed || client.write(NOTICE), DRIP_MS))
        return
      case 'notices without end':
        this.flood(client, NOTICE)
        return
      case 'rows without end':
        client.write(message('T', '\0\x01a\0\0\0\0\0\0\0\0\0\0\x19\xff\xff\xff\xff\xff\xff\0\0'))
        this.flood(client, message('D', '\0\x01\0\0\0\x05hello'))
    }
  }

  private endLater(): void {
    const { endsAfterMs } = this.options
    if (endsAfterMs === undefined) void this.endAndComeBack()
    else
      this.ending ??= setTimeout(() => {
        this.ending = undefined
        void this.endAndComeBack()
      }, endsAfterMs)
  }

  private async endAndComeBack(): Promise<void> {
    const { port } = this
    await this.end()
    this.comeBack(() => void this.listen(port))
  }

  private comeBack(start: () => void): void {
    const { backAfterMs, backWithFile } = this.options
    const endedMs = Date.now()
    if (this.isStopped || (backAfterMs === undefined && backWithFile === undefined)) return
    const timer = setInterval(() => {
      const isTime = backAfterMs !== undefined && Date.now() - endedMs >= backAfterMs
      const isAsked = backWithFile !== undefined && existsSync(backWithFile)
      if (!isTime && !isAsked) return
      clearInterval(timer)
      this.timers.delete(timer)
      if (backWithFile !== undefined) rmSync(backWithFile, { force: true })
      if (!this.isStopped) start()
    }, POLL_MS)
    this.timers.add(timer)
  }

  private drip(client: Socket, bytes: Buffer): void {
    let at = 0
    const timer = setInterval(() => {
      if (at < bytes.length && !client.destroyed) client.write(bytes.subarray(at, ++at))
    }, DRIP_MS)
    this.timers.add(timer)
  }

  /** Repeats a message as fast as the client reads it. */
  private flood(client: Socket, one: Buffer): void {
    const many = Buffer.concat(Array.from({ length: 1000 }, () => one))
    const pour = () => {
      while (!client.destroyed && client.write(many));
    }
    client.on('drain', pour)
    pour()
  }
}

/** Turns the SQLSTATE field into a hint field, which keeps the message length. */
function withoutSqlstate(bytes: Buffer): Buffer {
  const text = bytes.toString('latin1').replaceAll(/C([0-9A-Z]{5}\0M)/g, 'H$1')
  return Buffer.from(text, 'latin1')
}

function message(type: string, body: string): Buffer {
  const bytes = Buffer.from(` \0\0\0\0${body}`, 'latin1')
  bytes.write(type, 0, 'latin1')
  bytes.writeInt32BE(bytes.length - 1, 1)
  return bytes
}
