import { join, relative } from 'node:path'
import { resolveReportsFolder } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import { LAUNCHER } from '../../core/launcher.js'
import { type PastRun, toPastRun } from '../../report/history/past-run.js'
import { formatHistorySummary, renderHistoryPage } from '../../report/html/history-page.js'
import { formatDisplayPath, readRun } from '../../report/render.js'
import { findRunFolders } from '../../report/runs.js'
import { printLine, printStderrLine } from '../../report/terminal/lines.js'
import type { RunOptions } from '../shared/options.js'

/** `goldeneye report history`: writes one page that summarizes all runs in a folder. */
export async function reportHistory(named: string | undefined, flags: RunOptions): Promise<number> {
  const folder = named ?? resolveReportsFolder(flags)
  const runs = findRunFolders(folder).flatMap((run) => readPast(run, folder))
  // Sort by start time, not by folder name: a merged run's folder is created after the run.
  runs.sort((one, other) => one.startedAt.localeCompare(other.startedAt))
  if (runs.length === 0)
    throw new UsageError(
      `there are no runs in ${folder}`,
      `pass the reports folder; shards must be merged first: ${LAUNCHER} report merge`,
    )
  const file = join(folder, 'history.html')
  writeWholeFile(file, renderHistoryPage(runs), 'replace')
  printLine(`${formatHistorySummary(runs)}\n${formatDisplayPath(file)}`)
  return 0
}

/** Reads and summarizes a single log, because all logs together may not fit in memory. */
function readPast(run: string, folder: string): readonly PastRun[] {
  try {
    const summary = readRun(run)
    const isShard = summary.started.config.shard !== undefined
    return isShard ? [] : [toPastRun(summary, join(relative(folder, run), 'index.html'))]
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    printStderrLine(`skipped: ${error.message}`)
    return []
  }
}
