import type { SearchFlags } from '../../config/search-settings.js'
import type { TargetFlags } from '../../config/settings.js'
import {
  ANONYMIZE,
  CONFIG,
  EXECUTION,
  type Flags,
  KNOWN,
  OUTPUT,
  QUIET,
  READING,
  REPORTS,
  TARGETS,
  TIMEOUT,
} from './flags.js'
import { CASE_OR_ID, type Subcommands, summarize } from './verb.js'

/** Flags of the proxy commands, `record` and `shadow`. */
const PROXY_FLAGS: Flags = {
  '--listen <address>': {
    description: 'accept application connections on this address',
    default: '127.0.0.1:6543',
  },
  '--cert <file>': 'offer TLS to the application with this PEM certificate',
  '--key <file>': 'read the private key for --cert from this file',
}

const TEST_DATA: Flags = {
  '--test-data <folder>':
    'resolve relative paths in .test files from this folder (default: the folder that contains test/ and data/)',
}

export const RUN: Subcommands = {
  run: {
    description:
      'search for bugs: run generated SQL on the subject and the reference, and compare the results',
    takes: {
      '[workload...]':
        'the workloads to run (default: all except protocol-robustness, ducklake-client and those that the subject cannot run)',
    },
    flags: {
      ...TARGETS,
      Search: '',
      '--seed <number>':
        'generate the cases from this seed (default: a random seed, which is printed)',
      '--workload <name>': {
        description: 'run this workload, same as the argument; may be repeated',
        many: true,
      },
      '--oracle <name>': { description: 'use only this oracle; may be repeated', many: true },
      '--guidance <file>':
        'favor what an earlier run did not cover, using its guidance.json; pass none to start learning from scratch',
      '--workers <n>': 'run this many cases concurrently (default: automatic, 1 to 4)',
      '--writers <n>': 'use this many concurrent writers (ducklake-writers)',
      '--commits <n>':
        'make this many commits in total (ducklake-writers, write-bursts, transactions)',
      '--faults <names>':
        'inject a series of these faults into each case of the named workloads, such as kill-leader,rebuild-follower',
      '--ducklake-version <version>':
        'create DuckLake catalogs of this version: 1.0 or 1.1 (default: chosen by the seed, or by the real client)',
      '--sessions <n>':
        'open this many concurrent sessions, 2 to 500 (attach-storm, write-bursts, transactions)',
      '--last-failed': {
        description: "rerun only the reduced cases of the last run's findings",
        excludes: [
          'dryRun',
          'resume',
          'shard',
          'seed',
          'cases',
          'duration',
          'guidance',
          'mutate',
          'saveCorpus',
        ],
      },
      '--dry-run': {
        description:
          'print the SQL without connecting to the subject (default: one case per workload)',
        excludes: ['resume'],
      },
      '--shard <part>':
        'run only this part of the cases, such as 3/8; every shard needs the same --seed and --cases',
      '--resume [run]':
        'resume an interrupted run (default: the last one, or start a new run if there is none)',
      Corpus: '',
      '--mutate <path>': {
        description:
          'mutate the SQL in this file or folder, instead of running the default workloads; may be repeated',
        many: true,
        formerName: '--corpus',
      },
      '--save-corpus <folder>': {
        description: 'save the mutated cases that cover new features in this folder',
        excludes: ['dryRun'],
      },
      ...TEST_DATA,
      ...READING,
      Budget: '',
      '--duration <time>': 'stop after this time, such as 90s or 10m (default: 60s)',
      '--cases <n>': 'stop after this many cases',
      '--max-findings <n>': 'stop after this many distinct findings',
      ...TIMEOUT,
      '--confirm <n>': 'rerun each mismatch this many times to confirm it (default: 3)',
      '--reduce-budget <time>': 'limit the time spent reducing each finding (default: 20s)',
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (workloads, options) => {
      await checkFlags(options)
      const asked = { ...options, workload: [...workloads, ...(options.workload ?? [])] }
      if (options.lastFailed)
        return (await import('../../commands/run/last-failed.js')).replayLastFailed(asked)
      if (options.dryRun) return (await import('../../commands/run/dry-run.js')).printDryRun(asked)
      const { searchForBugs } = await import('../../commands/run/run.js')
      return (await searchForBugs(asked)).exitCode
    },
  },
}

export const CASES: Subcommands = {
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
    run: async (files, options) =>
      (await import('../handlers/replay/replay.js')).runReplayCommand(files, options),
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
    run: async (files, options) =>
      (await import('../../commands/upgrade/upgrade.js')).runUpgradeCommand(files, options),
  },
  bisect: {
    description: 'find the first DuckDB version that returns a different result',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--from <version>':
        'start from this version, whose results count as correct (default: the oldest)',
      '--to <version>': 'end at this version or path/to/libduckdb.so (default: the bundled DuckDB)',
      ...TIMEOUT,
      ...REPORTS,
      ...QUIET,
      ...READING,
    },
    run: async (word, options) => {
      const { withVersionFlagNames } = await import('../../commands/upgrade/own-flags.js')
      const { bisectVersions } = await import('../../commands/bisect/bisect.js')
      return summarize(withVersionFlagNames(() => bisectVersions(word, options)))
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
      '--output <file>': {
        description: 'write the trace to this file (default: recorded-<time>.jsonl)',
        formerName: '--out',
      },
    },
    run: async (options) =>
      summarize((await import('../../commands/record/record.js')).recordTraffic(options)),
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
        formerName: '--compare',
      },
      ...PROXY_FLAGS,
      '--duration <time>': {
        description: 'stop after this time, such as 24h (default: run until Ctrl-C)',
        formerName: '--for',
      },
      '--reads': 'send only reads to the candidate',
      '--sample <share>':
        'compare reads for only this share of the sessions, such as 10% (default: all)',
      '--disk <size>': 'buffer at most this much on disk while the candidate lags (default: 1GB)',
      '--reference <target>':
        'reproduce mismatches on this target (default: DuckDB or PostgreSQL, to match the production server)',
      ...CONFIG,
      ...TIMEOUT,
      '--reduce-budget <time>': 'limit the time spent reducing each finding (default: 20s)',
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (options) =>
      (await import('../../commands/shadow/shadow.js')).runShadowCommand(options),
  },
  reduce: {
    description: 'reduce a case to a minimal one that reproduces the same mismatch',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      ...READING,
      ...TARGETS,
      Execution: '',
      '--oracle <name>': {
        description:
          'use only this oracle; may be repeated (default: the oracle whose queries are in the case, otherwise all)',
        many: true,
      },
      ...TIMEOUT,
      '--reduce-budget <time>': 'stop reducing after this time (default: 60s)',
      '--max-executions <n>': 'run at most this many candidates (default: no limit)',
      '--workers <n>': 'run this many candidates concurrently (default: one per core, at most 4)',
      '--journal <file>':
        'save progress in this file (default: a file in the reports folder, deleted when the reduction finishes)',
      ...REPORTS,
      '--output <file>': 'write the case to this new file instead of stdout',
      ...QUIET,
      ...ANONYMIZE,
    },
    run: async (file, options) =>
      (await import('../handlers/reduce/reduce.js')).runReduceCommand(file, options),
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
    },
    run: async (word, options) =>
      (await import('../../commands/export/export.js')).exportCase(word, options),
  },
}

/** Validates the flags early, before the slow import of the `run` modules. */
async function checkFlags(options: TargetFlags & SearchFlags): Promise<void> {
  const { resolveSearch } = await import('../../config/search-settings.js')
  const { resolveSides } = await import('../../config/settings.js')
  resolveSearch(options, resolveSides(options).config)
}
