import { type Commands, type Flags, override } from './flag.js'
import {
  ANONYMIZE,
  CASE_OR_ID,
  CONFIG,
  EXECUTION,
  KNOWN,
  ORACLE,
  OUTPUT,
  OWN_FAULTS,
  QUIET,
  READING,
  REDUCE_BUDGET,
  REPORTS,
  TARGETS,
  TEST_DATA,
  TIMEOUT,
  WORKERS_MAX,
} from './shared.js'
import { countType, durationType } from './value-types.js'

/** Flags of the proxy commands, `record` and `shadow`. */
const PROXY_FLAGS = {
  '--listen <address>': {
    description: 'accept application connections on this address',
    default: '127.0.0.1:6543',
  },
  '--cert <file>': 'offer TLS to the application with this PEM certificate',
  '--key <file>': 'read the private key for --cert from this file',
} satisfies Flags

export const CASES = {
  replay: {
    description:
      'run SQL files, cases, traces or logs on the subject and the reference, and compare the results',
    takes: {
      '<file...>':
        'case files, .sql or .test files, traces (.jsonl), server logs, folders, finding ids (GE-...), case tokens (ge1:...), or - for stdin',
    },
    flags: {
      ...TARGETS,
      ...EXECUTION,
      ...ANONYMIZE,
      '--digest': 'keep data out of the reports: anonymize the cases, and store results as digests',
      '--faults <names>':
        'run each file through these faults in turn, such as kill-leader,rebuild-follower',
      '--step': 'pause before each step, show both results, and print how to inspect the databases',
      '--keep': 'keep the data on both sides, and print how to inspect and remove it',
      ...TEST_DATA,
      ...READING,
      ...KNOWN,
      ...OUTPUT,
    },
  },
  upgrade: {
    description: 'show how a different DuckDB version changes the results of your queries',
    takes: {
      '[file...]':
        '.sql or .test files, server logs, traces or folders (default: generated queries)',
    },
    flags: {
      Versions: '',
      '--from <version>': 'upgrade from this version, such as 1.4.4 (default: the bundled DuckDB)',
      '--to <version>': {
        description:
          'upgrade to this version, path/to/libduckdb.so, or any target such as a server URL',
        isRequired: true,
      },
      ...CONFIG,
      '--duration <time>': 'run generated queries for this long (default: 60s)',
      '--seed <number>':
        'generate the queries from this seed (default: a random seed, which is printed)',
      '--no-speed': 'skip comparing the execution times of the statements in the files',
      ...EXECUTION,
      ...READING,
      ...KNOWN,
      ...OUTPUT,
    },
  },
  bisect: {
    description: 'find the first DuckDB version that returns a different result',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--from <version>':
        'start from this version, whose results count as correct (default: the oldest)',
      '--to <version>': 'end at this version or path/to/libduckdb.so (default: the bundled DuckDB)',
      ...override(TIMEOUT, { hasVariable: false }),
      ...REPORTS,
      ...QUIET,
      ...READING,
    },
  },
  record: {
    description: "record an application's SQL as a trace, through a proxy in front of its server",
    flags: {
      '--to <url>': {
        description: 'forward connections to this server, such as postgres://host:5432',
        isRequired: true,
      },
      ...PROXY_FLAGS,
      '--output <file>': 'write the trace to this file (default: recorded-<time>.jsonl)',
    },
  },
  shadow: {
    description:
      "mirror an application's live traffic to a candidate server, and compare the results",
    flags: {
      '--to <url>': {
        description:
          'forward connections to this production server, such as postgres://me@host:5432/db',
        isRequired: true,
      },
      '--subject <target>': {
        description:
          'send the same statements to this candidate: the URL of a copy, duckdb@VERSION, lab or postgres',
        isRequired: true,
      },
      ...PROXY_FLAGS,
      '--duration <time>': {
        description: 'stop after this time, such as 24h (default: run until Ctrl-C)',
        type: durationType(),
      },
      '--reads': 'send only reads to the candidate',
      '--sample <share>':
        'compare reads for only this share of the sessions, such as 10% (default: all)',
      '--disk <size>': 'buffer at most this much on disk while the candidate lags (default: 1GB)',
      '--reference <target>':
        'reproduce mismatches on this target (default: DuckDB or PostgreSQL, to match the production server)',
      ...CONFIG,
      ...TIMEOUT,
      ...REDUCE_BUDGET,
      ...KNOWN,
      ...OUTPUT,
    },
  },
  reduce: {
    description: 'reduce a case to a minimal one that reproduces the same mismatch',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      ...READING,
      ...TARGETS,
      ...OWN_FAULTS,
      Execution: '',
      ...override(ORACLE, {
        description:
          'use only this oracle; may be repeated (default: the oracle whose queries are in the case, otherwise all)',
      }),
      ...override(TIMEOUT, {
        api: {
          /** The time limit for each statement. */
          timeoutMs: true,
        },
      }),
      '--reduce-budget <time>': {
        description: 'stop reducing this long after the command starts',
        default: '60s',
        type: durationType(),
        api: {
          /** The time limit for the reduction. Defaults to one minute. */
          reduceBudgetMs: true,
        },
      },
      '--max-executions <n>': {
        description: 'run at most this many candidates (default: no limit)',
        type: countType(),
        api: {
          /** How many candidates may run in total. */
          maxExecutions: true,
        },
      },
      '--workers <n>': {
        description: 'run this many candidates concurrently (default: one per core, at most 4)',
        type: countType({ max: WORKERS_MAX }),
        api: {
          /** How many candidates run concurrently. */
          workers: true,
        },
      },
      '--journal <file>':
        'save progress in this file (default: a file in the reports folder, deleted when the reduction finishes)',
      ...REPORTS,
      '--output <file>': {
        description: 'write the case to this new file instead of stdout',
        api: {
          /** A new file to which the reduced case is written. */
          output: true,
        },
      },
      ...QUIET,
      ...ANONYMIZE,
    },
  },
  export: {
    description: 'convert a case to SQL, a DuckDB test, a script, a bug report or a token',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--format <format>': {
        description: 'write this format',
        choices: ['case', 'sql', 'test', 'script', 'issue', 'blob'],
        default: 'case',
      },
      '--output <file>': 'write to this new file instead of stdout',
      '--check':
        'verify that the anonymized case still reproduces the mismatch (needs --anonymize)',
      ...TIMEOUT,
      ...REPORTS,
      ...READING,
      ...ANONYMIZE,
      ...TARGETS,
      ...OWN_FAULTS,
    },
  },
} satisfies Commands
