import { cpus } from 'node:os'
import type { SideSpecs } from '../../config/side-specs.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import type { Capability, Profile } from '../../core/profile.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { areSidesDisposable } from '../open-targets/containment-rules.js'
import type { OpenedSides } from '../open-targets/sides.js'
import { countConnections } from './count-connections.js'
import type { Workers } from './workers.js'
import { createFixedWorkers } from './workers.js'

/** Each worker needs several connections, and the user has not asked for any of them. */
const WORKERS_MAX = 16
/** Up to this many workers are added one by one. More are used only if the cases mostly wait. */
const BUSY_WORKERS_MAX = 4
/** The cases mostly wait if this many cores are idle, and a multiple of the workers would keep this process at most so busy. */
const WAITING_IDLE_CORES_MIN = 1
const WAITING_LOAD_MAX = 0.5
const GROWTH_MAX = 4
/** The connections of a worker to one node: the sessions of a case, and one for internal statements. */
const CONNECTIONS_PER_WORKER = 5
/** How long cases must pass before the first worker is added, and between later ones. */
const SAMPLE_MS = 3_000
/** While the number may still grow, a turn takes no new case after this time. */
const UNSETTLED_TURN_MS = 5_000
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

function canIsolateCases({ capabilities }: Profile): boolean {
  return ISOLATING.every((one) => capabilities.has(one))
}

/** Chooses the workers automatically, unless the user has set their number. Undefined if a problem could not be traced to its case. */
export function chooseWorkers(
  given: number | undefined,
  {
    opened: { sides, restart },
    specs,
  }: { readonly opened: OpenedSides; readonly specs: SideSpecs },
  open: (count: number) => Promise<readonly Sides[]>,
): Workers | undefined {
  if (given !== undefined) return createFixedWorkers(given, open)
  if (specs.serverLog !== undefined || restart || !canIsolateCases(sides.profile)) return undefined
  const count = (wanted: number) => countConnections(sides.subject, wanted)
  return new AutomaticWorkers(open, areSidesDisposable(specs) ? count : undefined)
}

/**
 * Starts with one worker, and adds one whenever cases have passed for a while and this machine has
 * time left. If the cases mostly wait, for the network or for lagging nodes, it multiplies them. After a mismatch it returns to one worker and waits twice as long, because the
 * findings of a case that ran alone are easier to reproduce.
 */
export class AutomaticWorkers implements Workers {
  readonly isAutomatic = true
  count = 1
  /** The most workers that have run at once. */
  mostUsed = 1
  private max: number
  private sampleMs = SAMPLE_MS
  private load = NO_LOAD
  private measuringSinceMs = Infinity

  /**
   * `countConnections` returns how many of the wanted connections the server accepts at the same time.
   * That fills the server for a moment, so omit it if others use the server. It then gets few workers.
   */
  constructor(
    private readonly open: (count: number) => Promise<readonly Sides[]>,
    private readonly countConnections: ((wanted: number) => Promise<number>) | undefined,
    private readonly readLoad: () => LoadSample = readMachineLoad,
  ) {
    this.max = countConnections ? WORKERS_MAX : BUSY_WORKERS_MAX
  }

  get isDueToChange(): boolean {
    if (this.count >= this.max) return false
    return this.readLoad().elapsedMs - this.measuringSinceMs >= UNSETTLED_TURN_MS
  }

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
    this.measuringSinceMs = before.elapsedMs
    await work().finally(() => {
      this.measuringSinceMs = Infinity
    })
    const after = this.readLoad()
    const add = (key: keyof LoadSample): number => this.load[key] + after[key] - before[key]
    this.load = { elapsedMs: add('elapsedMs'), ownMs: add('ownMs'), idleMs: add('idleMs') }
    if (this.load.elapsedMs < this.sampleMs) return
    const wanted = Math.min(this.chooseCount(), this.max)
    this.load = NO_LOAD
    if (wanted > Math.max(BUSY_WORKERS_MAX, this.mostUsed)) await this.limitToServer(wanted)
    const isMultiplied = Math.min(wanted, this.max) > this.count + 1
    this.count = Math.min(wanted, this.max)
    // Starting several workers would otherwise use up the turn in which they are to take cases.
    if (isMultiplied) await this.openLanes()
  }

  /** A server that has no room for this many workers keeps half of its free connections for other clients. */
  private async limitToServer(count: number): Promise<void> {
    const wanted = count * CONNECTIONS_PER_WORKER
    const accepted = await this.countConnections?.(wanted)
    if (accepted !== undefined && accepted < wanted)
      this.max = Math.max(this.count, Math.floor(accepted / 2 / CONNECTIONS_PER_WORKER))
  }

  backOff(): void {
    this.count = 1
    this.sampleMs *= 2
    this.load = NO_LOAD
  }

  private chooseCount(): number {
    const { count, load } = this
    const [ownLoad, idleCores] = [load.ownMs / load.elapsedMs, load.idleMs / load.elapsedMs]
    const growth = Math.min(GROWTH_MAX, Math.floor(WAITING_LOAD_MAX / ownLoad))
    if (growth > 1 && idleCores >= WAITING_IDLE_CORES_MIN) return count * growth
    const hasRoom = idleCores >= IDLE_CORES_MIN && (ownLoad * (count + 1)) / count <= OWN_LOAD_MAX
    return hasRoom && count < BUSY_WORKERS_MAX ? count + 1 : count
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
