import { CONFIG, EXTENSIONS, JSON_TEXT, REPORTS, WAIT } from '../flags.js'
import { CASES } from './cases.js'
import { CHECK } from './check.js'
import { COLLECTIONS } from './collections.js'
import { PROBES } from './probes.js'
import type { Subcommands } from './verb.js'

const OTHERS: Subcommands = {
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
    run: async (groups, options) => (await import('../gate/gate.js')).gate(groups, options),
  },
  report: {
    says: 'render the reports of a run again from its event log',
    takes: { '[run]': { says: 'the folder of the run', usual: 'reports/latest' } },
    run: async (folder) => (await import('../report/report.js')).report(folder),
  },
  'report history': {
    says: 'one page over many runs: new, gone and flaky findings, speed, what was reached',
    takes: { '[folder]': 'a folder with runs (default: reports)' },
    flags: CONFIG,
    run: async (folder, options) =>
      (await import('../report/report-history.js')).reportHistory(folder, options),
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
      (await import('../report/report-merge.js')).reportMerge(folders, options),
  },
  list: {
    says: 'what there is: workloads, oracles, mutants, profiles, types, features, invariants',
    takes: { '[what]': 'workloads | oracles | mutants | profiles | types | features | invariants' },
    flags: JSON_TEXT,
    run: async (what, options) => (await import('../list.js')).list(what, options),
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
    run: async (action, node, options) => (await import('../lab.js')).lab(action, node, options),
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
    run: async (options) => (await import('../clean.js')).clean(options),
  },
}

export const VERBS: Subcommands = { ...CHECK, ...CASES, ...COLLECTIONS, ...PROBES, ...OTHERS }
