/** Divides the lines that a default run may print, on stdout and stderr together, among their sources. */
import { isConclusiveSurvey } from '../remarks.js'
import type { RunSummary } from '../summary.js'

/** Room for five findings with their SQL, and the headlines of some dozens more. */
const RUN_LINES_MAX = 150
const HEALTHY_RUN_LINES_MAX = 25

/** Progress lines while a run of one minute lasts. */
export const PROGRESS_LINES = 2
/** The most notices of each topic in two minutes of a run's duration. */
export const NOTICE_LINES = { mismatches: 2, incidents: 1 } as const
/** What `npm start` prints before it starts goldeneye. */
const NPM_LINES = 4
/** The cleanup of a user's server follows the summary. It may warn of leftovers, a failed CHECKPOINT and a failed login. */
const CLEANUP_LINES = 7

/** Returns the lines that remain for the summary. `warningLines` have been printed before it. */
export function countSummaryLines({ subject }: RunSummary, warningLines: number): number {
  const live = PROGRESS_LINES + NOTICE_LINES.mismatches + NOTICE_LINES.incidents
  return RUN_LINES_MAX - live - warningLines - (subject?.server ? CLEANUP_LINES : NPM_LINES)
}

/** Returns the length to which the summary is shortened, or Infinity if the run is not a healthy default run. */
export function countHealthySummaryLines(summary: RunSummary, warningLines: number): number {
  const isHealthy = summary.verdict === 'agree' && isConclusiveSurvey(summary)
  return isHealthy ? HEALTHY_RUN_LINES_MAX - NPM_LINES - PROGRESS_LINES - warningLines : Infinity
}
