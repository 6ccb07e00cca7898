import type { Case } from '../../core/case.js'
import type { SourceStatement } from '../../core/input.js'
import type { Step } from '../../core/plan.js'
import type { ReaderDoubt } from './lost/lost-statement.js'
import type { SkippedInput } from './skips.js'
import type { FileNeeds } from './sqllogictest/convert.js'
import type { StreamOptions } from './stream/records.js'

interface TableName {
  readonly schema: string
  readonly name: string
}

/** A foreign key that translation removed, with the names that it has at the end of the input. */
export interface OmittedForeignKey {
  readonly table: TableName
  readonly columns: readonly string[]
  readonly parent: TableName
  /** Empty for the primary key. */
  readonly parentColumns: readonly string[]
}

/** What a reader has learned about an input as a whole. */
export interface InputReading {
  /** A `report` is a pasted shell session or Markdown page. A `log` may also be a trace. */
  readonly form: 'script' | 'report' | 'log' | 'test'
  readonly doubts?: readonly ReaderDoubt[]
  /** Its sessions follow from labels, prompts or `\connect`. */
  readonly infersSessions?: boolean
}

export interface LoadedCase {
  readonly case: Case
  /** The number of input statements, including skipped ones. */
  readonly found: number
  /** The input statement of each step, or undefined for a step that goldeneye added. By default, each step is one. */
  readonly sources?: readonly (SourceStatement | undefined)[]
  readonly skipped: readonly SkippedInput[]
  readonly reading?: InputReading
  /** The line on which each step begins, counted from 1, if the format has line numbers. */
  readonly lines?: readonly number[]
  /** The absolute paths of the files that it includes, directly or not. */
  readonly includes?: readonly string[]
  /** The cases that create what this one uses. They are its first steps, and are not counted in `found`. */
  readonly setup?: { readonly files: readonly string[]; readonly stepCount: number }
  /** Set only with `isFuzzed`. */
  readonly foreignKeys?: readonly OmittedForeignKey[]
  /** What both targets must provide; undefined if nothing special is needed. */
  readonly needs?: FileNeeds
  /** Whether it is a sqllogictest file, which may have statements that fail on purpose, or none. */
  readonly isTest?: boolean
  /** Whether a script was read as DuckDB's SQL, because translation would have changed it needlessly. */
  readonly isDuckDB?: boolean
  /** Caveats about the input for the report, as sentences without a final period. */
  readonly remarks?: readonly string[]
  /** The text of standard input, which cannot be read a second time. */
  readonly piped?: string
}

export interface LoadOptions extends StreamOptions {
  /** The folder to which relative paths in sqllogictest files refer, unless the file is in a checkout of the suite. */
  readonly testData?: string
  /** The files and migration folders that run before the case, in order. */
  readonly setup?: readonly string[]
  /** Reads scripts for `run --mutate`, which binds their placeholders and restores their foreign keys. */
  readonly isFuzzed?: boolean
  /** The DuckDB library that decides a script's dialect. Default: the bundled one. */
  readonly library?: string
  /** The text of an input that was piped in before. */
  readonly piped?: string
}

export function findStepLineNumber(loaded: LoadedCase, step: Step | undefined): number | undefined {
  return step && loaded.lines?.[loaded.case.plan.steps.indexOf(step)]
}
