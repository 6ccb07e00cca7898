import { randomBytes } from 'node:crypto'
import { basename, join } from 'node:path'
import { loadConfig } from '../../config/config.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import { clock } from '../../config/surroundings.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import { decideExitCode } from '../../report/decide.js'
import { EVENTS_FILE, EventLog } from '../../report/event-log.js'
import { copyStoredTexts } from '../../report/long-texts.js'
import { createMasker, maskUrlSecrets } from '../../report/mask.js'
import { readEvents } from '../../report/read-events.js'
import { readRun } from '../../report/render.js'
import { findRunFolders } from '../../report/runs.js'
import { summarizeRun } from '../../report/summary.js'
import { type RunOutcome, reportRun } from '../../runner/lifecycle/run-record.js'
import { mergeShardLogs } from '../../runner/merged-log.js'
import type { RunOptions } from '../shared/options.js'
import { resolveOutput } from '../shared/output.js'

/**
 * Merges shard results into one report, with the exit code that an
 * unsharded run would have.
 */
export function mergeShards(folders: readonly string[], flags: RunOptions): RunOutcome {
  const output = resolveOutput(flags, loadConfig(flags.config ?? getConfigPathFromEnv()))
  const runs = new Map(folders.flatMap(findRunFolders).map((folder) => [basename(folder), folder]))
  const logs = new Map([...runs.values()].map((run) => [run, readEvents(join(run, EVENTS_FILE))]))
  const { started, events, missing } = mergeShardLogs([...logs.values()].map(maskUrlSecrets))
  const startedMs = clock.nowMs()
  let t = 0
  const log = EventLog.open({
    out: output.out,
    name: flags.name ?? 'merged',
    id: randomBytes(2).toString('hex'),
    now: () => startedMs + t,
    mask: createMasker([]),
  })
  writeOrThrowUsageError(`the report in ${log.folder}`, 'free up disk space', () => {
    for (const [run, own] of logs) for (const event of own) copyStoredTexts(event, run, log.folder)
  })
  const written = [{ ...started, run: basename(log.folder) }, ...events].map((event) => {
    const { v: _v, seq: _seq, ...body } = event
    t = event.t
    return log.append(body)
  })
  for (const target of missing)
    log.append({ type: 'target-lost', target, reason: 'its log is missing or incomplete' })
  // If shards are missing, omit `run-finished`, so that `run --resume` can run the missing cases.
  if (missing.length === 0)
    log.append({
      type: 'run-finished',
      ...decideExitCode(summarizeRun(written), { kind: 'budget' }),
    })
  log.close()
  return reportRun(log.folder, readRun(log.folder), output)
}
