import type { SearchFlags, TargetFlags } from '../../config/settings.js'
import type { ResumedRun } from './run/resume.js'

export type FlagText =
  | string
  | {
      readonly says: string
      readonly many?: true
      readonly choices?: readonly string[]
      readonly usual?: string
      readonly isNeeded?: true
      /**
       * Flags that conflict with this one because they would have no effect, by their names in
       * GivenFlags.
       */
      readonly excludes?: readonly (keyof GivenFlags)[]
    }

/**
 * A command's flags, keyed by their command-line syntax. A key without a leading `-` is the title
 * of the next help group.
 */
export type Flags = Readonly<Record<string, FlagText>>

/**
 * The flags of all commands, as parsed by commander. The files in verbs/ define and describe each
 * command's flags.
 */
export interface GivenFlags extends TargetFlags, SearchFlags {
  readonly against?: string
  readonly anonymise?: string
  readonly anyTypes?: boolean
  readonly applies?: string
  readonly cert?: string
  readonly check?: boolean
  readonly compare?: string
  readonly delete?: boolean
  /** Keeps data values out of the run's record: cases are anonymized and results are stored as digests. */
  readonly digest?: boolean
  readonly directory?: string
  readonly disk?: string
  readonly dryRun?: boolean
  readonly duckdb?: string
  readonly encoding?: string
  readonly expires?: string
  readonly feature?: readonly string[]
  readonly for?: string
  readonly force?: boolean
  readonly format?: string
  readonly from?: string
  readonly fromDatabase?: string
  readonly grep?: string
  readonly guidance?: string
  readonly html?: string
  readonly index?: string
  readonly issue?: string
  readonly journal?: string
  /** For probes, the path of the JSON file to write. For other commands, whether to print JSON. */
  readonly json?: boolean | string
  readonly keep?: boolean
  readonly key?: string
  readonly lastFailed?: boolean
  readonly kind?: string
  /** False for `--no-known`. */
  readonly known?: string | boolean
  readonly listen?: string
  readonly logLevel?: string
  readonly logLinePrefix?: string
  readonly maxExecutions?: string
  readonly merge?: readonly string[]
  readonly name?: string
  readonly nodes?: string
  readonly olderThan?: string
  readonly oracle?: readonly string[]
  /** API only: called with the run's folder. */
  readonly onFolder?: (folder: string) => void
  readonly output?: string
  readonly owner?: string
  readonly quiet?: boolean
  /** Sends only read statements to the candidate. */
  readonly reads?: boolean
  readonly reason?: string
  readonly reporter?: string
  /** The run to resume, or true for the latest run. */
  readonly resume?: string | boolean
  /** Set by --resume: the run that is being resumed. */
  readonly resumed?: ResumedRun
  readonly runs?: string
  readonly sample?: string
  readonly speed?: boolean
  readonly step?: boolean
  readonly strict?: boolean
  readonly testData?: string
  readonly to?: string
  readonly type?: readonly string[]
  readonly values?: string
  readonly workload?: readonly string[]
  readonly yes?: boolean
}

export const CONFIG: Flags = {
  '--config <file>': 'config file (default: goldeneye.config.json, if there is one)',
}
export const TIMEOUT: Flags = { '--timeout <time>': 'time limit of a statement (default: 30s)' }
export const QUIET: Flags = { '--quiet': 'no progress on stderr' }
export const JSON_TEXT: Flags = { '--json': 'as JSON' }
export const REPORTS: Flags = { '--out <folder>': 'where the reports are (default: reports)' }
export const KNOWN_FOLDER: Flags = {
  '--known <folder>': 'the folder of accepted differences (default: corpus/known)',
}
export const CASE_NAME: Flags = { '--name <slug>': 'the name of its file, without .case.sql' }

export const WAIT: Flags = {
  '--wait <time>':
    'how long a URL is waited for: when it is not there yet (default: 0s), and after a crash (default: 30s)',
}

export const EXTENSIONS: Flags = {
  '--extension-dir <folder>':
    "where DuckDB's extensions are, for the targets quack:HOST:PORT, ducklake and ducklake:TARGET",
}

export const TARGETS: Flags = {
  Targets: '',
  '--reference <target>':
    'what is right: duckdb, any other target, or none (default: DuckDB in the version of the endpoint)',
  '--subject <target>':
    'what is tested: lab, lab:mutant=NAME, postgres, postgres:sync, duckdb:perturbed, a URL, quack:host:port, a configured name (default: lab)',
  '--profile <name>':
    'what kind of endpoint the URL is, or a file of probe profile (default: probed)',
  '--mutant <name>':
    'a deliberate fault in front of the URL, which the run has to find; join several with + (npx --no-install goldeneye list mutants)',
  '--subject-files <folder>': 'a folder of the endpoint in which it may create database files',
  '--postgres-dir <folder>':
    'the folder with bin/ of the PostgreSQL that is started (default: the newest that is found)',
  ...EXTENSIONS,
  '--scratch <database>':
    "declare the subject's database disposable: allows a DuckLake, and DDL that can break WAL replay of a DuckDB file",
  '--unprotected <database>':
    'send statements as they are written, also to tables that goldeneye did not make; names the database of the subject',
  '--reference-crashes <skip|send>':
    'whether a case that crashes the reference is sent to the server (default: skip)',
  '--server-log <file>':
    "the log of the server, or a command that prints it, like 'docker logs -f --tail 0 db': what sanitizers, panics and assertions say there is a finding",
  '--restart <command>':
    'a shell command that starts the endpoint again when a statement has ended or blocked it',
  ...CONFIG,
  ...WAIT,
}

export const EXECUTION: Flags = {
  Execution: '',
  ...TIMEOUT,
  '--reduce-budget <time>': 'time limit for making a difference smaller (default: 20s)',
  '--oracle <name>': { says: 'only this oracle; may be repeated', many: true },
}

export const READING: Flags = {
  '--log-line-prefix <prefix>':
    'how the lines of a .log file of PostgreSQL begin, as SHOW log_line_prefix prints it (default: the usual ones)',
  '--encoding <name>': 'of files that are neither UTF-8 nor UTF-16, such as windows-1252',
  '--from-database <name>':
    'of a log or trace with several databases: whose statements to read (default: the one with the most)',
}

export const KNOWN: Flags = {
  'Accepted differences': '',
  '--known <folder>': 'the folder that holds them (default: corpus/known, if it is there)',
  '--no-known': 'nothing is accepted',
  '--baseline <what>':
    'a target such as the last release, or the reports of an earlier run: what that shows, too, does not count',
}

export const OUTPUT: Flags = {
  Output: '',
  '--out <folder>': 'where reports go (default: reports)',
  '--reporter <list>': 'console,html,junit,json,markdown,codequality (default: all)',
  '--name <name>': 'the name of this run',
  ...QUIET,
  '--log-level <level>': { says: '', choices: ['debug', 'info', 'warn', 'error'], usual: 'info' },
}

export const ANONYMISE: Flags = {
  '--anonymise [what]':
    'other values of the same types and lengths: values (the default), or names too',
}

/**
 * Expands a bare `--anonymise` to its default value. Commander would otherwise take the next
 * argument as the value.
 */
export function withAnonymiseValue(argv: readonly string[]): readonly string[] {
  return argv.map((word) => (word === '--anonymise' ? '--anonymise=values' : word))
}
