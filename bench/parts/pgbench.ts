import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { omitVariables } from './command.js'

/** Transactions that end this early in a round are not measured, because connections and the JIT compiler are still cold. */
const WARM_UP_SECONDS = 1

export interface Load {
  /** A built-in script of pgbench. */
  readonly script: string
  readonly clients: number
  /** The measured time, after the warm-up. */
  readonly seconds: number
}

/** The latencies of one round's transactions. */
export interface Latency {
  readonly averageMs: number
  readonly p95Ms: number
  readonly p99Ms: number
  readonly perSecond: number
}

export async function runPgbench(words: readonly string[]): Promise<void> {
  await promisify(execFile)('pgbench', words, { env: omitVariables(/^PG/) })
}

/** Runs one round. pgbench logs every transaction in `folder`, which must have no earlier log. */
export async function measureLatency(url: string, load: Load, folder: string): Promise<Latency> {
  await runPgbench([
    ...['--no-vacuum', '--random-seed=1', `--builtin=${load.script}`, `--client=${load.clients}`],
    ...[`--time=${WARM_UP_SECONDS + load.seconds}`, '--log', `--log-prefix=${join(folder, 'log')}`],
    url,
  ])
  const logs = readdirSync(folder).filter((name) => name.startsWith('log.'))
  const text = logs.map((name) => readFileSync(join(folder, name), 'utf8')).join('')
  return summarizeLog(text, load.seconds)
}

/** A line has the client, the transaction number, its latency in µs, the script, and its end in seconds and µs. */
export function summarizeLog(text: string, seconds: number): Latency {
  const transactions = [...text.matchAll(/^\d+ \d+ (\d+) \d+ (\d+) (\d+)$/gm)].map(
    ([, latencyUs, endSeconds, endUs]) => ({
      ms: Number(latencyUs) / 1000,
      endSeconds: Number(endSeconds) + Number(endUs) / 1e6,
    }),
  )
  const [first] = transactions
  const startSeconds = first ? first.endSeconds - first.ms / 1000 : 0
  const sorted = transactions
    .filter(({ endSeconds }) => endSeconds >= startSeconds + WARM_UP_SECONDS)
    .map(({ ms }) => ms)
    .sort((a, b) => a - b)
  if (sorted.length === 0) throw new Error('pgbench finished no transaction after the warm-up')
  const findPercentile = (percent: number) =>
    sorted[Math.ceil((percent * sorted.length) / 100) - 1] ?? Number.NaN
  return {
    averageMs: sorted.reduce((total, ms) => total + ms, 0) / sorted.length,
    p95Ms: findPercentile(95),
    p99Ms: findPercentile(99),
    perSecond: sorted.length / seconds,
  }
}
