import { randomBytes } from 'node:crypto'
import type { Config } from './config.js'
import type { FlagsOf } from './options/commands.js'
import { createOptionReader } from './options/resolve.js'
import { parseShard } from './shard.js'

const DEFAULT_DURATION_MS = 60_000
/** A minute is often too short to confirm every finding of a server with many bugs. */
const DEFAULT_OVERTIME_MS = 120_000

export type SearchSettings = Readonly<ReturnType<typeof resolveSearch>>

export function resolveSearch(flags: FlagsOf<'run'>, config: Config) {
  const read = createOptionReader('run', flags, config)
  const [cases, durationMs, seed, shard] = [
    read('cases'),
    read('duration'),
    read('seed'),
    read('shard'),
  ]
  return {
    seed: seed ?? BigInt(randomBytes(4).readUInt32BE()),
    cases,
    shard: shard === undefined ? undefined : parseShard(shard, seed),
    durationMs: durationMs ?? (cases === undefined ? DEFAULT_DURATION_MS : undefined),
    ...(durationMs === undefined && cases === undefined && { overtimeMs: DEFAULT_OVERTIME_MS }),
    // The workload or the seed decides those that are undefined.
    writers: read('writers'),
    commits: read('commits'),
    sessions: read('sessions'),
    workers: read('workers'),
    ducklake: read('ducklakeVersion'),
    faults: read('faults'),
    maxFindings: read('maxFindings'),
    timeoutMs: read('timeout'),
    confirm: read('confirm'),
    reduceBudgetMs: read('reduceBudget'),
  }
}
