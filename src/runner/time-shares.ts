import type { Track } from './tracks.js'

/** Smoke checks run first, for at most this fraction of the run's time. The rest belong to `other`. */
const SMOKE_SHARE = 1 / 3

/** The shares in the testing time. `faults` has cases only with `--faults`. */
const SHARES = { walk: 1 / 2, faults: 1 / 3 } as const
/** The other tracks divide what is left by these weights. */
const WEIGHTS = { main: 2, cluster: 1, other: 1 } as const

const TRIAGE_SHARE = 0.25
/** Wrong data is of little use until its write is known, so its triage may take this share. */
const DATA_TRIAGE_SHARE = 0.5
/** Triage is due this long before the end of a round, which leaves room for a slow case to finish first. */
const TRIAGE_LEAD = 0.35
const ROUND_MS_MAX = 60_000

/**
 * The maximum fraction of the run's time for one turn of concurrent cases, or for the extra parts
 * of one case, so that every workload gets a turn.
 */
export const TURN_SHARE = 0.05

/** About how long a case with bulk data takes. */
const LARGE_CASE_MS = 10_000

/** If many mismatches wait, one reduction gets this fraction of the remaining triage time. */
const REDUCTIONS_AHEAD = 6
const REDUCTION_MS_MIN = 2_000

/** Divides `--duration` between the tracks, and into rounds that end with triage. Testing gets the time that triage does not need. */
export class TimeShares {
  private readonly testedMs = { smoke: 0, walk: 0, faults: 0, main: 0, cluster: 0, other: 0 }

  constructor(readonly durationMs: number) {}

  charge(track: Track | 'smoke', elapsedMs: number): void {
    this.testedMs[track === 'smoke' && !this.hasSmokeTime ? 'other' : track] += elapsedMs
  }

  get hasSmokeTime(): boolean {
    return this.testedMs.smoke < SMOKE_SHARE * this.durationMs
  }

  /** Orders the tracks that have cases, starting with the one that is furthest behind its share. */
  rank(tracks: readonly Track[]): readonly Track[] {
    const sum = (of: Partial<Record<Track, number>>): number =>
      tracks.reduce((total, track) => total + (of[track] ?? 0), 0)
    // A single server has more time for the workloads that it does have.
    const weights = tracks.includes('cluster')
      ? WEIGHTS
      : { ...WEIGHTS, other: WEIGHTS.other + WEIGHTS.cluster }
    const getShare = (track: Track): number =>
      track === 'walk' || track === 'faults'
        ? SHARES[track]
        : ((1 - sum(SHARES)) * weights[track]) / sum(weights)
    const getUse = (track: Track): number => this.testedMs[track] / getShare(track)
    return tracks.toSorted((one, other) => getUse(one) - getUse(other))
  }

  /** Whether the other tracks have used up their time, so that the rest belongs to the walk. */
  get isWalkOverdue(): boolean {
    const { walk, ...others } = this.testedMs
    const othersMs = Object.values(others).reduce((sum, one) => sum + one)
    const walkMs = SHARES.walk * this.durationMs
    return walk < walkMs && othersMs >= this.durationMs - walkMs
  }

  get isWalkBehind(): boolean {
    return (
      this.testedMs.walk <
      SHARES.walk * Object.values(this.testedMs).reduce((sum, one) => sum + one)
    )
  }

  get turnMs(): number {
    return TURN_SHARE * this.durationMs
  }

  /** Whether the run is too short for a case that takes many seconds. */
  get isShort(): boolean {
    return this.turnMs < LARGE_CASE_MS
  }

  /** A run has at least two rounds, so that one long case at its end cannot take all the triage time. */
  private get roundMs(): number {
    return this.durationMs / Math.max(2, Math.ceil(this.durationMs / ROUND_MS_MAX))
  }

  /** Whether the triage of the last round is due. */
  isAboutToEnd(elapsedMs: number): boolean {
    return this.durationMs - elapsedMs <= TRIAGE_LEAD * this.roundMs
  }

  isTriageDue(elapsedMs: number, triagedMs: number, hasNewData = false): boolean {
    const { roundMs } = this
    if (hasNewData && triagedMs < DATA_TRIAGE_SHARE * this.durationMs) return true
    return triagedMs < Math.floor(elapsedMs / roundMs + TRIAGE_LEAD) * roundMs * TRIAGE_SHARE
  }

  /** Whether a case may use triage time ahead of triage's turn, to run again without an unsupported feature. While mismatches wait, it gets only a part. */
  mayRerun(elapsedMs: number, triagedMs: number, isTriageWaiting: boolean): boolean {
    const rounds = Math.floor(elapsedMs / this.roundMs) + (isTriageWaiting ? TRIAGE_SHARE : 1)
    return triagedMs < rounds * this.roundMs * TRIAGE_SHARE
  }

  /** Returns the milliseconds that the next reduction may take, if this many reductions share the remaining time. */
  limitReduction(triagedMs: number, shareCount: number): number {
    const leftMs = TRIAGE_SHARE * this.durationMs - triagedMs
    return Math.max(REDUCTION_MS_MIN, leftMs / Math.min(shareCount, REDUCTIONS_AHEAD))
  }
}
