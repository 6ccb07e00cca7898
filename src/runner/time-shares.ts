/** The workloads that start after the smoke checks and get most of the testing time. */
export const MAIN_WORKLOADS: readonly string[] = [
  'ducklake-metadata',
  'attach-storm',
  'typed-mutations',
]

/** The workload that counts acknowledged writes under concurrency. Its first case follows those of the main workloads. */
export const WRITE_COUNTING_WORKLOAD = 'write-bursts'

/** The workload in which writers on different nodes conflict. Its first case is short, and precedes those of the main workloads. */
export const RACING_WORKLOAD = 'replication-concurrent'

/** The workloads for replicated clusters. Their cases are short, so taking turns with the others would give them little time. */
export const CLUSTER_WORKLOADS: readonly string[] = ['replication', RACING_WORKLOAD]

/** The parts of a run that share its testing time. */
export type Track = 'main' | 'smoke' | 'other' | 'cluster' | 'walk' | 'faults'

/** Smoke checks run first, for at most this fraction of the run's time. */
const SMOKE_SHARE = 1 / 3

/** The shares in all testing time, including that of the smoke checks and the basics. `faults` has cases only with `--faults`. */
const FIXED_SHARES = { walk: 1 / 4, faults: 1 / 3 } as const
/** A series may take all the remaining time, so the walk goes first. */
const FIXED_TRACKS = ['walk', 'faults'] as const

/** The shares of the testing time after the smoke checks, and besides those two. Without a cluster, `other` gets that share too. */
const MAIN_SHARE = 2 / 3
const CLUSTER_SHARE = 0.2
/** The main workloads stay this fraction of the run's time ahead of their share, so that they still have it after another case. */
const MAIN_LEAD = 0.025

/** A series that precedes the basics starts no round after this fraction of the run's time. */
const BEFORE_BASICS_SHARE = 0.5

const TRIAGE_SHARE = 0.25
const DATA_TRIAGE_SHARE = 0.5
/** Triage is due this long before the end of a round, which leaves room for a slow case to finish first. */
const TRIAGE_LEAD = 0.35
/** The part of a round's triage time that cases may use for reruns while mismatches wait. */
const RERUN_SHARE = 0.25

/**
 * The maximum fraction of the run's time for one turn of concurrent cases, or for the extra parts
 * of one case, so that every workload gets a turn.
 */
export const TURN_SHARE = 0.05

/** About how long a case with bulk data takes. */
const LARGE_CASE_MS = 10_000

/** A run has at least two rounds, so that one long case at its end cannot take all the triage time. */
const ROUNDS_MIN = 2
const ROUND_MS_MAX = 60_000

/** If many mismatches wait, one reduction gets this fraction of the remaining triage time. */
const REDUCTIONS_AHEAD = 6
const REDUCTION_MS_MIN = 2_000

/** This long after the default duration, only the findings that are of little use otherwise are still reduced. */
export const REDUCING_OVERTIME_MS = 20_000

/** Divides `--duration` into rounds. Each round tests first and ends with triage, and testing gets the time that triage does not need. */
export class TimeShares {
  private readonly testedMs: Record<Track, number> = {
    main: 0,
    smoke: 0,
    other: 0,
    cluster: 0,
    walk: 0,
    faults: 0,
  }

  constructor(private readonly durationMs: number) {}

  charge(track: Track, elapsedMs: number): void {
    this.testedMs[track] += elapsedMs
  }

  areBasicsDue(elapsedMs: number): boolean {
    return elapsedMs >= BEFORE_BASICS_SHARE * this.durationMs
  }

  get hasSmokeTime(): boolean {
    return this.testedMs.smoke < SMOKE_SHARE * this.durationMs
  }

