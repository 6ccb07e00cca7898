import { type ChildProcess, fork } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { createOptionReader } from '../../config/options/resolve.js'
import { clock } from '../../config/surroundings.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { resolveCompiledProgram } from '../../core/files/package-folder.js'
import { describeWriteError } from '../../core/write-errors.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { Interrupt } from '../../runner/lifecycle/interrupt.js'
import { formatAddress } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { createManagedFolder, type ManagedFolder } from '../../targets/processes/managed-folder.js'
import { type ProxyOptions, SessionProxy } from '../record/proxy/session-proxy.js'
import type { CommandOptions } from '../shared/options.js'
import { setGroupPriority } from './priority.js'
import {
  buildListenError,
  isLoopback,
  loadTlsCertificate,
  parseListenAddress,
  requireReachableServer,
  resolveUpstreamEndpoints,
} from './proxy-options.js'
import { FollowedSession } from './stream/followed-session.js'
import { SERVER_KEY } from './stream/format.js'
import { TrafficWriter } from './stream/writer.js'
import { BEGUN, parseSampleShare, type ShadowTask, STOPPING } from './task.js'

const DISK_DEFAULT = '1GB'
const UNITS: Readonly<Record<string, number>> = { KB: 1 << 10, MB: 1 << 20, GB: 1 << 30 }
/** The comparing process is started at most this many times. After that, traffic is only forwarded. */
const STARTS_MAX = 10
const POLL_MS = 200
const TICK_MS = 250

/**
 * `goldeneye shadow`: forwards application traffic to its server. A separate process compares the
 * candidate, so that the comparison can never block an application. Returns the exit code.
 */
export async function runShadowCommand(flags: CommandOptions<'shadow'>): Promise<number> {
  const { to = '', listen = '' } = flags
  const address = parseListenAddress(listen)
  const endpoints = resolveUpstreamEndpoints(to)
  const certificate = loadTlsCertificate(flags)
  const forMs = createOptionReader('shadow', flags)('duration')
  const bytesMax = parseDiskSize(flags.disk ?? DISK_DEFAULT)
  parseSampleShare(flags.sample)
  await requireReachableServer(endpoints)
  const folder = createManagedFolder('goldeneye-traffic-')
  const interrupt = new Interrupt('stopping the comparison')
  const comparison = new Comparison(folder, flags, { bytesMax, signal: interrupt.signal })
  try {
    let sessions = 0
    const follow: ProxyOptions['follow'] = (startup, server) => {
      sessions += 1
      return new FollowedSession(() => comparison.writer, sessions, {
        ...startup,
        [SERVER_KEY]: formatAddress(server),
      })
    }
    // Listen right away, so that applications wait for the initial table comparison instead of being refused.
    let open = () => {}
    const ready = new Promise<void>((resolve) => {
      open = resolve
    })
    const options = { endpoints, follow, ready, say: printStderrLine, certificate }
    const proxy = await SessionProxy.listen(address, options).catch((error: unknown) => {
      throw buildListenError(address, error)
    })
    const refused = await comparison.begin()
    if (refused !== undefined) {
      await proxy.close()
      return interrupt.exitCode ?? refused
    }
    open()
    const place = formatAddress({ host: address.host, port: proxy.port })
    const there = endpoints.map(formatAddress)
    if (!isLoopback(address.host))
      printStderrLine(`warning: anyone who can reach ${address.host} can also reach ${there}`)
    printStderrLine(`connect to ${place} instead of ${there}; press Ctrl-C to stop`)
    const { signal } = interrupt
    await interrupt.wait(forMs)
    const exitCode = await comparison.end()
    if (proxy.isUsed && !signal.aborted) {
      printStderrLine(
        'applications are still connected, and their traffic is forwarded until they disconnect; press Ctrl-C to stop',
      )
      while (proxy.isUsed && !signal.aborted) await pause(POLL_MS)
    }
    await proxy.close()
    return exitCode
  } finally {
    interrupt.close()
    await comparison.end()
    await folder.close()
  }
}

