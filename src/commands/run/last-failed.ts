import { join } from 'node:path'
import { findNewestRun, resolveReportsFolder } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { requireEvidence } from '../../report/command-result.js'
import { listFailingWithDuplicates } from '../../report/findings.js'
import { readRun } from '../../report/render.js'
import { printSummary } from '../../report/terminal/summary.js'
import { replayInputs } from '../replay/replay.js'
import type { SearchOptions } from '../shared/options.js'

/**
 * `goldeneye run --last-failed`: replays the reduced cases of the last run's findings, optionally
 * only those of the named workloads.
 */
export async function replayLastFailed(flags: SearchOptions): Promise<number> {
  const reports = resolveReportsFolder(flags)
  const folder = findNewestRun(reports)
  if (folder === undefined)
    throw new UsageError(`there are no runs in ${reports}`, 'run it without --last-failed first')
  const { workload: names = [] } = flags
  const { findings, verdict, reason } = readRun(folder)
  const failed = listFailingWithDuplicates(findings).filter(
    ({ workload }) => names.length === 0 || names.includes(workload),
  )
  const files = failed.map(({ id }) => join(folder, 'findings', id, 'case.sql'))
  if (files.length > 0) return (await replayInputs(files, flags)).exitCode
  const conclusion = `nothing to run: the last run, ${folder}, has no findings`
  const claim = {
    what: 'the last run left nothing to fix',
    unit: 'run',
    asked: 1,
    verified: verdict === 'agree' || verdict === 'findings' ? 1 : 0,
    because: reason,
    next: 'run it again without --last-failed',
  }
  return printSummary(requireEvidence({ exitCode: EXIT.agree, conclusion, claims: [claim] }))
}
