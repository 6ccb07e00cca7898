import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout as pause } from 'node:timers/promises'
import { clipLine } from '../../core/clip.js'
import { UsageError } from '../../core/errors.js'

/**
 * A script that runs a command until stdin closes, which happens however the parent dies, and then
 * kills the whole process group.
 */
const FOLLOWER = `
exec 3<&0 2>&1
{ cat <&3 >/dev/null; kill -KILL 0; } &
/bin/sh -c "$1" </dev/null 3<&-
`

/**
 * A command such as `docker logs -f` first prints old lines. This backlog is over after a pause of
 * this length.
 */
const QUIET_MS = 200
/**
 * How long to wait for a first line before assuming there is no backlog. The command may need to
 * connect first.
 */
const SILENT_MS = 1_000
/** The longest wait for the backlog to end, because a busy server never pauses. */
const BACKLOG_MS_MAX = 3_000
const POLL_MS = 50
const RESTART_DELAY_MS = 300
const REASON_MAX = 300

/** Reads a command's output. Restarts the command if it exits, for example together with its server. */
export class FollowedCommand {
  private process: ChildProcess | undefined
  private received: string[] = []
  private startedMs = 0
  /** When the last line arrived, or undefined before the first. */
  private lastLineMs: number | undefined
  /** Set while the command is starting or printing its backlog. */
  private backlogSinceMs: number | undefined
  /** Evaluated lazily, because a process's last line may be read after it exits. */
  private failure: (() => string) | undefined
  private isClosed = false
  private ended: Promise<void> = Promise.resolve()

  constructor(private readonly command: string) {
    this.start()
  }

  /** Throws UsageError if the command fails before it starts following the log. */
  async opened(): Promise<void> {
    await this.ready()
    const { failure } = this
    if (failure === undefined) return
    await this.close()
    throw new UsageError(
      `the --server-log command failed: ${failure()}`,
      'try it in a shell; it must print the server log and keep running, like docker logs -f --tail 0 NAME',
    )
  }

  async ready(): Promise<void> {
    while (this.backlogSinceMs !== undefined && !this.isClosed) {
      await pause(POLL_MS)
      const nowMs = performance.now()
      const { startedMs, lastLineMs: heardMs } = this
      const isQuiet =
        heardMs === undefined ? nowMs - startedMs >= SILENT_MS : nowMs - heardMs >= QUIET_MS
      const isFollowing = this.process !== undefined && isQuiet
      if (isFollowing) this.failure = undefined
      if (isFollowing || nowMs - this.backlogSinceMs >= BACKLOG_MS_MAX)
        this.backlogSinceMs = undefined
    }
  }

  lines(): readonly string[] {
    return this.received.splice(0)
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.process?.stdin?.end()
    await this.ended
  }

  private start(): void {
    this.startedMs = performance.now()
    this.lastLineMs = undefined
    this.backlogSinceMs ??= this.startedMs
    const child = spawn('/bin/sh', ['-c', FOLLOWER, 'follower', this.command], {
      detached: true,
      stdio: ['pipe', 'pipe', 'ignore'],
    })
    this.process = child
    child.stdin.on('error', () => undefined)
    let last = ''
    createInterface({ input: child.stdout }).on('line', (line) => {
      last = line
      this.lastLineMs = performance.now()
      if (this.backlogSinceMs === undefined) this.received.push(line)
    })
    this.ended = new Promise((resolve) => {
      const end = (reason: string) => {
        child.stdin.end()
        this.process = undefined
        this.failure = () => clipLine(last, REASON_MAX) || reason
        this.backlogSinceMs ??= performance.now()
        resolve()
        setTimeout(() => this.isClosed || this.start(), RESTART_DELAY_MS).unref()
      }
      child.once('exit', (code) => end(`it exited with ${code ?? 'a signal'}`))
      child.once('error', ({ message }) => end(message))
    })
  }
}
