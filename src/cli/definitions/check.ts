import { OUTPUT, TARGETS } from './flags.js'
import type { Subcommands } from './verb.js'

export const CHECK: Subcommands = {
  check: {
    description: 'run a recorded suite, and fail only if something got worse',
    takes: {
      '[case...]':
        'run only these cases: names such as smoke/012, folders of the suite, or corpus files',
    },
    flags: {
      ...TARGETS,
      '--subject <target>':
        'test this server: a URL, a name from the config file or any other target (required unless it is configured)',
      Checking: '',
      '--expected <folder>': {
        description: 'keep the recorded suite in this folder',
        default: 'corpus/expected',
      },
      '--last-failed':
        'run only the cases that failed when they were last checked; with --update, also those with fixes',
      '--faults <names>':
        'also run the cases with these faults, such as kill-leader,rebuild-follower; with --update, record such cases',
      '--bail': 'stop after the first case with a regression',
      '--strict': 'fail also on fixes, changed failures and flaky failures',
      '--shard <part>': 'run only this part of the suite, such as 3/8',
      '--timeout <time>': 'limit the time for each statement (default: as recorded, initially 30s)',
      '--reduce-budget <time>': 'limit the time spent reducing each regression (default: 20s)',
      Recording: '',
      '--update': 'record the current results as the expectations',
      '--resume': 'continue an interrupted recording; the server must not have changed since',
      '--runs <n>': 'run each case this many times to detect unstable checks (default: 3)',
      '--corpus <path>': {
        description:
          'use these files or folders as the whole corpus; may be repeated (default: corpus, if it exists)',
        many: true,
      },
      '--regenerate': 'replace the stored cases with newly generated ones',
      '--accept-divergence': 'record a cluster although its nodes differ after most cases',
      '--workload <name>': {
        description:
          'generate only this workload, or the smoke checks for "smoke"; may be repeated',
        many: true,
      },
      '--cases <n>': 'generate this many cases for each workload (default: about 300 statements)',
      '--seed <number>': 'generate the cases from this seed (default: 1)',
      ...OUTPUT,
    },
    run: async (only, options) =>
      (await import('../../commands/check/check.js'))
        .checkExpectations({ ...options, only })
        .then(({ exitCode }) => exitCode),
  },
}