  /**
   * Orders the tracks by priority. Outside the main track, a workload's first case goes before any
   * second one. Smoke checks that did not fit at the start use the share of `other`.
   */
  rankTracks(hasUntried: (track: 'other' | 'cluster') => boolean): readonly Track[] {
    const { main, cluster } = this.testedMs
    const total = this.sharedMs
    const isClusterDue =
      hasUntried('cluster') || (!hasUntried('other') && cluster < CLUSTER_SHARE * total)
    const rest: readonly Track[] = isClusterDue
      ? ['cluster', 'smoke', 'other']
      : ['smoke', 'other', 'cluster']
    const isMainDue = main <= MAIN_SHARE * (total + MAIN_LEAD * this.durationMs)
    const ranked: readonly Track[] = isMainDue ? ['main', ...rest] : [...rest, 'main']
    // A workload's first case is worth more than a second walk or series.
    const areAllTried = !(hasUntried('other') || hasUntried('cluster'))
    const due = FIXED_TRACKS.filter(
      (track) => (areAllTried || this.testedMs[track] === 0) && this.computeOwedMs(track) >= 0,
    )
    return [...new Set([...due, ...ranked, ...FIXED_TRACKS])]
  }

  /** Whether the other tracks have used up their time, so that the rest belongs to the walk. */
  get isWalkOverdue(): boolean {
    const { walk } = this.testedMs
    return walk < this.walkMs && this.totalMs - walk >= this.durationMs - this.walkMs
  }

  /** The walk's share of the whole run. */
  get walkMs(): number {
    return FIXED_SHARES.walk * this.durationMs
  }

  /** How long a turn of this track may go on taking cases. */
  limitTurn(track: Track): number {
    const { main } = this.testedMs
    const limitMs = TURN_SHARE * this.durationMs
    if (track === 'walk' || track === 'faults') return Math.min(limitMs, this.computeOwedMs(track))
    if (track === 'main' || main === 0) return limitMs
    return Math.min(limitMs, main / MAIN_SHARE - this.sharedMs)
  }

  /** Whether the run is too short for a case that takes many seconds. */
  get isShort(): boolean {
    return TURN_SHARE * this.durationMs < LARGE_CASE_MS
  }

  private computeOwedMs(track: keyof typeof FIXED_SHARES): number {
    return FIXED_SHARES[track] * this.totalMs - this.testedMs[track]
  }

  private get totalMs(): number {
    return Object.values(this.testedMs).reduce((sum, one) => sum + one)
  }

  /** The testing time that the tracks have shared so far. */
  private get sharedMs(): number {
    const { main, smoke, other, cluster } = this.testedMs
    return main + other + cluster + Math.max(0, smoke - SMOKE_SHARE * this.durationMs)
  }

  private get roundMs(): number {
    return this.durationMs / Math.max(ROUNDS_MIN, Math.ceil(this.durationMs / ROUND_MS_MAX))
  }

  /** Whether the triage of the last round is due. */
  isAboutToEnd(elapsedMs: number): boolean {
    return this.durationMs - elapsedMs <= TRIAGE_LEAD * this.roundMs
  }

  isTriageDue(elapsedMs: number, triagedMs: number): boolean {
    const { roundMs } = this
    return triagedMs < Math.floor(elapsedMs / roundMs + TRIAGE_LEAD) * roundMs * TRIAGE_SHARE
  }

  /** Whether wrong data may go before further cases. Until its write is known, it is of little use. */
  hasTimeForData(triagedMs: number): boolean {
    return triagedMs < DATA_TRIAGE_SHARE * this.durationMs
  }

  /** Whether a case may use triage time ahead of triage's turn, to run again without an unsupported feature. */
  mayRerun(elapsedMs: number, triagedMs: number, isTriageWaiting: boolean): boolean {
    const rounds = Math.floor(elapsedMs / this.roundMs) + (isTriageWaiting ? RERUN_SHARE : 1)
    return triagedMs < rounds * this.roundMs * TRIAGE_SHARE
  }

  /** Returns the milliseconds that the next reduction may take, if this many reductions share the remaining time. */
  limitReduction(triagedMs: number, shareCount: number): number {
    const leftMs = TRIAGE_SHARE * this.durationMs - triagedMs
    return Math.max(REDUCTION_MS_MIN, leftMs / Math.min(shareCount, REDUCTIONS_AHEAD))
  }
}
