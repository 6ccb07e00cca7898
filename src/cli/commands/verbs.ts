import type { Command } from 'commander'
import type { SearchFlags, TargetFlags } from '../../config/settings.js'
import {
  ANONYMISE,
  CASE_NAME,
  CONFIG,
  EXECUTION,
  EXTENSIONS,
  type Flags,
  JSON_TEXT,
  KNOWN,
  KNOWN_FOLDER,
  OUTPUT,
  QUIET,
  READING,
  REPORTS,
  TARGETS,
  TIMEOUT,
  WAIT,
} from './flags.js'

/** A command. Its module is loaded when it runs, so that `--help` is fast. */
interface Verb {
  readonly says: string
  readonly takes?: Flags
  readonly flags?: Flags
  /** Gets the arguments and the flags, and gives the exit code; undefined where a second word is needed. */
  readonly run?: (...given: Parameters<Parameters<Command['action']>[0]>) => Promise<number>
}

/** By name: one word, or two for a command below another. */
type Verbs = Readonly<Record<string, Verb>>

const CASE_OR_ID = 'a finding (GE-...), a case, a .sql file, a trace or a blob (ge1:...)'
/** For what stands between an application and its server. */
const BETWEEN: Flags = {
  '--listen <address>': { says: 'where the application connects', usual: '127.0.0.1:6543' },
  '--cert <file>': 'a certificate in PEM, to offer TLS to the application',
  '--key <file>': 'the key to the certificate',
}
const CORPUS: Flags = { '[folder...]': 'folders and case files (default: corpus)' }

const CASES: Verbs = {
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
        return (await import('./replay/last-failed.js')).replayLastFailed(asked)
      if (options.dryRun) return (await import('./run/dry-run.js')).dryRun(asked)
      return (await import('./run/run.js')).run(asked)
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
    run: async (files, options) => (await import('./replay/replay.js')).replay(files, options),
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
    run: async (files, options) => (await import('./upgrade/upgrade.js')).upgrade(files, options),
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
      const { inOwnFlags } = await import('./upgrade/own-flags.js')
      const { bisect } = await import('./bisect/bisect.js')
      return inOwnFlags(() => bisect(word, options))
    },
  },
  record: {
    says: 'stand between an application and its server, and write what it sends as a trace',
    flags: {
      '--to <url>': { says: 'the server, such as postgres://host:5432', isNeeded: true },
      ...BETWEEN,
      '--out <file>': 'the trace (default: recorded-<time>.jsonl)',
    },
    run: async (options) => (await import('./record/record.js')).record(options),
  },
  shadow: {
    says: 'stand between an application and its server, and compare another version, cluster or product with it',
    flags: {
      '--to <url>': { says: "today's server, such as postgres://me@host:5432/db", isNeeded: true },
      '--compare <target>': {
        says: 'the candidate, which gets the same statements: the URL of a copy, duckdb@VERSION, lab, postgres',
        isNeeded: true,
      },
      ...BETWEEN,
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
    run: async (options) => (await import('./shadow/shadow.js')).shadow(options),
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
    run: async (file, options) => (await import('./reduce/reduce.js')).reduce(file, options),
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
    run: async (word, options) => (await import('./export/export.js')).exportCase(word, options),
  },
}

/** Reports a mistake before the modules of a search are loaded, which takes the most time. */
async function checkFlags(options: TargetFlags & SearchFlags): Promise<void> {
  const { resolveSearch, resolveSides } = await import('../../config/settings.js')
  resolveSearch(options, resolveSides(options).config)
}

