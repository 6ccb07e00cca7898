import { existsSync, realpathSync } from 'node:fs'
import { renderRun, shownPath } from '../../../report/render.js'
import { visible } from '../../../report/visible.js'
import { formatEvidence, leftOpenTexts } from '../../../report/words.js'
import { printLine } from '../../output/lines.js'

/** `goldeneye report <run>`: regenerates a run's reports from its event log. */
export async function report(folder: string): Promise<number> {
  // `latest` moves with every run, so the reports use the folder's real path.
  const run = existsSync(folder) ? realpathSync(folder) : folder
  const summary = renderRun(run)
  const seen = leftOpenTexts(summary).map((text) => `! ${text}`)
  const lines = [
    visible(summary.conclusion),
    ...seen,
    ...formatEvidence(summary),
    `${shownPath(run)}/index.html`,
  ]
  printLine(lines.join('\n'))
  return 0
}
