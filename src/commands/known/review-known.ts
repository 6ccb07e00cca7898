import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { createOptionReader } from '../../config/options/resolve.js'
import { resolveReportsFolder, resolveSides } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { EVENTS_FILE } from '../../report/event-log.js'
import type { RunEvent } from '../../report/events.js'
import { countKnownUse, type KnownUse } from '../../report/known.js'
import { readEvents } from '../../report/read-events.js'
import { listReviewReasons } from '../../triage/excuse/known/health.js'
import type { KnownCase } from '../../triage/excuse/known/known-case.js'
import { isExpired } from '../../triage/excuse/known/known-events.js'
import type { CommandOptions } from '../shared/options.js'
import { getTodayIsoDate, loadKnownIfPresent, resolveKnownFolder } from './known-folder.js'
import { type KnownReplayResult, replayKnown } from './replay-known.js'

const RUNS_READ_MAX = 500

function countKnownUses(reports: string, runsMax: number): ReadonlyMap<string, KnownUse> {
  const runs = existsSync(reports) ? readdirSync(reports).sort().reverse() : []
  const logs = runs
    .filter((run) => run !== 'latest') // An alias of another run, which would count twice.
    .map((run) => join(reports, run, EVENTS_FILE))
    .filter((log) => existsSync(log))
  return countKnownUse(readEventLogs(logs.slice(0, RUNS_READ_MAX)), runsMax)
}

/** Reads one log at a time, so that only one is in memory. A log that cannot be read is skipped. */
function* readEventLogs(logs: readonly string[]): Iterable<readonly RunEvent[]> {
  for (const log of logs) {
    try {
      yield readEvents(log)
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
    }
  }
}

export type Checked = ReturnType<typeof reviewKnownDifference>

const NEVER: KnownUse = { counted: 0, seen: 0, shows: [] }

export interface KnownReview {
  readonly checked: readonly Checked[]
  /** How many of the known differences could be replayed on a target. */
  readonly replayedCount: number
}

/** Replays each known difference, and looks up how often the latest runs matched it. Throws UsageError. */
export async function reviewKnownDifferences(
  options: CommandOptions<'known check'>,
): Promise<KnownReview> {
  const { config } = resolveSides(options)
  const wanted = createOptionReader('known check', options)('lastRuns')
  const all = await loadKnownIfPresent(resolveKnownFolder(options, config.knownDifferences))
  const uses = countKnownUses(resolveReportsFolder(options), wanted)
  const replayed =
    all.length === 0 ? new Map<string, KnownReplayResult>() : await replayKnown(all, options)
  const checked = all.map((known) => {
    const use = uses.get(known.name) ?? NEVER
    return reviewKnownDifference(known, replayed.get(known.name), { use, wanted })
  })
  const replayedCount = [...replayed.values()].filter(({ shows }) => shows !== undefined).length
  return { checked, replayedCount }
}

function reviewKnownDifference(
  { name, file, known: { issue, expires } }: KnownCase,
  replayed: KnownReplayResult | undefined,
  { use, wanted }: { readonly use: KnownUse; readonly wanted: number },
) {
  const complaints = listReviewReasons({
    shows: replayed?.shows,
    isExpired: isExpired(expires, getTodayIsoDate()),
    runs: { ...use, wanted },
    looks: use.shows.length,
  })
  return { name, file, issue, complaints, detail: replayed?.detail ?? 'not run', use }
}
