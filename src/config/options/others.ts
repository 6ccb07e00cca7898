import { LAB_NODES_MAX } from '../target-spec.js'
import type { Commands } from './flag.js'
import { CONFIG, EXTENSIONS, JSON_TEXT, REPORTS, VERBOSE, WAIT } from './shared.js'
import { countType, durationType } from './value-types.js'

export const INIT = {
  init: {
    description:
      'set up a project: test the connection, then write a config file and a GitHub workflow',
    flags: {
      '--subject <url>': 'test this server, such as postgres://me@host:5432/db (required)',
      '--wait <time>': 'wait this long for the server to accept connections (default: 0s)',
    },
  },
} satisfies Commands

export const OTHERS = {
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
  },
  report: {
    description: 'regenerate the reports of a run from its event log',
    takes: { '[run]': { description: 'the folder of the run', default: 'reports/latest' } },
    flags: VERBOSE,
  },
  'report history': {
    description:
      'summarize many runs on one page: new, disappeared and flaky findings, speed and coverage',
    takes: { '[folder]': 'the folder that contains the runs (default: reports)' },
    flags: CONFIG,
  },
  'report merge': {
    description: 'merge shard results into one report and exit code',
    takes: { '<folder...>': 'the folders of the shards, or a folder that contains them' },
    flags: {
      '--out <folder>': 'write the merged run to this folder (default: reports)',
      '--name <name>': 'name the merged run (default: merged)',
      ...CONFIG,
    },
  },
  list: {
    description:
      'list the available workloads, oracles, mutants, profiles, types, features or invariants',
    takes: { '[what]': 'workloads | oracles | mutants | profiles | types | features | invariants' },
    flags: JSON_TEXT,
  },
  lab: {
    description: 'start or stop a local test cluster, or inject faults into its nodes',
    takes: {
      '<action>':
        'up | down | status | kill | stop | restart | pause | continue | isolate | reconnect | upgrade | wipe | promote',
      '[node]': 'the node to act on: n1, n2, ...',
    },
    flags: {
      '--nodes <n>': {
        description: 'start this many nodes (up only)',
        default: '3',
        type: countType({ max: LAB_NODES_MAX }),
      },
      '--mutant <name>': 'inject this deliberate bug (up only)',
      '--duckdb <version>': 'use this DuckDB version, such as 1.4.4, or library (up only)',
      '--directory <folder>': {
        description: "keep the cluster's files in this folder",
        default: '.goldeneye/lab',
      },
      '--json': 'print JSON (status only)',
    },
  },
  clean: {
    description: 'remove the objects that killed runs left on a server',
    flags: {
      '--subject <target>': 'clean this server: a URL or a name from the config file',
      '--older-than <time>': {
        description:
          'include objects from runs that this machine does not know, if they are older than this, such as 2h; 0 means any age',
        type: durationType(0),
      },
      '--scratch <database>':
        'declare the database disposable: allows rolling back a transaction that all clients share',
      '--dry-run': 'show what would be removed, without removing it',
      '--subject-files <folder>':
        'remove leftover folders from this folder too; pass the same value as to run',
      ...EXTENSIONS,
      ...CONFIG,
    },
  },
} satisfies Commands
