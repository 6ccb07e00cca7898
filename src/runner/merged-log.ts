import { formatBuild, isOtherBuild } from '../core/build.js'
import { UsageError } from '../core/errors.js'
import { LAUNCHER } from '../core/launcher.js'
import { isLedgerEvent } from '../report/event-schemas/ledger.js'
import type { EventOf, RunEvent } from '../report/events.js'
import { summarizeRun } from '../report/summary.js'
import { buildCaseKey, type Shard } from './schedule.js'

/** The settings that all shards of a run must share. Otherwise they would run different cases. */
const IN_COMMON = {
  seed: ({ seed }) => seed,
  'list of workloads': ({ workloads }) => workloads.join(', '),
  'number of cases': ({ budget }) => budget.cases,
  'recorded suite': ({ config }) => config.suite,
  corpus: ({ config }) => config.corpusDigest,
  'number of shards': ({ config }) => getRunShard(config)?.of,
} satisfies Record<string, (started: EventOf<'run-started'>) => unknown>

type Log = readonly RunEvent[]

function startOf([first]: Log): EventOf<'run-started'> {
  if (first?.type === 'run-started') return first
  throw new UsageError('an event log has no run-started event', 'omit runs that did not start')
}

function getRunShard(config: EventOf<'run-started'>['config']): Shard | undefined {
  return config.shard as Shard | undefined
}

/** Merges the shards' events in time order, as if they came from one run, and lists the missing shards. */
export function mergeShardLogs(logs: readonly Log[]) {
  const parts = logs
    .map((log) => ({ log, started: startOf(log), shard: getRunShard(startOf(log).config) }))
    .sort((one, other) => (one.shard?.part ?? 0) - (other.shard?.part ?? 0))
  const [first, ...others] = parts
  if (!first) throw new UsageError('there are no runs to merge', 'name the folders of the shards')
  for (const { started } of others) requireSameRun(first.started, started)
  requireSameBuild(parts.map(({ started }) => started))
  const names = new Map<string, string>()
  const finished = new Set<string>()
  const merged = parts
    .flatMap(({ log }, at) => log.slice(1).map((event) => ({ event, at })))
    .filter(({ event: { type } }) => type !== 'run-finished' && type !== 'checkpoint')
    .sort((one, other) => one.event.t - other.event.t)
    .flatMap(({ event, at }): RunEvent[] => {
      if ('finding' in event) {
        const name = `${at} ${event.finding}`
        const finding = names.getOrInsertComputed(name, () => `F${names.size + 1}`)
        return [{ ...event, finding }]
      }
      if (isLedgerEvent(event)) return [prefixLedgerIds(event, `${at + 1}/`)]
      // Every shard reads the whole corpus, and skips the same files.
      if (event.type === 'input-accounted' && at > 0 && first.started.config.corpusDigest) return []
      if (event.type !== 'case-finished') return [event]
      // A shard that was run twice counts once.
      const isFirst = !finished.has(buildCaseKey(event))
      finished.add(buildCaseKey(event))
      return isFirst ? [event] : []
    })
  const { shard: _, ...config } = first.started.config
  return {
    started: { ...first.started, config },
    events: merged,
    missing: findMissingShards(parts),
  }
}

/** Each process numbers its executions by itself. */
export function prefixLedgerIds(event: RunEvent, prefix: string): RunEvent {
  if (event.type === 'mismatch-excused')
    return {
      ...event,
      observation: prefix + event.observation,
      cause: event.cause && prefix + event.cause,
    }
  if (event.type === 'execution-started') return { ...event, execution: prefix + event.execution }
  if (event.type !== 'execution-judged') return event
  const observations = event.observations.map((one) => ({ ...one, id: prefix + one.id }))
  return { ...event, execution: prefix + event.execution, observations }
}

function requireSameRun(first: EventOf<'run-started'>, other: EventOf<'run-started'>): void {
  for (const [what, get] of Object.entries(IN_COMMON)) {
    const [one, two] = [get(first), get(other)]
    if (one === two) continue
    throw new UsageError(
      `${first.run} and ${other.run} are not shards of the same run: the ${what} differs (${one ?? 'not set'} and ${two ?? 'not set'})`,
      `name only the shards of one run; ${LAUNCHER} report history compares runs`,
    )
  }
}

/** Another build may generate different cases from the same seed. */
function requireSameBuild(runs: readonly EventOf<'run-started'>[]): void {
  for (const one of runs) {
    const other = runs.find((run) => isOtherBuild(one, run))
    if (!other) continue
    throw new UsageError(
      `${one.run} and ${other.run} are not shards of the same run: the version of goldeneye differs (${formatBuild(one)} and ${formatBuild(other)})`,
      `run every shard with the same build; ${LAUNCHER} report history compares runs`,
    )
  }
}

/** Lists the shards, or unsharded runs, that did not finish. */
function findMissingShards(
  parts: readonly {
    readonly log: Log
    readonly started: EventOf<'run-started'>
    readonly shard: Shard | undefined
  }[],
): readonly string[] {
  const whole = parts.filter(({ log }) => {
    const { finished, verdict } = summarizeRun(log)
    return finished && ['agree', 'findings', 'inconclusive'].includes(verdict)
  })
  const count = parts[0]?.shard?.of
  if (count === undefined)
    return parts.filter((part) => !whole.includes(part)).map(({ started }) => started.run)
  const done = new Set(whole.map(({ shard }) => (shard?.part ?? 0) % count))
  return Array.from({ length: count }, (_, at) => at + 1)
    .filter((part) => !done.has(part % count))
    .map((part) => `shard ${part}/${count}`)
}
