import { printLine } from '../../report/terminal/lines.js'
import { CASES, RUN } from './cases.js'
import { CHECK } from './check.js'
import { COLLECTIONS } from './collections.js'
import { CONFIG, EXTENSIONS, JSON_TEXT, REPORTS, VERBOSE, WAIT } from './flags.js'
import { PROBES } from './probes.js'
import type { Subcommands } from './verb.js'

const INIT: Subcommands = {
  init: {
    description:
      'set up a project: test the connection, then write a config file and a GitHub workflow',
    flags: {
      '--subject <url>': 'test this server, such as postgres://me@host:5432/db (required)',
      '--wait <time>': 'wait this long for the server to accept connections (default: 0s)',
    },
    run: async (options) => (await import('../../commands/init/init.js')).runInitCommand(options),
  },
}

const OTHERS: Subcommands = {
  gate: {
    description:
      'run the groups of commands that must pass before a release, and record the results',
    takes: {
      '[group...]':
        'groups from "gates" in the config file (default: all, or built-in groups if none are configured)',
    },
    flags: {
      '--subject <target>': 'test this target, unless a command names its own',
      '--reference <target>': 'compare with this target, unless a command names its own',
      '--profile <name>': 'use this server profile for the URL',
      '--server-log <file>': "watch the server's log: a file, or a command that prints it",
      '--seed <number>': 'generate the cases from this seed (default: 1)',
      '--against <file>': 'report what got worse since this gate.json was written',
      ...CONFIG,
      ...WAIT,
      ...REPORTS,
    },
    run: async (groups, options) =>
      (await import('../handlers/gate/gate.js')).runGateCommand(groups, options, VERBS),
  },
  report: {
    description: 'regenerate the reports of a run from its event log',
    takes: { '[run]': { description: 'the folder of the run', default: 'reports/latest' } },
    flags: VERBOSE,
    run: async (folder, options) =>
      (await import('../handlers/report/report.js')).runReportCommand(folder, options),
  },
  'report history': {
    description:
      'summarize many runs on one page: new, disappeared and flaky findings, speed and coverage',
    takes: { '[folder]': 'the folder that contains the runs (default: reports)' },
    flags: CONFIG,
    run: async (folder, options) =>
      (await import('../../commands/report/report-history.js')).reportHistory(folder, options),
  },
  'report merge': {
    description: 'merge shard results into one report and exit code',
    takes: { '<folder...>': 'the folders of the shards, or a folder that contains them' },
    flags: {
      '--out <folder>': 'write the merged run to this folder (default: reports)',
      '--name <name>': 'name the merged run (default: merged)',
      ...CONFIG,
    },
    run: async (folders, options) =>
      (await import('../../commands/report/merge-shards.js')).mergeShards(folders, options)
        .exitCode,
  },
  list: {
    description:
      'list the available workloads, oracles, mutants, profiles, types, features or invariants',
    takes: { '[what]': 'workloads | oracles | mutants | profiles | types | features | invariants' },
    flags: JSON_TEXT,
    run: async (what, options) =>
      (await import('../../commands/list/list.js')).runListCommand(what, options),
  },
  lab: {
    description: 'start or stop a local test cluster, or inject faults into its nodes',
    takes: {
      '<action>':
        'up | down | status | kill | stop | restart | pause | continue | isolate | reconnect | upgrade | wipe | promote',
      '[node]': 'the node to act on: n1, n2, ...',
    },
    flags: {
      '--nodes <n>': { description: 'start this many nodes (up only)', default: '3' },
      '--mutant <name>': 'inject this deliberate bug (up only)',
      '--duckdb <version>': 'use this DuckDB version, such as 1.4.4, or library (up only)',
      '--directory <folder>': {
        description: "keep the cluster's files in this folder",
        default: '.goldeneye/lab',
      },
      '--json': 'print JSON (status only)',
    },
    run: async (action, node, options) =>
      (await import('../../commands/lab/lab.js')).runLabCommand(action, node, options),
  },
  clean: {
    description: 'remove the objects that killed runs left on a server',
    flags: {
      '--subject <target>': 'clean this server: a URL or a name from the config file',
      '--older-than <time>':
        'include objects from runs that this machine does not know, if they are older than this, such as 2h; 0 means any age',
      '--dry-run': 'show what would be removed, without removing it',
      '--subject-files <folder>':
        'remove leftover folders from this folder too; pass the same value as to run',
      ...EXTENSIONS,
      ...CONFIG,
    },
    run: async (options) =>
      (await import('../../commands/clean/clean.js')).cleanLeftovers(options, printLine),
  },
}

/** All subcommands. `listCommandGroups` orders them for the help. */
export const VERBS: Subcommands = {
  ...INIT,
  ...RUN,
  ...CHECK,
  ...CASES,
  ...COLLECTIONS,
  ...PROBES,
  ...OTHERS,
}

const MAIN_USES: Readonly<Record<string, readonly string[]>> = {
  'Test a server in CI': ['init', 'run', 'check'],
  'Replay your own SQL': ['replay', 'record'],
  'Reduce cases and minimize a corpus': ['reduce', 'corpus', 'export'],
}

/** The top-level commands under their headings: the three main uses, then all others. */
export function listCommandGroups(): readonly (readonly [
  title: string,
  names: readonly string[],
])[] {
  const main = Object.values(MAIN_USES).flat()
  const others = Object.keys(VERBS).filter((name) => !name.includes(' ') && !main.includes(name))
  return [...Object.entries(MAIN_USES), ['Other commands', others]]
}
