import { appendFileSync } from 'node:fs'
import { formatAnnotations, listProblems } from '../report/annotations.js'
import type { RunSummary } from '../report/summary.js'
import { renderSummaryMarkdown } from '../report/writers/markdown.js'
import { writeOwn } from './guard.js'

/** In GitHub Actions, publishes the findings as annotations and in the job summary. */
export function publishToGitHubJob(summary: RunSummary, folder: string): void {
  const { GITHUB_ACTIONS, GITHUB_STEP_SUMMARY } = process.env
  if (!GITHUB_ACTIONS) return
  for (const line of formatAnnotations(listProblems(summary, folder)))
    writeOwn(process.stdout, `${line}\n`, 'commands')
  if (GITHUB_STEP_SUMMARY)
    appendFileSync(GITHUB_STEP_SUMMARY, renderSummaryMarkdown(summary, folder))
}
