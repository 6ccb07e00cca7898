import { existsSync, realpathSync } from 'node:fs'
import { formatEvidence, formatUntriaged } from '../../../report/format.js'
import { formatDisplayPath, renderRun } from '../../../report/render.js'
import { escapeInvisible } from '../../../report/visible.js'
import { printLine } from '../../../terminal/lines.js'

/** `goldeneye report <run>`: regenerates a run's reports from its event log. */
export async function runReportCommand(folder: string): Promise<number> {
  // `latest` moves with every run, so the reports use the folder's real path.
  const run = existsSync(folder) ? realpathSync(folder) : folder
  const summary = renderRun(run)
  const seen = formatUntriaged(summary).map((text) => `! ${text}`)
  const lines = [
    escapeInvisible(summary.conclusion),
    ...seen,
    ...formatEvidence(summary),
    `${formatDisplayPath(run)}/index.html`,
  ]
  printLine(lines.join('\n'))
  return 0
}
