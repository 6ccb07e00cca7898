import type { ViolationCode } from './outcome.js'
import type { ValueFormat } from './value-format.js'

/** The classes of values that a server may confuse. `unreadable` and `blank` are not values of their column's type. */
export type ValueClass =
  | 'value'
  | 'null'
  | 'null-string'
  | 'empty'
  | 'number'
  | 'negative-zero'
  | 'infinity'
  | 'nan'
  | 'moment'
  | 'unreadable'
  | 'blank'

/** The changes that need no further data. `misread` is a right value in a format that clients misread. */
export type PlainChange =
  | 'misread'
  | 'wrong-sign'
  | 'overflow'
  | 'rounded'
  | 'misplaced-decimal-point'
  | 'spelling'
  | 'truncated'
  | 'spaces-lost'
  | 'start-missing'
  | 'extra-characters'
  | 'null-elements-lost'
  | 'elements-lost'
  | 'elements-added'
  | 'elements-reordered'
  | 'different-value'
  | 'different-number'
  | 'different-text'

/** What a server did to a value. It omits the values, so that equal transformations compare equal. */
export type ValueChange =
  | { readonly code: PlainChange }
  | { readonly code: 'replaced'; readonly expected: ValueClass; readonly actual: ValueClass }
  /** The parts of a date, time or interval that differ, the largest first. */
  | { readonly code: 'parts'; readonly parts: readonly string[] }

/** Whether clients cannot read the server's text as the value. */
export function isUnreadableChange(change: ValueChange | undefined): boolean {
  if (change?.code !== 'replaced') return change?.code === 'misread'
  return change.actual === 'unreadable' || change.actual === 'blank'
}

/** Whether a value is wrong in no recognizable way. */
export function isUnspecificChange(change: ValueChange | undefined): boolean {
  return change?.code.startsWith('different-') === true
}

export interface ExpectedAndActual<T = string> {
  readonly expected: T
  readonly actual: T
}

/** What triage and reports need to know about how two results differ. Each field applies to some mismatches only. */
export interface SymptomFacts {
  readonly change?: ValueChange
  /** The kinds of two outcomes that differ: `rows`, `done`, `nothing`, `error catalog`, `unknown timeout`. */
  readonly outcomes?: ExpectedAndActual
  /** A wrong column type, command tag or transaction status. */
  readonly replacement?: ExpectedAndActual
  readonly violation?: ViolationCode
  /** The acknowledgement that a readable response lacks. Whichever message shows that, it is one bug. */
  readonly omitted?: string
  /** The injected faults after which a write was lost. */
  readonly faults?: string
  /** The error of a statement that fails only on the subject, without names and values. */
  readonly newError?: string
  /** The error that the server sent before it closed the connection, without names and values. */
  readonly lastWords?: string
}

/** How the results of a mismatch differ, whatever its statement. */
export interface Symptom extends SymptomFacts {
  /** The type that it is about, with its containers: `DATE in LIST`. */
  readonly type?: string
  readonly format?: ValueFormat
  /** The symptom in words, without its type. Only for display. */
  readonly description: string
}

/** Bugs that have several symptoms. A known difference names one as `shows="* became JSON"`, so the texts must not change. */
export const FAULTS = {
  rawBytes: 'raw bytes as text',
  unquotedElements: 'elements without quotes',
  finiteInfinity: 'infinity became a moment',
  /** A nested value is sent as JSON, or as DuckDB prints it. */
  nestedText: 'JSON',
  reorderedFields: 'fields in another order',
  lostPrecision: 'no precision',
  missingResultSet: 'no result set',
  continuesAfterError: 'answers after an error',
  missingReadyForQuery: 'no ReadyForQuery',
} as const

/** What reports know of an outcome: its kind and its message, but not its rows. */
export type OutcomeSummary =
  | {
      readonly kind: 'error'
      readonly errorClass: string
      readonly sqlstate?: string
      readonly message: string
    }
  /** An error message that was sent as a result row. */
  | { readonly kind: 'error-row'; readonly message: string }
  | { readonly kind: 'not-sent'; readonly message: string }
  | {
      readonly kind: 'unknown'
      readonly reason: string
      readonly message: string
      /** Whether a response had begun. */
      readonly isUnfinished: boolean
    }
  | { readonly kind: 'done' }
  | { readonly kind: 'other'; readonly text: string }

/** One object of a final state that differs from the other side's. */
export interface ObjectSummary {
  /** Such as `rows`, `index` or `view`. */
  readonly kind: string
  readonly name: string
  /** Its definition, or a table's row count. */
  readonly description: string
  /** The number of rows that only this side has, and the first of them. */
  readonly extraCount: number
  readonly extraRows: readonly string[]
  readonly columns: readonly string[]
}
