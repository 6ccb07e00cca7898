import type { SearchFlags, SearchValues } from '../../config/search-settings.js'
import type { TargetFlags } from '../../config/settings.js'
import type { StopOptions } from '../../runner/lifecycle/interrupt.js'

/*
 * The options of the API's commands. Most are settings, which may also come from the environment
 * or the config file, so they use the same syntax as those. docs/reference/cli.md describes each one.
 */

export interface OutputOptions {
  readonly out?: string
  readonly name?: string
  /** A comma-separated list of reporters. */
  readonly reporter?: string
  readonly quiet?: boolean
  /** Prints every finding and remark. */
  readonly verbose?: boolean
  /** Writes the report files, but prints neither progress nor the summary. */
  readonly isSilent?: boolean
  readonly logLevel?: string
  /** Keeps data values out of the run's record: cases are anonymized and results are stored as digests. */
  readonly digest?: boolean
}

/** Options of every command that runs cases and has an event log. */
export interface RunOptions extends TargetFlags, SearchFlags, OutputOptions, StopOptions {
  readonly oracle?: readonly string[]
  /** The folder of known differences, or false to ignore them. */
  readonly known?: string | boolean
}

export interface SearchOptions extends RunOptions, Omit<InputOptions, 'anonymize'> {
  /** The files and folders to mutate. */
  readonly mutate?: readonly string[]
  /** The folder for the mutated cases that cover new features. */
  readonly saveCorpus?: string
  readonly workload?: readonly string[]
  readonly guidance?: string
  /** The run to resume, or true for the latest run. */
  readonly resume?: string | boolean
  /** Numbers that take precedence over the settings of the same meaning. */
  readonly numbers?: SearchValues
}

/** How case files are read. */
export interface InputOptions {
  readonly anonymize?: string
  readonly encoding?: string
  readonly fromDatabase?: string
  readonly logLinePrefix?: string
  readonly testData?: string
}

export interface ShadowOptions extends RunOptions {
  /** The URL of the production server. */
  readonly to?: string
  /** Sends only read statements to the candidate. */
  readonly reads?: boolean
  readonly sample?: string
}
