import { availableParallelism } from 'node:os'
import { createOptionReader } from '../../config/options/resolve.js'
import { accountForFiles } from '../../runner/input/input-ledger.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import { executeWithLakeClients } from '../replay/lake-clients.js'
import { resolveReplaySettings } from '../replay/replay-run.js'
import { describeBrokenFile } from '../shared/inputs/case-files.js'
import type { InputCase } from '../shared/inputs/load-inputs.js'
import type { CommandOptions, RunOptions } from '../shared/options.js'
import { type CorpusCaseResult, type CorpusFile, checkCases } from './check-cases.js'
import { loadCorpus } from './corpus-folder.js'

/** With more workers, contention between cases outweighs the time saved. */
const WORKERS_DEFAULT_MAX = 4

export interface CorpusCheckOutcome extends RunOutcome {
  /** The results of the cases that the run reached. */
  readonly results: readonly CorpusCaseResult[]
  readonly caseCount: number
}

/** Replays every case. The exit code is 1 if any case differs, 3 if any cannot run, and otherwise 0. */
export async function checkCorpus(
  names: readonly string[],
  options: RunOptions,
): Promise<CorpusCheckOutcome> {
  const settings = resolveReplaySettings({ ...options, name: options.name ?? 'corpus-check' })
  const workers = resolveWorkerCount(options)
  const { cases, skipped } = await loadCorpus(names)
  const files = cases.map(toCorpusFile)
  const plan = {
    verb: 'corpus check',
    needsCapabilities: true,
    cases: files.map(({ file }) => file),
    loaded: files.flatMap(({ loaded }) => loaded ?? []),
  }
  const results: CorpusCaseResult[] = []
  const outcome = await executeWithLakeClients(settings, plan, (run, lake) => {
    if (skipped.length > 0) run.record.emit(accountForFiles(skipped))
    return checkCases(files, { ...run, lake, workers, onResult: (result) => results.push(result) })
  })
  return { ...outcome, results, caseCount: files.length }
}

export function toCorpusFile({ file, loaded, broken }: InputCase): CorpusFile {
  return loaded ? { file, loaded } : { file, ...describeBrokenFile(file, broken) }
}

function resolveWorkerCount(flags: CommandOptions<'corpus check'>): number {
  const workers = createOptionReader('corpus check', flags)('workers')
  return workers ?? Math.min(WORKERS_DEFAULT_MAX, availableParallelism())
}
