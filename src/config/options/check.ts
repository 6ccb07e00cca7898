import { type Commands, override } from './flag.js'
import { OUTPUT, REDUCE_BUDGET, TARGETS, TIMEOUT, WORKERS_MAX } from './shared.js'
import { COMMA_LIST, campaignCountType, countType, LIST, SEED } from './value-types.js'

export const DEFAULT_SUITE_FOLDER = 'corpus/expected'

export const CHECK = {
  check: {
    description: 'run a recorded suite, and fail only if something got worse',
    takes: {
      '[case...]': {
        description:
          'run only these cases: names such as smoke/012, folders of the suite, or corpus files',
        type: LIST,
        api: {
          /** Runs only these cases: names such as `smoke/012`, folders of the suite, or corpus files. */
          only: true,
        },
      },
    },
    flags: {
      ...TARGETS,
      '--subject <target>': {
        ...TARGETS['--subject <target>'],
        description:
          'test this server: a URL, a name from the config file or any other target (required unless it is configured)',
      },
      Checking: '',
      '--expected <folder>': {
        description: 'keep the recorded suite in this folder',
        default: DEFAULT_SUITE_FOLDER,
        api: {
          /** The folder of the recorded suite. Defaults to `corpus/expected`. */
          expected: true,
        },
      },
      '--last-failed':
        'run only the cases that failed when they were last checked; with --update, also those with fixes',
      '--faults <names>': {
        description:
          'also run the cases with these faults, such as kill-leader,rebuild-follower; with --update, record such cases',
        type: COMMA_LIST,
        api: {
          /** Also runs or records the cases with these fault scenarios, like `--faults`. */
          faults: true,
        },
      },
      '--bail': {
        description: 'stop after the first case with a regression',
        api: {
          /** Stops after the first case with a regression. */
          bail: true,
        },
      },
      '--strict': {
        description: 'fail also on fixes, changed failures and flaky failures',
        api: {
          /** Fails also on fixes, changed failures and flaky failures. */
          strict: true,
        },
      },
      '--shard <part>': {
        description: 'run only this part of the suite, such as 3/8',
        api: {
          /** Runs only this part of the suite, such as `3/8`. */
          shard: true,
        },
      },
      ...override(TIMEOUT, {
        description: 'limit the time for each statement (default: as recorded, initially 30s)',
        default: undefined,
        api: {
          /** The time limit for each statement. */
          timeoutMs: true,
        },
      }),
      ...override(REDUCE_BUDGET, {
        description: 'limit the time spent reducing and explaining each regression',
        api: {
          /** The time limit for reducing each regression. */
          reduceBudgetMs: true,
        },
      }),
      '--workers <n>': {
        description: 'run this many cases concurrently (default: automatic, 1 to 16)',
        type: campaignCountType(WORKERS_MAX),
      },
      Recording: '',
      '--update': {
        description: 'record the current results as the expectations',
        api: {
          /** Records the current results as the expectations. */
          update: true,
        },
      },
      '--resume': {
        description: 'continue an interrupted recording; the server must not have changed since',
        api: {
          /** With `update`, continues an interrupted recording. */
          resume: true,
        },
      },
      '--runs <n>': {
        description:
          'run each case this many times to detect unstable checks (default: 2, and up to 9 as its stability needs)',
        type: countType({ max: 100 }),
        api: {
          /** With `update`, how often each case runs, to detect unstable checks. */
          runs: true,
        },
      },
      '--corpus <path>': {
        description:
          'with --update, use these files or folders as the whole corpus; may be repeated (default: corpus, if it exists)',
        type: LIST,
        api: {
          /** With `update`, the files and folders that make up the whole corpus. */
          corpus: true,
        },
      },
      '--regenerate': {
        description: 'replace the stored cases with newly generated ones',
        api: {
          /** With `update`, replaces the stored cases with newly generated ones. */
          regenerate: true,
        },
      },
      '--accept-divergence': {
        description: 'record a cluster although its nodes differ after most cases',
        api: {
          /** With `update`, records a cluster although its nodes differ after most cases. */
          acceptDivergence: true,
        },
      },
      '--workload <name>': {
        description:
          'generate only this workload, the smoke checks for "smoke", or nothing for "none"; may be repeated',
        type: LIST,
        api: { workloads: true },
      },
      '--cases <n>': {
        description:
          'generate this many cases for each workload (default: all basics, and a few hundred random statements)',
        type: countType({ max: 1_000 }),
        api: {
          /** With `update`, how many cases to generate for each workload. */
          cases: true,
        },
      },
      '--seed <number>': {
        description: 'generate the cases from this seed (default: 1)',
        type: SEED,
        api: { seed: true },
      },
      ...OUTPUT,
    },
  },
} satisfies Commands
