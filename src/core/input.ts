import type { Parameter } from './statement.js'

/** A position in the input of a replay. */
export interface SourcePlace {
  /** Counted from 1. */
  readonly line: number
  /** Set if it is not the case's own file: an included file, or one of a folder. */
  readonly file?: string
}

/** One statement of the input. All steps that it was translated to share the same object. */
export interface SourceStatement extends SourcePlace {
  /** The input says that it fails or may fail. */
  readonly mayFail?: boolean
  /** Its original SQL, if translation changed it. */
  readonly written?: string
  /** The text that a client sent, if its steps differ from it in more than `written` shows. */
  readonly recorded?: string
  readonly original?: OriginalForm
  /** The result that a test file states. */
  readonly expected?: 'error' | { readonly rows: string } | { readonly count: number }
  /** The error message that a pasted session shows after it. */
  readonly shownError?: string
}

/** A statement that DuckDB needs translated, but that has the same meaning on any server that accepts it. */
export interface OriginalForm {
  readonly sql: string
  /** All parameters, if some are untyped. */
  readonly params?: readonly Parameter[]
  /** The SQL of its steps. If they have been changed since, for example to hide a secret, the original is not sent. */
  readonly translation: readonly string[]
  /** It creates a table with a storage clause such as `USING columnstore`, which the translation does not test. */
  readonly hasOwnStorage?: boolean
}

/** The possible results of an input statement. If it became several steps, the result latest in this list counts. */
export const INPUT_STATUSES = ['compared', 'failed-as-expected', 'skipped', 'failed'] as const
export type InputStatus = (typeof INPUT_STATUSES)[number]

/** Only statements are part of the totals. A clause is part of a statement that still runs, and a line is not SQL. */
export const INPUT_UNITS = ['statement', 'clause', 'line', 'file'] as const
export type InputUnit = (typeof INPUT_UNITS)[number]

/** The most positions that are listed for one reason. Counts stay exact beyond it. */
export const PLACES_MAX = 10_000

/** Ends the reason for a skip that leaves the point of a file untested. */
export const LIMITATION = '(a limitation of goldeneye)'
