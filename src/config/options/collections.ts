import { type Commands, type Flags, override } from './flag.js'
import {
  CASE_NAME,
  CASE_OR_ID,
  CONFIG,
  EXECUTION,
  EXTENSIONS,
  JSON_TEXT,
  KNOWN,
  KNOWN_FOLDER,
  OUTPUT,
  OWN_FAULTS,
  QUIET,
  REDUCE_BUDGET,
  REPORTS,
  TARGETS,
  TEST_DATA,
  TIMEOUT,
  WORKERS_MAX,
} from './shared.js'
import { COUNT_OR_PERCENT, countType, durationType, LIST } from './value-types.js'

const CORPUS = { '[folder...]': 'folders and case files (default: corpus)' } satisfies Flags

export const COLLECTIONS = {
  corpus: {
    description: 'manage saved cases: add, check, list and minimize',
  },
  'corpus add': {
    description: 'save the reduced case of a finding, named after its symptom',
    takes: { '<case>': CASE_OR_ID },
    flags: {
      '--to <folder>': 'save the case in this folder (default: corpus/regressions or corpus/seeds)',
      ...CASE_NAME,
      '--kind <kind>': {
        description: 'save the case as this kind (default: regression for a finding)',
        choices: ['regression', 'seed'],
      },
      ...REPORTS,
      ...CONFIG,
    },
  },
  'corpus check': {
    description: 'replay the corpus, and fail if a seed or regression case has a mismatch',
    takes: CORPUS,
    flags: {
      ...TARGETS,
      ...OWN_FAULTS,
      ...EXECUTION,
      '--workers <n>': {
        description: 'run this many cases concurrently (default: one per core, at most 4)',
        type: countType({ max: WORKERS_MAX }),
        hasVariable: true,
      },
      ...KNOWN,
      ...OUTPUT,
    },
  },
  'corpus list': {
    description: 'list the cases in the corpus, without connecting to a database',
    takes: CORPUS,
    flags: {
      '--grep <pattern>': 'list only cases whose summary or SQL matches, ignoring case',
      ...JSON_TEXT,
    },
  },
  'corpus minimize': {
    description:
      'find the cheapest set of cases that covers every feature of the corpus; changes nothing by default',
    takes: CORPUS,
    flags: {
      Actions: '',
      '--to <folder>': {
        description: 'copy the selected cases into a new folder',
        api: {
          /** A new folder to which the kept cases are copied. */
          to: true,
        },
      },
      '--delete': {
        description: 'delete the redundant cases, after confirmation',
        api: {
          /** Deletes the redundant cases, without a prompt, if a second run confirms that the others have the reported features. */
          delete: true,
        },
      },
      '--yes': 'skip the confirmation',
      '--merge <folder...>': {
        description: 'add the cases from these folders that cover new features',
        type: LIST,
      },
      Limits: '',
      '--max-cases <n>': {
        description:
          'keep at most this many cases, or a share such as 25%, even if features are lost',
        type: COUNT_OR_PERCENT,
        api: {
          /** Keeps at most this many cases, or a share such as `'25%'`, even if features are lost. */
          maxCases: true,
        },
      },
      '--max-time <time>': {
        description:
          'keep only what standalone DuckDB runs in this time, even if features are lost',
        type: durationType(),
        api: {
          /** Keeps only what standalone DuckDB runs in this time, even if features are lost. */
          maxTimeMs: true,
        },
      },
      Execution: '',
      '--workers <n>': {
        description: 'run this many DuckDB instances concurrently',
        default: '2',
        type: countType({ max: WORKERS_MAX }),
        api: {
          /** How many DuckDB instances run concurrently. */
          workers: true,
        },
      },
      ...override(TIMEOUT, {
        hasVariable: false,
        api: {
          /** The time limit for each statement. */
          timeoutMs: true,
        },
      }),
      ...override(EXTENSIONS, {
        description: 'load DuckLake from this folder, to analyze the cases that need it',
        api: {
          /** The folder with the DuckLake extensions, for the cases that need them. */
          extensionDir: true,
        },
      }),
      ...TEST_DATA,
      '--index <file>':
        'cache the features of each case in this file (default: reports/corpus-features.ndjson)',
      Output: '',
      '--json': 'print the full result as JSON',
      ...QUIET,
    },
  },
  known: { description: 'manage known differences: add, list and check' },
  'known add': {
    description: 'mark findings as known differences, so that they no longer fail a run',
    takes: { '<case...>': 'finding ids (GE-...), case files or case tokens (ge1:...)' },
    flags: {
      Details: '',
      '--issue <url>': 'link to the issue that tracks the difference (required)',
      '--reason <text>': 'explain why the difference is accepted (required)',
      '--owner <name>': 'name the person or team responsible for it',
      '--expires <day>': 'mark it as expired after this date, such as 2027-02-01',
      Scope: '',
      '--any-types': 'match the same statement with any column types',
      '--applies <conditions>':
        'apply it only under these conditions, such as "profile=duckgres version<0.32 oracle=wire" (default: the current profile)',
      ...override(REDUCE_BUDGET, {
        description:
          'limit the time spent on the server to find out what each finding needs; 0s accepts it as it was recorded',
      }),
      Files: '',
      ...CASE_NAME,
      ...KNOWN_FOLDER,
      ...REPORTS,
      ...QUIET,
      ...TARGETS,
      ...OWN_FAULTS,
      ...TIMEOUT,
    },
  },
  'known list': {
    description: 'list the known differences, without connecting to a database',
    flags: {
      ...KNOWN_FOLDER,
      ...JSON_TEXT,
      ...CONFIG,
    },
  },
  'known check': {
    description:
      'find known differences that are stale, expired, unused, too broad, or cannot run on the subject',
    flags: {
      '--strict': 'exit with code 3 if any is stale, expired, unused or too broad',
      '--last-runs <n>': {
        description: 'report a difference as unused if this many recent runs did not see it',
        default: '10',
        type: countType(),
      },
      ...KNOWN_FOLDER,
      ...REPORTS,
      ...JSON_TEXT,
      ...QUIET,
      ...TARGETS,
      ...OWN_FAULTS,
      ...TIMEOUT,
    },
  },
} satisfies Commands
