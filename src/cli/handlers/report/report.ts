import { existsSync, realpathSync } from 'node:fs'
import { createPainter } from '../../../report/console/paint.js'
import { formatSummaryRows } from '../../../report/console/summary-rows.js'
import { detectTerminal } from '../../../report/console/terminal.js'
import { formatUnrepairedLines, formatUntriaged } from '../../../report/format.js'
import { formatDisplayPath, renderRun } from '../../../report/render.js'
import { writeOwn } from '../../../report/terminal/guard.js'

/** `goldeneye report <run>`: regenerates a run's reports from its event log. */
export async function runReportCommand(folder: string): Promise<number> {
  // `latest` moves with every run, so the reports use the folder's real path.
  const run = existsSync(folder) ? realpathSync(folder) : folder
  const summary = renderRun(run)
  const paint = createPainter(detectTerminal(process.stdout, process.env).color)
  const lines = [
    ...formatUntriaged(summary).map((text) => `! ${text}`),
    ...formatUnrepairedLines(summary),
    ...formatSummaryRows(summary, formatDisplayPath(run), paint),
  ]
  writeOwn(process.stdout, `${lines.join('\n')}\n`, 'colours')
  return 0
}
