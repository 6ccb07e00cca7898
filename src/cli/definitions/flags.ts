import type { InputOptions, SearchOptions } from '../../commands/shared/options.js'

export type FlagText =
  | string
  | {
      readonly description: string
      readonly many?: true
      readonly choices?: readonly string[]
      readonly default?: string
      readonly isRequired?: true
      /** A name from an earlier release, such as `--out`. It still works, but is not documented. */
      readonly formerName?: string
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

/** The flags that the command line reads itself. Each command in src/commands/ declares its other flags. */
export interface GivenFlags extends SearchOptions, InputOptions {
  readonly dryRun?: boolean
  readonly grep?: string
  readonly json?: boolean
  readonly keep?: boolean
  readonly lastRuns?: string
  readonly step?: boolean
  readonly strict?: boolean
}

export const CONFIG: Flags = {
  '--config <file>': 'read this config file (default: goldeneye.config.json, if it exists)',
}
export const TIMEOUT: Flags = {
  '--timeout <time>': 'limit the time for each statement (default: 30s)',
}
export const QUIET: Flags = { '--quiet': 'hide progress output' }
export const VERBOSE: Flags = { '--verbose': 'print every finding, workload and remark in full' }
export const JSON_TEXT: Flags = { '--json': 'print JSON' }
export const REPORTS: Flags = { '--out <folder>': 'use this reports folder (default: reports)' }
export const KNOWN_FOLDER: Flags = {
  '--known <folder>': 'use this folder of known differences (default: corpus/known)',
}
export const CASE_NAME: Flags = { '--name <slug>': 'name the case file, without .case.sql' }

export const WAIT: Flags = {
  '--wait <time>':
    'wait this long for the server to accept connections (default: 0s at the start, 30s after a crash)',
}

export const EXTENSIONS: Flags = {
  '--extension-dir <folder>':
    'load DuckDB extensions from this folder, for the targets quack:HOST:PORT, ducklake and ducklake:TARGET',
}

export const TARGETS: Flags = {
  Targets: '',
  '--reference <target>':
    'compare with this target: duckdb, any other target, or none (default: the DuckDB version that the server runs)',
  '--subject <target>':
    'test this target: a URL, a name from the config file, lab, lab:mutant=NAME, postgres, postgres:sync, duckdb:perturbed or quack:HOST:PORT (default: lab)',
  '--profile <name>':
    'use this server profile for the URL: a name, or a file from probe profile (default: detected)',
  '--mutant <name>':
    'inject a deliberate bug through a proxy in front of the URL, to verify that goldeneye finds it; join several with + (see list mutants)',
  '--subject-files <folder>': 'let the server create database files in this folder',
  '--postgres-dir <folder>':
    'start PostgreSQL from this folder, which contains bin/ (default: the newest installation)',
  ...EXTENSIONS,
  '--scratch <database>':
    "declare the subject's database disposable: allows a DuckLake, and DDL that can break WAL replay of a DuckDB file",
  '--unprotected <database>':
    "send statements unchanged, even if they modify tables that goldeneye did not create; name the subject's database to confirm",
  '--reference-crashes <skip|send>':
    'choose whether to send the server a case that crashes the reference (default: skip)',
  '--server-log <file>':
    "report sanitizer errors, panics and failed assertions in the server's log: a file, or a command such as 'docker logs -f --tail 0 db'",
  '--restart <command>': 'run this shell command to restart the server after a crash or hang',
  ...CONFIG,
  ...WAIT,
}

export const EXECUTION: Flags = {
  Execution: '',
  ...TIMEOUT,
  '--reduce-budget <time>': 'limit the time spent reducing each finding (default: 20s)',
  '--oracle <name>': { description: 'use only this oracle; may be repeated', many: true },
}

export const READING: Flags = {
  '--log-line-prefix <prefix>':
    'parse PostgreSQL logs with this prefix, from SHOW log_line_prefix (default: try common prefixes)',
  '--encoding <name>':
    'decode files that are neither UTF-8 nor UTF-16 with this encoding, such as windows-1252',
  '--from-database <name>':
    "read only this database's statements from a log or trace (default: the database with the most statements)",
}

export const KNOWN: Flags = {
  'Known differences': '',
  '--known <folder>':
    'read known differences from this folder (default: corpus/known, if it exists)',
  '--no-known': 'ignore the known differences, and report every finding',
  '--baseline <what>':
    'do not fail on findings that this baseline also has: a target such as the last release, or the reports of an earlier run',
}

export const OUTPUT: Flags = {
  Output: '',
  '--out <folder>': 'write reports to this folder (default: reports)',
  '--reporter <list>':
    'use these reporters: console,html,junit,json,markdown,codequality (default: all)',
  '--name <name>': 'name this run',
  ...QUIET,
  ...VERBOSE,
  '--log-level <level>': {
    description:
      'log messages of this level and above (info if omitted); without a terminal, debug and info also print raw events',
    choices: ['debug', 'info', 'warn', 'error'],
  },
}

export const ANONYMIZE: Flags = {
  '--anonymize [what]': {
    description:
      'replace values with others of the same type and length; pass names to replace identifiers too (default: values)',
    formerName: '--anonymise',
  },
}

/**
 * Expands a bare `--anonymize` to its default value. Commander would otherwise take the next
 * argument as the value.
 */
export function expandAnonymiseFlag(argv: readonly string[]): readonly string[] {
  return argv.map((word) => (/^--anonymi[sz]e$/.test(word) ? `${word}=values` : word))
}
