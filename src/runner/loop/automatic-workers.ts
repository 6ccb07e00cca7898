import { cpus } from 'node:os'
import { TargetLost, UsageError } from '../../core/errors.js'
import type { Capability, Profile } from '../../core/profile.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { Workers } from './workers.js'

/** Each worker needs several connections, and the user has not asked for any of them. */
const WORKERS_MAX = 4
/** How long cases must pass before the first worker is added, and between later ones. */
const SAMPLE_MS = 3_000
/** Another worker needs at least this many idle cores on this machine. */
const IDLE_CORES_MIN = 0.5
/** All workers share this process's one thread, so its expected load must stay below this fraction. */
const OWN_LOAD_MAX = 0.9

/** Without these, concurrent cases could see each other's tables or transactions. */
const ISOLATING: readonly Capability[] = ['multi-session', 'schemas', 'transactions']

/** Running totals in milliseconds. */
export interface LoadSample {
  readonly elapsedMs: number
  /** The time in which this process's event loop was busy. */
  readonly ownMs: number
  /** The idle time of all cores. */
  readonly idleMs: number
}

const NO_LOAD: LoadSample = { elapsedMs: 0, ownMs: 0, idleMs: 0 }

export function canIsolateCases({ capabilities }: Profile): boolean {
  return ISOLATING.every((one) => capabilities.has(one))
}

/**
 * Starts with one worker, and adds one whenever cases have passed for a while and this machine has
 * time left. After a mismatch it returns to one worker and waits twice as long, because the
 * findings of a case that ran alone are easier to reproduce.
 */
export class AutomaticWorkers implements Workers {
  readonly isAutomatic = true
  count = 1
  /** The most workers that have run at once. */
  mostUsed = 1
  private max = WORKERS_MAX
  private sampleMs = SAMPLE_MS
  private load = NO_LOAD

  constructor(
    private readonly open: (count: number) => Promise<readonly Sides[]>,
    private readonly readLoad: () => LoadSample = readMachineLoad,
  ) {}

  async openLanes(): Promise<readonly Sides[]> {
    try {
      const lanes = await this.open(this.count)
      this.mostUsed = Math.max(this.mostUsed, lanes.length)
      return lanes
    } catch (error) {
      if (!(error instanceof UsageError || error instanceof TargetLost)) throw error
      // The server may be at its connection limit.
      this.max = this.mostUsed
      this.count = Math.min(this.count, this.max)
      return this.open(this.count)
    }
  }

  async measure(work: () => Promise<void>): Promise<void> {
    const before = this.readLoad()
    await work()
    const after = this.readLoad()
    const add = (key: keyof LoadSample): number => this.load[key] + after[key] - before[key]
    this.load = { elapsedMs: add('elapsedMs'), ownMs: add('ownMs'), idleMs: add('idleMs') }
    if (this.load.elapsedMs < this.sampleMs) return
    if (this.count < this.max && this.hasRoom) this.count += 1
    this.load = NO_LOAD
  }

  backOff(): void {
    this.count = 1
    this.sampleMs *= 2
    this.load = NO_LOAD
  }

  private get hasRoom(): boolean {
    const { elapsedMs, ownMs, idleMs } = this.load
    const expectedLoad = ((ownMs / elapsedMs) * (this.count + 1)) / this.count
    return idleMs / elapsedMs >= IDLE_CORES_MIN && expectedLoad <= OWN_LOAD_MAX
  }
}

/** A system that reports no per-core times counts as busy. */
function readMachineLoad(): LoadSample {
  return {
    elapsedMs: performance.now(),
    ownMs: performance.eventLoopUtilization().active,
    idleMs: cpus().reduce((total, { times }) => total + times.idle, 0),
  }
}
