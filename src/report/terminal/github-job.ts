import { appendFileSync } from 'node:fs'
import { formatAnnotations, listProblems } from '../annotations.js'
import type { RunSummary } from '../summary.js'
import { renderSummaryMarkdown } from '../writers/markdown.js'
import { writeOwn } from './guard.js'
import { writeOptionalOutput } from './optional-output.js'

/** In GitHub Actions, publishes the findings as annotations and in the job summary. */
export function publishToGitHubJob(summary: RunSummary, folder: string): void {
  const { GITHUB_ACTIONS, GITHUB_STEP_SUMMARY } = process.env
  if (!GITHUB_ACTIONS) return
  for (const line of formatAnnotations(listProblems(summary, folder)))
    writeOwn(process.stdout, `${line}\n`, 'commands')
  if (GITHUB_STEP_SUMMARY)
    writeOptionalOutput(`the job summary ${GITHUB_STEP_SUMMARY}`, () =>
      appendFileSync(GITHUB_STEP_SUMMARY, renderSummaryMarkdown(summary, folder)),
    )
}
