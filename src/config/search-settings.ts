import { randomBytes } from 'node:crypto'
import { UsageError } from '../core/errors.js'
import { DUCKLAKE_VERSIONS, type DuckLakeVersion } from '../core/workload.js'
import { parseSeed } from '../generate/seed.js'
import type { Config } from './config.js'
import { checkCount, DURATION_MS_MAX, parseCount, parseDuration } from './duration.js'
import { resolveSetting } from './settings.js'
import { parseShard } from './shard.js'

const DEFAULT_DURATION_MS = 60_000

export interface SearchFlags {
  readonly seed?: string
  readonly shard?: string
  readonly cases?: string
  readonly duration?: string
  readonly maxFindings?: string
  readonly timeout?: string
  readonly confirm?: string
  readonly reduceBudget?: string
  readonly writers?: string
  readonly commits?: string
  readonly workers?: string
  readonly ducklakeVersion?: string
  readonly faults?: string
  readonly sessions?: string
}

export type SearchSettings = Readonly<ReturnType<typeof resolveSearch>>

/** Settings that a program passes as numbers. They take precedence over all other sources. */
export interface SearchValues {
  readonly seed?: bigint | number
  readonly cases?: number
  readonly durationMs?: number
  readonly maxFindings?: number
  readonly workers?: number
}

export function resolveSearch(flags: SearchFlags, config: Config, values: SearchValues = {}) {
  const checked = (name: Exclude<keyof SearchValues, 'seed'>, max?: number) =>
    checkCount(values[name], name, max)
  const number = (flag: keyof SearchFlags, name: string, configured?: number) => {
    const text = resolveSetting(flags[flag], name, configured)
    return text === undefined ? undefined : parseCount(text, `--${name}`, { min: 1 })
  }
  const time = (flag: keyof SearchFlags, name: string, configured?: string) => {
    const text = resolveSetting(flags[flag], name, configured)
    // Only the reduction budget may be 0, which turns reduction off.
    const minMs = name === 'reduce-budget' ? 0 : 1
    return text === undefined ? undefined : parseDuration(text, `--${name}`, minMs)
  }
  const seed = values.seed?.toString() ?? resolveSetting(flags.seed, 'seed', config.seed)
  const cases = checked('cases') ?? number('cases', 'cases', config.cases)
  const durationMs =
    checkCount(values.durationMs && Math.round(values.durationMs), 'durationMs', DURATION_MS_MAX) ??
    time('duration', 'duration', config.duration)
  const shard = resolveSetting(flags.shard, 'shard')
  return {
    seed: seed === undefined ? BigInt(randomBytes(4).readUInt32BE()) : parseSeed(seed),
    cases,
    shard: shard === undefined ? undefined : parseShard(shard, seed),
    durationMs: durationMs ?? (cases === undefined ? DEFAULT_DURATION_MS : undefined),
    // The workload or the seed decides those that are undefined.
    writers: parseOptionalCount(flags.writers, '--writers', { min: 1, max: WRITERS_MAX }),
    commits: parseOptionalCount(flags.commits, '--commits', { min: 1, max: COMMITS_MAX }),
    sessions: parseOptionalCount(flags.sessions, '--sessions', SESSIONS),
    workers:
      checked('workers', WORKERS_MAX) ??
      parseOptionalCount(resolveSetting(flags.workers, 'workers', config.workers), '--workers', {
        min: 1,
        max: WORKERS_MAX,
      }),
    ducklake: parseDuckLakeVersion(flags.ducklakeVersion),
    faults: flags.faults?.split(',').map((name) => name.trim()),
    maxFindings:
      checked('maxFindings') ?? number('maxFindings', 'max-findings', config.maxFindings),
    timeoutMs: time('timeout', 'timeout', config.timeout) ?? 30_000,
    confirm: number('confirm', 'confirm') ?? 3,
    reduceBudgetMs: time('reduceBudget', 'reduce-budget') ?? 20_000,
  }
}

/** Each writer is a connection to the endpoint. */
const WRITERS_MAX = 256
const COMMITS_MAX = 1_000_000
/** Each worker has its own DuckDB instance and connections. */
const WORKERS_MAX = 64
const SESSIONS = { min: 2, max: 500 }

function parseOptionalCount(
  text: string | undefined,
  flag: string,
  range: { readonly min: number; readonly max: number },
): number | undefined {
  return text === undefined ? undefined : parseCount(text, flag, range)
}

export function parseDuckLakeVersion(text: string | undefined): DuckLakeVersion | undefined {
  const version = DUCKLAKE_VERSIONS.find((one) => one === text)
  if (text === undefined || version) return version
  throw new UsageError(
    `--ducklake-version ${text} is not a supported DuckLake version`,
    `use ${DUCKLAKE_VERSIONS.join(' or ')}, or remove the flag to test both`,
  )
}