const COLLECTIONS: Verbs = {
  corpus: {
    says: 'the cases that are kept: add a finding, replay them all, browse, minimize',
  },
  'corpus add': {
    says: 'keep the smallest case of a finding, under the name of what it shows',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--to <folder>': 'where it is kept (default: corpus/regressions or corpus/seeds)',
      ...CASE_NAME,
      '--kind <kind>': {
        says: 'what it is kept for (default: regression for a finding)',
        choices: ['regression', 'seed'],
      },
      ...REPORTS,
      ...CONFIG,
    },
    run: async (word, options) => (await import('./corpus/corpus-add.js')).corpusAdd(word, options),
  },
  'corpus check': {
    says: 'replay the whole corpus on both sides: seeds and regressions must agree',
    takes: CORPUS,
    flags: {
      ...TARGETS,
      ...EXECUTION,
      '--workers <n>': 'cases at once (default: as many as cores, at most 4)',
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (names, options) =>
      (await import('./corpus/corpus-check.js')).corpusCheck(names, options),
  },
  'corpus list': {
    says: 'what the corpus holds, a line a case; needs no database',
    takes: CORPUS,
    flags: {
      '--grep <pattern>': 'only cases whose line or SQL matches; upper and lower case alike',
      ...JSON_TEXT,
    },
    run: async (names, options) =>
      (await import('./corpus/corpus-list.js')).corpusList(names, options),
  },
  'corpus minimize': {
    says: 'the cheapest cases that have all features of all; changes nothing by itself',
    takes: CORPUS,
    flags: {
      'What to do with the result': '',
      '--to <folder>': 'copy the cases that stay into a new folder',
      '--delete': 'delete the cases that could go; asks first',
      '--yes': 'do not ask',
      '--merge <folder...>': 'take new cases of other folders that bring something',
      Execution: '',
      '--workers <n>': 'how many DuckDBs run cases at a time (default: 2)',
      ...TIMEOUT,
      '--index <file>':
        'features of cases that are known (default: reports/corpus-features.ndjson)',
      Output: '',
      '--json': 'as JSON, with nothing left out',
      ...QUIET,
    },
    run: async (folders, options) =>
      (await import('./minimize/corpus-minimize.js')).corpusMinimize(folders, options),
  },
  known: { says: 'accepted differences: accept one, list them, find those that can go' },
  'known add': {
    says: 'accept differences with their other forms: they are counted and no findings any more',
    takes: { '<case...>': 'ids of findings (GE-...), case files, or blobs (ge1:...)' },
    flags: {
      'What is said of it': '',
      '--issue <url>': 'where it is followed (needed)',
      '--reason <text>': 'why it is accepted (needed)',
      '--owner <name>': 'who looks after it',
      '--expires <day>': 'the last day on which nobody has to look, like 2027-02-01',
      'What it covers': '',
      '--any-types': 'the same statement with columns of any types',
      '--applies <conditions>':
        'where it counts: "profile=duckgres version<0.32 oracle=wire" (default: this profile)',
      Files: '',
      ...CASE_NAME,
      ...KNOWN_FOLDER,
      ...REPORTS,
      ...QUIET,
      ...TARGETS,
      ...TIMEOUT,
    },
    run: async (words, options) =>
      (await import('./known/known-add.js')).knownAddAll(words, options),
  },
  'known list': {
    says: 'the accepted differences, a line each; needs no database',
    flags: {
      ...KNOWN_FOLDER,
      ...JSON_TEXT,
      ...CONFIG,
    },
    run: async (options) => (await import('./known/known-list.js')).knownList(options),
  },
  'known check': {
    says: 'which of them are stale, expired, unused, too broad, or cannot be run here',
    flags: {
      '--strict': 'exit code 3 where one is stale, expired, unused or too broad',
      '--runs <n>': 'unused is what the last n runs did not see (default: 10)',
      ...KNOWN_FOLDER,
      ...REPORTS,
      ...JSON_TEXT,
      ...QUIET,
      ...TARGETS,
      ...TIMEOUT,
    },
    run: async (options) => (await import('./known/known-check.js')).knownCheck(options),
  },
}

const PROBED: Flags = {
  '--subject <target>': 'what is probed: lab, a URL, a configured name (default: lab)',
  '--profile <name>': 'a profile, or a file that probe profile has written',
  ...EXTENSIONS,
  ...CONFIG,
  ...WAIT,
}
const WRITES: Flags = {
  '--force': 'overwrite files that exist',
  ...QUIET,
}
const PAGES: Flags = {
  '--html <file>': 'write the report as a page',
  '--json <file>': 'write the report as JSON',
}
const ONLY_TYPE: Flags = {
  '--type <name>': { says: 'only this type, like DATE or LIST; may be repeated', many: true },
}

