import type { Commands } from './flag.js'
import {
  KNOWN,
  ORACLE,
  OUTPUT,
  READING,
  REDUCE_BUDGET,
  TARGETS,
  TEST_DATA,
  TIMEOUT,
  WORKERS_MAX,
} from './shared.js'
import {
  CAMPAIGN_DURATION,
  COMMA_LIST,
  campaignCountType,
  countType,
  DUCKLAKE_VERSION,
  LIST,
  OPTIONAL_TEXT,
  SEED,
} from './value-types.js'

export const RUN = {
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
      '--seed <number>': {
        description: 'generate the cases from this seed (default: a random seed, which is printed)',
        type: SEED,
        hasVariable: true,
        config: {
          seed: 'The seed from which cases are generated. Default: a random seed for `run`.',
        },
        api: { seed: true },
      },
      '--workload <name>': {
        description: 'run this workload, same as the argument; may be repeated',
        type: LIST,
        config: {
          workloads:
            'The workloads that `run` uses if you name none. Default: all except `protocol-robustness`, `ducklake-client` and those that the subject cannot run.',
        },
        api: { workloads: true },
      },
      ...ORACLE,
      '--guidance <file>':
        'favor what an earlier run did not cover, using its guidance.json; pass none to start learning from scratch',
      '--workers <n>': {
        description: 'run this many cases concurrently (default: automatic, 1 to 16)',
        type: campaignCountType(WORKERS_MAX),
        hasVariable: true,
        config: {
          workers:
            'The number of cases that `run` executes concurrently. Default: automatic, 1 to 16.',
        },
        api: {
          /** How many cases run concurrently. By default, goldeneye chooses. */
          workers: true,
        },
        setting: 'workers',
        mayChangeOnResume: true,
      },
      '--writers <n>': {
        description: 'use this many concurrent writers (ducklake-writers)',
        // Each writer is a connection to the server.
        type: countType({ max: 256 }),
        setting: 'writers',
      },
      '--commits <n>': {
        description:
          'make this many commits in total (ducklake-writers, write-bursts, transactions)',
        type: countType({ max: 1_000_000 }),
        setting: 'commits',
      },
      '--faults <names>': {
        description:
          'inject a series of these faults into each case of the named workloads, such as kill-leader,rebuild-follower',
        type: COMMA_LIST,
        api: {
          /** Restricts the `failover` workload to these scenarios, like `--faults`. */
          faults: true,
        },
        setting: 'faults',
      },
      '--ducklake-version <version>': {
        description:
          'create DuckLake catalogs of this version: 1.0 or 1.1 (default: chosen by the seed, or by the real client)',
        type: DUCKLAKE_VERSION,
        setting: 'ducklake',
      },
      '--sessions <n>': {
        description:
          'open this many concurrent sessions, 2 to 500 (attach-storm, write-bursts, transactions)',
        type: countType({ min: 2, max: 500 }),
        setting: 'sessions',
      },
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
          'print the SQL without connecting to the subject (default: the basics, and one case of each other workload)',
        excludes: ['resume'],
      },
      '--shard <part>': {
        description:
          'run only this part of the cases, such as 3/8; every shard needs the same --seed and --cases',
        hasVariable: true,
      },
      '--resume [run]': {
        description:
          'resume an interrupted run (default: the last one, or start a new run if there is none)',
        type: OPTIONAL_TEXT,
      },
      Corpus: '',
      '--mutate <path>': {
        description:
          'mutate the SQL in this file or folder, instead of running the default workloads; may be repeated',
        type: LIST,
      },
      '--save-corpus <folder>': {
        description: 'save the mutated cases that cover new features in this folder',
        excludes: ['dryRun'],
      },
      ...TEST_DATA,
      ...READING,
      Budget: '',
      '--duration <time>': {
        description:
          'stop after this time, such as 90s or 10m (default: 60s, and up to 2m more to confirm findings)',
        type: CAMPAIGN_DURATION,
        hasVariable: true,
        config: {
          duration:
            'The time after which `run` stops, such as `90s` or `10m`. A number means seconds. Default: `60s` and up to two more minutes to confirm findings, or no limit if `cases` is set.',
        },
        api: { durationMs: true },
        setting: 'durationMs',
        mayChangeOnResume: true,
      },
      '--cases <n>': {
        description: 'stop after this many cases',
        type: campaignCountType(),
        hasVariable: true,
        config: { cases: 'The number of cases after which `run` stops.' },
        api: { cases: true },
        setting: 'cases',
      },
      '--max-findings <n>': {
        description: 'stop after this many distinct findings',
        type: campaignCountType(),
        hasVariable: true,
        config: { maxFindings: 'The number of distinct findings after which `run` stops.' },
        api: { maxFindings: true },
        setting: 'maxFindings',
        mayChangeOnResume: true,
      },
      ...TIMEOUT,
      '--confirm <n>': {
        description: 'rerun each mismatch this many times to confirm it',
        default: '3',
        type: countType(),
        hasVariable: true,
        setting: 'confirm',
        mayChangeOnResume: true,
      },
      ...REDUCE_BUDGET,
      ...KNOWN,
      ...OUTPUT,
    },
  },
} satisfies Commands
