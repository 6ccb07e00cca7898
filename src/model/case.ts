import type { Known } from './known.js'
import type { CaseId, Plan } from './plan.js'

/** A replayable file: its origin, what it shows, and the plan. `src/cases/case-file.ts` defines the text format. */
export interface Case {
  readonly header: CaseHeader
  readonly plan: Plan
}

export interface CaseHeader {
  /** The finding that this case shows, `GE-` and eight hexadecimal digits. */
  readonly finding?: string
  readonly oracle?: string
  readonly kind?: string
  readonly from?: CaseId
  /** The case does not differ every time. It agrees only if it does so in this many runs. */
  readonly repeat?: number
  /** Set in cases under corpus/known: the difference that this case shows is accepted. */
  readonly known?: Known
}

/** The file that marks a folder as a suite of `goldeneye check`. */
export const SUITE_MANIFEST = 'goldeneye-suite.json'