/** Manages the comparing process, and restarts it if it exits unexpectedly. */
class Comparison {
  private current: TrafficWriter | undefined
  private child: ChildProcess | undefined
  private beginnings = 0
  private isEnding = false
  private hasWriteFailed = false
  private readonly ticker = setInterval(
    () => this.current?.add('tick', 0, Buffer.from(`${process.hrtime.bigint()}`)),
    TICK_MS,
  )
  private ended: Promise<number> | undefined

  constructor(
    private readonly folder: ManagedFolder,
    private readonly flags: CommandOptions<'shadow'>,
    private readonly options: { readonly bytesMax: number; readonly signal: AbortSignal },
  ) {}

  get writer(): TrafficWriter {
    if (!this.current) throw new Error('the comparison has not begun')
    return this.current
  }

  /** Resolves to undefined once the comparison has started, or to its exit code if it cannot start. */
  async begin(): Promise<number | undefined> {
    this.beginnings += 1
    const folder = join(this.folder.path, `${this.beginnings}`)
    mkdirSync(folder)
    const traffic = { folder, key: randomBytes(32).toString('hex') }
    const writer = new TrafficWriter({
      place: traffic,
      bytesMax: this.options.bytesMax,
      nowUs: clock.microseconds(),
      onFailure: (error) => {
        this.hasWriteFailed = true
        if (this.isEnding) this.stopChild()
        printStderrLine(
          `the traffic cannot be written (${describeWriteError(error)}): the comparison has stopped, but traffic is still forwarded`,
        )
      },
    })
    const child = fork(resolveCompiledProgram('src/cli/handlers/shadow/compare-main.ts'), [], {
      // Detach, so that Ctrl-C reaches only the forwarding process.
      detached: true,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    this.child = child
    child.send({ flags: this.flags, traffic, isAgain: this.beginnings > 1 } satisfies ShadowTask)
    const begun = new Promise<undefined>((resolve) => {
      child.on('message', (message) => message === BEGUN && resolve(undefined))
    })
    const ended = new Promise<number>((resolve) => {
      child.on('exit', (code) => resolve(code ?? EXIT.ourBug))
      child.on('error', () => resolve(EXIT.ourBug))
    })
    const stop = () => child.kill('SIGKILL')
    this.options.signal.addEventListener('abort', stop)
    const refused = await Promise.race([begun, ended])
    this.options.signal.removeEventListener('abort', stop)
    // Applications wait for the startup, so the priority drops only now.
    if (refused === undefined) setGroupPriority(child.pid, 'low')
    this.current = writer
    if (this.isEnding) this.stopChild()
    this.ended = ended.then((code) => this.after(code, refused === undefined))
    return refused
  }

  /** Waits until all traffic forwarded so far has been compared. Returns the exit code. */
  async end(): Promise<number> {
    if (!this.isEnding) this.stopChild()
    this.isEnding = true
    // Keep recording traffic while waiting: it shows whether anything disturbed the final table scan.
    const code = (await this.ended) ?? EXIT.ourBug
    clearInterval(this.ticker)
    this.current?.add('end', 0)
    await this.current?.close()
    return code
  }

  private stopChild(): void {
    this.current?.add('stop', 0)
    if (!this.child?.connected) return
    setGroupPriority(this.child.pid, 'normal')
    if (this.hasWriteFailed) this.child.disconnect()
    else this.child.send(STOPPING, () => undefined)
  }

  private async after(code: number, hasBegun: boolean): Promise<number> {
    if (this.isEnding || !hasBegun || this.beginnings >= STARTS_MAX) return code
    printStderrLine(
      `the comparison exited with code ${code} and is restarting; traffic is still forwarded`,
    )
    const refused = await this.begin().catch(() => code)
    return refused ?? (await this.ended) ?? code
  }
}

function parseDiskSize(text: string): number {
  const [, number = '', unit = ''] = /^(\d+)\s*([KMG]B)$/i.exec(text.trim()) ?? []
  const bytes = Number(number) * (UNITS[unit.toUpperCase()] ?? 0)
  if (bytes > 0) return bytes
  throw new UsageError(
    `--disk ${text} is not a valid size`,
    'write it like --disk 500MB or --disk 2GB',
  )
}
