import type { Known } from './known.js'
import type { CaseId, Plan } from './plan.js'

/**
 * A replayable test case: a plan, and a header with its origin and finding.
 * `src/cases/case-file.ts` defines the text format.
 */
export interface Case {
  readonly header: CaseHeader
  readonly plan: Plan
}

export interface CaseHeader {
  /** The id of the finding that this case reproduces: `GE-` and eight hexadecimal digits. */
  readonly finding?: string
  readonly oracle?: string
  readonly kind?: string
  readonly from?: CaseId
  /** Set for a flaky case. It passes only if both sides agree in this many runs. */
  readonly repeat?: number
  /** Set for cases in corpus/known, which reproduce an accepted difference. */
  readonly known?: Known
}

/** The file that marks a folder as a `goldeneye check` suite. */
export const SUITE_MANIFEST = 'goldeneye-suite.json'

/** The folder in a suite that exists while a job records it. */
export const SUITE_WORK_FOLDER = '.goldeneye-recording'
