import type { SearchFlags, TargetFlags } from '../../../config/settings.js'
import {
  ANONYMISE,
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
} from '../flags.js'

import { CASE_OR_ID, type Subcommands } from './verb.js'

/** Flags of the proxy commands, `record` and `shadow`. */
const PROXY_FLAGS: Flags = {
  '--listen <address>': { says: 'where the application connects', usual: '127.0.0.1:6543' },
  '--cert <file>': 'a certificate in PEM, to offer TLS to the application',
  '--key <file>': 'the key to the certificate',
}

export const CASES: Subcommands = {
  run: {
    says: 'search: generate plans, run them on both sides, compare, reduce what differs',
    takes: { '[workload...]': 'the workloads (default: all)' },
    flags: {
      ...TARGETS,
      Search: '',
      '--seed <number>': 'the same seed gives the same cases (default: random, printed)',
      '--workload <name>': { says: 'like the argument; may be repeated', many: true },
      '--oracle <name>': { says: 'only this oracle; may be repeated', many: true },
      '--guidance <file>':
        'guidance.json of an earlier run, to reach what that did not; none: begin to learn',
      '--workers <n>': 'cases that run at the same time (default: 1)',
      '--writers <n>': 'how many clients commit at once (ducklake-writers)',
      '--commits <n>':
        'how many commits they make in all (ducklake-writers, write-bursts, transactions)',
      '--faults <names>':
        'only these faults of nodes, such as kill-leader,rolling-restart (docs/failover.md)',
      '--ducklake-version <version>':
        'the version of the DuckLake catalogs that are made: 1.0 or 1.1 (default: by the seed)',
      '--sessions <n>':
        'how many sessions connect at once, 2 to 500 (attach-storm, write-bursts, transactions)',
      '--last-failed': {
        says: 'only the smallest cases of what the last run has found',
        excludes: ['dryRun', 'resume', 'shard', 'seed', 'cases', 'duration', 'guidance'],
      },
      '--dry-run': {
        says: 'only print what would be sent to the subject (default: a case of each)',
        excludes: ['resume'],
      },
      '--shard <part>':
        'only this part of the cases, like 3/8, for eight machines with the same --seed and --cases',
      '--resume [run]':
        'go on with a run that was killed (default: the last one; where there is none, begin)',
      Budget: '',
      '--duration <time>': 'stop after this time, like 90s or 10m (default: 60s)',
      '--cases <n>': 'stop after this many cases',
      '--max-findings <n>': 'stop after this many different findings',
      ...TIMEOUT,
      '--confirm <n>': 'how often a mismatch is run again (default: 3)',
      '--reduce-budget <time>': 'time limit for making one finding smaller (default: 20s)',
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (workloads, options) => {
      await checkFlags(options)
      const asked = { ...options, workload: [...workloads, ...(options.workload ?? [])] }
      if (options.lastFailed)
        return (await import('../replay/last-failed.js')).replayLastFailed(asked)
      if (options.dryRun) return (await import('../run/dry-run.js')).dryRun(asked)
      return (await import('../run/run.js')).run(asked)
    },
  },
  replay: {
    says: 'run a case, a .sql file or a trace (.jsonl) on both sides and compare',
    takes: {
      '<file...>':
        'case files, plain .sql, .test files, traces, server logs, folders, findings (GE-...), blobs (ge1:...), - for stdin',
    },
    flags: {
      ...TARGETS,
      ...EXECUTION,
      ...ANONYMISE,
      '--digest': 'no value in the reports: other values in cases, digests for answers',
      '--step': 'stop before each step, show both answers, and say how to look at the state',
      '--keep': 'leave the state of both sides, and say how to reach and remove it',
      '--test-data <folder>':
        'where relative paths of .test files begin (default: the folder that holds test/ and data/)',
      ...READING,
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (files, options) => (await import('../replay/replay.js')).replay(files, options),
  },
  upgrade: {
    says: 'what changes in your queries with another version of DuckDB',
    takes: {
      '[file...]':
        'queries: .sql and .test files, server logs, traces, folders (default: generated ones)',
    },
    flags: {
      Versions: '',
      '--from <version>':
        'the version in use, such as 1.4.4 (default: the one that goldeneye brings along)',
      '--to <version>': {
        says: 'the new one: a version, path/to/libduckdb.so, or any target, such as the URL of a server',
        isNeeded: true,
      },
      ...CONFIG,
      '--duration <time>': 'how long generated queries are tried (default: 60s)',
      '--seed <number>': 'of generated queries (default: random, printed)',
      '--no-speed': 'do not compare how long the statements of files take',
      ...EXECUTION,
      ...READING,
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (files, options) => (await import('../upgrade/upgrade.js')).upgrade(files, options),
  },
  bisect: {
    says: 'the first version of DuckDB that gives another answer',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--from <version>': 'the version whose answers are right (default: the oldest)',
      '--to <version>':
        'the last one that is tried: a version or path/to/libduckdb.so (default: the one that goldeneye brings along)',
      ...TIMEOUT,
      ...REPORTS,
      ...QUIET,
      ...READING,
    },
    run: async (word, options) => {
      const { withVersionFlagNames: inOwnFlags } = await import('../upgrade/own-flags.js')
      const { bisect } = await import('../bisect/bisect.js')
      return inOwnFlags(() => bisect(word, options))
    },
  },
  record: {
    says: 'stand between an application and its server, and write what it sends as a trace',
    flags: {
      '--to <url>': { says: 'the server, such as postgres://host:5432', isNeeded: true },
      ...PROXY_FLAGS,
      '--out <file>': 'the trace (default: recorded-<time>.jsonl)',
    },
    run: async (options) => (await import('../record/record.js')).record(options),
  },
  shadow: {
    says: 'stand between an application and its server, and compare another version, cluster or product with it',
    flags: {
      '--to <url>': { says: "today's server, such as postgres://me@host:5432/db", isNeeded: true },
      '--compare <target>': {
        says: 'the candidate, which gets the same statements: the URL of a copy, duckdb@VERSION, lab, postgres',
        isNeeded: true,
      },
      ...PROXY_FLAGS,
      '--for <time>': 'how long to compare, like 24h (default: until Ctrl-C)',
      '--reads': 'send only reads to the candidate',
      '--sample <share>': 'compare the reads of a part of the sessions, like 10% (default: all)',
      '--disk <size>': 'how much may wait while the candidate is behind (default: 1GB)',
      '--reference <target>':
        "what a difference is tried on again (default: DuckDB or PostgreSQL as today's server)",
      ...CONFIG,
      ...TIMEOUT,
      '--reduce-budget <time>': 'time limit for making a difference smaller (default: 20s)',
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (options) => (await import('../shadow/shadow.js')).shadow(options),
  },
  reduce: {
    says: 'make one case smaller while it still shows the same difference',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      ...READING,
      ...TARGETS,
      Execution: '',
      '--oracle <name>': {
        says: 'only this oracle; may be repeated (default: the one that asks in the case, else all)',
        many: true,
      },
      ...TIMEOUT,
      '--reduce-budget <time>': 'time limit (default: 60s)',
      '--max-executions <n>': 'the most candidates that are run (default: no limit)',
      '--workers <n>': 'candidates that run at once (default: a core each, at most 4)',
      '--journal <file>': 'where answers are kept (default: below the reports, until it ends)',
      ...REPORTS,
      '--output <file>': 'write the case there instead of to stdout; never over an existing file',
      ...QUIET,
      ...ANONYMISE,
    },
    run: async (file, options) => (await import('../reduce/reduce.js')).reduce(file, options),
  },
  export: {
    says: 'write a case in another format: for a shell, for DuckDB, for an issue, anonymised',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--format <format>': {
        says: 'what is written',
        choices: ['case', 'sql', 'test', 'script', 'issue', 'blob'],
        usual: 'case',
      },
      '--output <file>': 'write it there instead of to stdout; never over an existing file',
      '--check':
        'with --anonymise: run it on both sides, to see that it still shows the difference',
      ...TIMEOUT,
      ...REPORTS,
      ...READING,
      ...ANONYMISE,
      ...TARGETS,
    },
    run: async (word, options) => (await import('../export/export.js')).exportCase(word, options),
  },
}

/** Validates the flags early, before the slow import of the `run` modules. */
async function checkFlags(options: TargetFlags & SearchFlags): Promise<void> {
  const { resolveSearch, resolveSides } = await import('../../../config/settings.js')
  resolveSearch(options, resolveSides(options).config)
}