/** The reference of a probe is always standalone DuckDB. */
const PROBES: Verbs = {
  probe: {
    says: 'what an endpoint is: its types as a matrix, its SQL contract, its drivers, its profile, its fitness for a DuckLake catalog',
  },
  'probe types': {
    says: 'every type, as result and parameter, in text and binary, compared with DuckDB',
    flags: {
      ...PROBED,
      ...ONLY_TYPE,
      '--values <n>': 'random values of each type, beside its edge values (default: 20)',
      '--seed <number>': 'the same seed gives the same values (default: random, printed)',
      ...PAGES,
      ...WRITES,
    },
    run: async (options) => (await import('./probe/probe-types.js')).probeTypes(options),
  },
  'probe sql': {
    says: 'what it makes of every statement, clause, type and function of DuckDB: its SQL contract',
    flags: {
      ...PROBED,
      '--feature <name>': {
        says: 'only this feature, like PIVOT or list_sum; may be repeated',
        many: true,
      },
      ...PAGES,
      '--output <file>': 'write the contract there, for a later --against',
      '--against <file>': 'print what changed since that contract was written',
      ...WRITES,
    },
    run: async (options) => (await import('./probe/probe-sql.js')).probeSql(options),
  },
  'probe drivers': {
    says: 'which drivers work with it: psycopg, pgjdbc, pgx, node-postgres, SQLAlchemy, ...',
    flags: { ...PROBED, ...PAGES, ...WRITES },
    run: async (options) => (await import('./probe/probe-drivers.js')).probeDriversOf(options),
  },
  'probe profile': {
    says: 'learn what an endpoint can do and how it spells every type, as a file',
    flags: {
      ...PROBED,
      ...ONLY_TYPE,
      '--output <file>': 'write the profile there instead of to stdout',
      '--against <file>': 'print what changed since that profile was written',
      ...WRITES,
    },
    run: async (options) => (await import('./probe/probe-types.js')).probeProfile(options),
  },
  'probe ducklake': {
    says: 'whether an endpoint is fit to hold a DuckLake catalog, need by need',
    flags: PROBED,
    run: async (options) => (await import('./probe/probe.js')).probeDucklake(options),
  },
}

const OTHERS: Verbs = {
  gate: {
    says: 'run groups of commands that must agree before a release, and write down what they have shown',
    takes: {
      '[group...]':
        'groups of the config file (default: all; without any, what suits every server)',
    },
    flags: {
      '--subject <target>': 'what is tested, where a command does not say it',
      '--reference <target>': 'what is right, where a command does not say it',
      '--profile <name>': 'what kind of endpoint the URL is',
      '--server-log <file>': 'the log of the server, or a command that prints it',
      '--seed <number>': 'the same seed gives the same cases (default: 1)',
      '--against <file>': 'name what became worse since this gate.json was written',
      ...CONFIG,
      ...WAIT,
      ...REPORTS,
    },
    run: async (groups, options) => (await import('./gate/gate.js')).gate(groups, options),
  },
  report: {
    says: 'render the reports of a run again from its event log',
    takes: { '[run]': { says: 'the folder of the run', usual: 'reports/latest' } },
    run: async (folder) => (await import('./report/report.js')).report(folder),
  },
  'report history': {
    says: 'one page over many runs: new, gone and flaky findings, speed, what was reached',
    takes: { '[folder]': 'a folder with runs (default: reports)' },
    flags: CONFIG,
    run: async (folder, options) =>
      (await import('./report/report-history.js')).reportHistory(folder, options),
  },
  'report merge': {
    says: 'make one run of the shards of a run, with the exit code that one run would have',
    takes: { '<folder...>': 'the folders of the shards, or a folder that holds them' },
    flags: {
      '--out <folder>': 'where the run goes (default: reports)',
      '--name <name>': 'the name of the run (default: merged)',
      ...CONFIG,
    },
    run: async (folders, options) =>
      (await import('./report/report-merge.js')).reportMerge(folders, options),
  },
  list: {
    says: 'what there is: workloads, oracles, mutants, profiles, types, features, invariants',
    takes: { '[what]': 'workloads | oracles | mutants | profiles | types | features | invariants' },
    flags: JSON_TEXT,
    run: async (what, options) => (await import('./list.js')).list(what, options),
  },
  lab: {
    says: 'the local cluster that we may break: up, down, status; kill, stop, restart, pause, continue, wipe, promote a node',
    takes: {
      '<action>': 'up | down | status | kill | stop | restart | pause | continue | wipe | promote',
      '[node]': 'n1, n2, ...',
    },
    flags: {
      '--nodes <n>': { says: 'how many nodes (up)', usual: '3' },
      '--mutant <name>': 'a deliberate fault (up)',
      '--duckdb <version>': 'another DuckDB than the usual one: 1.4.4, or a library (up)',
      '--directory <folder>': { says: 'where the cluster lives', usual: '.goldeneye/lab' },
      '--json': 'as JSON (status)',
    },
    run: async (action, node, options) => (await import('./lab.js')).lab(action, node, options),
  },
  clean: {
    says: 'remove what killed runs have left on an endpoint, and nothing else',
    flags: {
      '--subject <target>': 'the endpoint: a URL or a configured name',
      '--older-than <time>':
        'also of runs that this machine does not know, if it is older, like 2h; 0: whatever age',
      '--dry-run': 'only show what would be removed',
      '--subject-files <folder>': 'as it was given to run: the folders in it go, too',
      ...EXTENSIONS,
      ...CONFIG,
    },
    run: async (options) => (await import('./clean.js')).clean(options),
  },
}

export const VERBS: Verbs = { ...CASES, ...COLLECTIONS, ...PROBES, ...OTHERS }
