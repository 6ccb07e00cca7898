/** One unit of work that a session replays on the candidate. */
export interface ReplayTask {
  readonly session: number
  /** Positions in the combined traffic: when the request was sent, and when production responded. */
  readonly sentAt: number
  readonly answeredAt: number
  readonly onlyReads: boolean
  /** Whether it ends a transaction or otherwise releases a lock. */
  readonly unlocks?: boolean
  /** The memory that it holds while queued. */
  readonly bytes?: number
  readonly run: () => Promise<void>
}

interface Numbered {
  readonly turn: ReplayTask
  readonly number: number
}

interface Running {
  readonly turn: ReplayTask
  startedMs: number
}

/** After this time, a statement is assumed to have taken its snapshot or to be waiting for a lock. */
const BEGUN_MS = 5
/** After this time, a statement is probably waiting for a lock that a later task releases. */
const STUCK_MS = 1_000
/** The maximum number of tasks queued in memory. The rest stay on disk. */
const WAITING_MAX = 2_000
const WAITING_BYTES_MAX = 64 << 20

/**
 * Schedules the replay in the order of production's responses, so that the same transactions win
 * conflicts. Writes run one at a time, and reads run concurrently. If a task blocks on a lock, the
 * others continue, as they did on production.
 */
export class ReplayScheduler {
  /** Each session's queue. */
  private readonly waiting = new Map<number, Numbered[]>()
  private pushed = 0
  private count = 0
  private bytes = 0
  private readonly running = new Map<number, Running>()
  private timer: NodeJS.Timeout | undefined
  private readonly listeners: (() => void)[] = []

  /**
   * While `isHeld` is true, slow tasks are not blocked on locks and must not be overtaken: the
   * candidate is unavailable, or its tables are being copied.
   */
  constructor(
    private readonly nowMs: () => number,
    private readonly isHeld = () => false,
  ) {}

  push(task: ReplayTask): void {
    const { session } = task
    const numbered = { turn: task, number: this.pushed }
    this.pushed += 1
    this.count += 1
    this.bytes += task.bytes ?? 0
    const before = this.waiting.get(session)
    if (before) before.push(numbered)
    else this.waiting.set(session, [numbered])
    this.schedule()
  }

  get isIdle(): boolean {
    return this.count + this.running.size === 0
  }

  /** Resolves when the queue has room, or with `isAll`, when all tasks are done. */
  async room(isAll = false): Promise<void> {
    const isFull = () => this.count > WAITING_MAX || this.bytes > WAITING_BYTES_MAX
    while (isAll ? !this.isIdle : isFull())
      await new Promise<void>((resolve) => this.listeners.push(resolve))
  }

  private schedule(): void {
    clearTimeout(this.timer)
    for (;;) {
      const first = this.firstFree()
      if (!first) break
      const next =
        (this.msUntil(first) > BEGUN_MS && this.firstFree((turn) => this.mayUnblock(turn))) || first
      const waitMs = this.msUntil(next)
      if (waitMs > 0) {
        this.timer = setTimeout(() => this.schedule(), waitMs)
        break
      }
      this.take(next.turn)
      this.start(next)
    }
    for (const listener of this.listeners.splice(0)) listener()
  }

  /** Finds the earliest queued task whose session is idle. */
  private firstFree(accepts = (_: ReplayTask) => true): Numbered | undefined {
    let first: Numbered | undefined
    for (const [session, [next]] of this.waiting)
      if (
        next &&
        !this.running.has(session) &&
        next.number < (first?.number ?? Infinity) &&
        accepts(next.turn)
      )
        first = next
    return first
  }

  /** Production may answer a statement that waited for a lock before it answers the COMMIT that released the lock. */
  private mayUnblock(task: ReplayTask): boolean {
    return (
      task.unlocks === true &&
      [...this.running.values()].some((other) => !isBefore(other.turn, task))
    )
  }

  private take({ session, bytes = 0 }: ReplayTask): void {
    const waiting = this.waiting.get(session)
    waiting?.shift()
    this.count -= 1
    this.bytes -= bytes
    if (waiting?.length === 0) this.waiting.delete(session)
  }

  /** Whether this task would overtake an earlier queued task of `session` whose relative order matters. */
  private overtakes({ turn, number }: Numbered, session: number): boolean {
    for (const other of this.waiting.get(session) ?? []) {
      if (other.number > number) break
      if (isBefore(other.turn, turn) && !(turn.onlyReads && other.turn.onlyReads)) return true
    }
    return false
  }

  private msUntil(next: Numbered): number {
    const { turn } = next
    const now = this.nowMs()
    const waits = [...this.running.values()].map((other) => {
      if (this.isHeld()) other.startedMs = now + STUCK_MS
      if (this.overtakes(next, other.turn.session)) return other.startedMs + STUCK_MS - now
      if (turn.onlyReads && other.turn.onlyReads) return 0
      // Writes keep their order even if they overlapped: otherwise they could take row locks in a different order.
      const mustWait = isBefore(other.turn, turn) || !(turn.unlocks || turn.onlyReads)
      const msMax = mustWait && !other.turn.onlyReads ? STUCK_MS : BEGUN_MS
      return other.startedMs + msMax - now
    })
    return Math.ceil(Math.max(0, ...waits))
  }

  private start({ turn }: Numbered): void {
    this.running.set(turn.session, { turn, startedMs: this.nowMs() })
    void turn.run().finally(() => {
      this.running.delete(turn.session)
      this.schedule()
    })
  }
}

/** Whether production finished `one` before `other` was sent. */
function isBefore(one: ReplayTask, other: ReplayTask): boolean {
  return one.answeredAt < other.sentAt
}
