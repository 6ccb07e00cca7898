import { existsSync, realpathSync } from 'node:fs'
import { renderRun, shownPath } from '../../../report/render.js'
import { visible } from '../../../report/visible.js'
import { formatEvidence, leftOpenTexts } from '../../../report/words.js'
import { printLine } from '../../output/lines.js'

/** `goldeneye report <run>`: renders everything in a run's folder again from its events. */
export async function report(folder: string): Promise<number> {
  // `latest` will be another run tomorrow, so the reports get the real path of the folder.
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
