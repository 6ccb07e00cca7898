import { DATABASE_SHARINGS } from '../../core/server-facts.js'
import { type Flags, override } from './flag.js'
import { COMMA_LIST, durationType, LIST } from './value-types.js'

export const CASE_OR_ID =
  'a finding id (GE-...), a case file, a .sql file, a trace or a case token (ge1:...)'

/** Each worker has its own DuckDB instance and connections. */
export const WORKERS_MAX = 64

export const CONFIG = {
  '--config <file>': {
    description: 'read this config file (default: goldeneye.config.json, if it exists)',
    hasVariable: true,
    api: {
      /** Path of a config file. Defaults to the file that the command line would read. */
      config: true,
    },
  },
} satisfies Flags
export const TIMEOUT = {
  '--timeout <time>': {
    description: 'limit the time for each statement',
    default: '30s',
    type: durationType(),
    hasVariable: true,
    config: { timeout: 'The time limit for each statement.' },
    setting: 'timeoutMs',
    mayChangeOnResume: true,
  },
} satisfies Flags
export const QUIET = { '--quiet': 'hide progress output' } satisfies Flags
export const VERBOSE = {
  '--verbose': 'print every finding, workload and remark in full',
} satisfies Flags
export const JSON_TEXT = { '--json': 'print JSON' } satisfies Flags
export const REPORTS = {
  '--out <folder>': {
    description: 'use this reports folder',
    default: 'reports',
    hasVariable: true,
    config: { out: 'The folder for reports.' },
    api: {
      /** The folder in which reports are written. */
      out: true,
    },
  },
} satisfies Flags
export const KNOWN_FOLDER = {
  '--known <folder>': 'use this folder of known differences (default: corpus/known)',
} satisfies Flags
export const CASE_NAME = {
  '--name <slug>': 'name the case file, without .case.sql',
} satisfies Flags

export const WAIT = {
  '--wait <time>': {
    description:
      'wait this long for the server to accept connections (default: 0s at the start, 30s after a crash)',
    hasVariable: true,
  },
} satisfies Flags

export const EXTENSIONS = {
  '--extension-dir <folder>': {
    description:
      'load DuckDB extensions from this folder, for the targets quack:HOST:PORT, ducklake and ducklake:TARGET',
    hasVariable: true,
    config: { extensionDir: 'The folder with DuckDB extensions, for Quack and DuckLake targets.' },
  },
} satisfies Flags

export const TARGETS = {
  Targets: '',
  '--reference <target>': {
    description:
      'compare with this target: duckdb, any other target, or none (default: the DuckDB version that the server runs)',
    hasVariable: true,
    config: {
      reference:
        'The target whose results count as correct. Default: the DuckDB version that the server runs.',
    },
    api: { reference: true },
  },
  '--subject <target>': {
    description:
      'test this target: a URL, a name from the config file, lab, lab:mutant=NAME, postgres, postgres:sync, duckdb:perturbed or quack:HOST:PORT (default: lab)',
    hasVariable: true,
    config: {
      subject:
        'The target to test: a name from `targets`, a URL or any other value of `--subject`.',
    },
    api: { subject: true },
  },
  '--profile <name>': {
    description:
      'use this server profile for the URL: a name, or a file from probe profile (default: detected)',
    hasVariable: true,
    api: { profile: true },
  },
  '--mutant <name>':
    'inject a deliberate bug through a proxy in front of the URL, to verify that goldeneye finds it; join several with + (see list mutants)',
  '--subject-files <folder>': {
    description: 'let the server create database files in this folder',
    hasVariable: true,
  },
  '--server-database <kind>': {
    description:
      'declare whether connections share a database; with per-connection, only cases with one session run (default: shared)',
    choices: DATABASE_SHARINGS,
  },
  '--postgres-dir <folder>': {
    description:
      'start PostgreSQL from this folder, which contains bin/ (default: the newest installation)',
    hasVariable: true,
  },
  ...EXTENSIONS,
  '--scratch <database>':
    "declare the subject's database disposable: allows a DuckLake, a server that shares one connection, and DDL that can break WAL replay of a DuckDB file",
  '--unprotected <database>':
    "send statements unchanged, even if they modify tables that goldeneye did not create; name the subject's database to confirm",
  '--reference-crashes <skip|send>':
    'choose whether to send the server a case that crashes the reference (default: skip)',
  '--server-log <file>': {
    description:
      "report sanitizer errors, panics and failed assertions in the server's log: a file, or a command such as 'docker logs -f --tail 0 db'",
    hasVariable: true,
  },
  '--restart <command>': 'run this shell command if the server is down or serves no query',
  ...CONFIG,
  ...WAIT,
} satisfies Flags

/** For commands that only run the faults which a case already has. */
export const OWN_FAULTS = {
  '--faults <names>': {
    description:
      "let a case's own faults of these kinds run your fault commands, such as kill-leader",
    type: COMMA_LIST,
    api: {
      /** Lets a case's own faults of these kinds run your fault commands, like `--faults`. */
      faults: true,
    },
  },
} satisfies Flags

export const REDUCE_BUDGET = {
  '--reduce-budget <time>': {
    description: 'limit the time spent reducing and explaining each finding',
    default: '20s',
    // A budget of 0 turns reduction off.
    type: durationType(0),
    hasVariable: true,
    setting: 'reduceBudgetMs',
    mayChangeOnResume: true,
  },
} satisfies Flags

export const ORACLE = {
  '--oracle <name>': {
    description: 'use only this oracle; may be repeated',
    type: LIST,
    api: {
      /** Names of the oracles to use. Defaults to all of them. */
      oracles: true,
    },
  },
} satisfies Flags

export const EXECUTION = {
  Execution: '',
  ...TIMEOUT,
  ...REDUCE_BUDGET,
  ...ORACLE,
} satisfies Flags

export const TEST_DATA = {
  '--test-data <folder>':
    'resolve relative paths in .test files from this folder (default: the folder that contains test/ and data/)',
} satisfies Flags

export const READING = {
  '--log-line-prefix <prefix>':
    'parse PostgreSQL logs with this prefix, from SHOW log_line_prefix (default: try common prefixes)',
  '--encoding <name>':
    'decode files without a byte order mark with this encoding, such as windows-1252',
  '--from-database <name>':
    "read only this database's statements from a log or trace (default: the database with the most statements)",
} satisfies Flags

export const KNOWN = {
  'Known differences': '',
  '--known <folder>': {
    description: 'read known differences from this folder (default: corpus/known, if it exists)',
    hasVariable: true,
    config: {
      knownDifferences: 'The folder of known differences. Default: `corpus/known`, if it exists.',
    },
  },
  '--no-known': 'ignore the known differences, and report every finding',
  '--baseline <what>': {
    description:
      'do not fail on findings that this baseline also has: a target such as the last release, or the reports of an earlier run',
    hasVariable: true,
  },
} satisfies Flags

export const OUTPUT = {
  Output: '',
  ...override(REPORTS, { description: 'write reports to this folder' }),
  '--reporter <list>': {
    description: 'use these reporters: console,html,junit,json,markdown,codequality (default: all)',
    hasVariable: true,
  },
  '--name <name>': 'name this run',
  ...QUIET,
  ...VERBOSE,
  '--log-level <level>': {
    description:
      'log messages of this level and above (info if omitted); without a terminal, debug and info also print raw events',
    choices: ['debug', 'info', 'warn', 'error'],
  },
} satisfies Flags

export const ANONYMIZE = {
  '--anonymize [what]':
    'replace values with others of the same type and length; pass names to replace identifiers too (default: values)',
} satisfies Flags
