import {
  CASE_NAME,
  CONFIG,
  EXECUTION,
  type Flags,
  JSON_TEXT,
  KNOWN,
  KNOWN_FOLDER,
  OUTPUT,
  QUIET,
  REPORTS,
  TARGETS,
  TIMEOUT,
} from './flags.js'

import { CASE_OR_ID, type Subcommands } from './verb.js'

const CORPUS: Flags = { '[folder...]': 'folders and case files (default: corpus)' }

export const COLLECTIONS: Subcommands = {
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
    run: async (word, options) =>
      (await import('../../commands/corpus/corpus-add.js')).runCorpusAddCommand(word, options),
  },
  'corpus check': {
    description: 'replay the corpus, and fail if a seed or regression case has a mismatch',
    takes: CORPUS,
    flags: {
      ...TARGETS,
      ...EXECUTION,
      '--workers <n>': 'run this many cases concurrently (default: one per core, at most 4)',
      ...KNOWN,
      ...OUTPUT,
    },
    run: async (names, options) =>
      (await import('../handlers/corpus/corpus-check.js')).runCorpusCheckCommand(names, options),
  },
  'corpus list': {
    description: 'list the cases in the corpus, without connecting to a database',
    takes: CORPUS,
    flags: {
      '--grep <pattern>': 'list only cases whose summary or SQL matches, ignoring case',
      ...JSON_TEXT,
    },
    run: async (names, options) =>
      (await import('../handlers/corpus/corpus-list.js')).runCorpusListCommand(names, options),
  },
  'corpus minimize': {
    description:
      'find the cheapest set of cases that covers every feature of the corpus; changes nothing by default',
    takes: CORPUS,
    flags: {
      Actions: '',
      '--to <folder>': 'copy the selected cases into a new folder',
      '--delete': 'delete the redundant cases, after confirmation',
      '--yes': 'skip the confirmation',
      '--merge <folder...>': 'add the cases from these folders that cover new features',
      Execution: '',
      '--workers <n>': 'run this many DuckDB instances concurrently (default: 2)',
      ...TIMEOUT,
      '--extension-dir <folder>':
        'load DuckLake from this folder, to analyze the cases that need it',
      '--index <file>':
        'cache the features of each case in this file (default: reports/corpus-features.ndjson)',
      Output: '',
      '--json': 'print the full result as JSON',
      ...QUIET,
    },
    run: async (folders, options) =>
      (await import('../handlers/corpus/corpus-minimize.js')).runCorpusMinimizeCommand(
        folders,
        options,
      ),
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
      Files: '',
      ...CASE_NAME,
      ...KNOWN_FOLDER,
      ...REPORTS,
      ...QUIET,
      ...TARGETS,
      ...TIMEOUT,
    },
    run: async (words, options) =>
      (await import('../../commands/known/known-add.js')).addKnownDifferences(words, options),
  },
  'known list': {
    description: 'list the known differences, without connecting to a database',
    flags: {
      ...KNOWN_FOLDER,
      ...JSON_TEXT,
      ...CONFIG,
    },
    run: async (options) =>
      (await import('../handlers/known/known-list.js')).runKnownListCommand(options),
  },
  'known check': {
    description:
      'find known differences that are stale, expired, unused, too broad, or cannot run on the subject',
    flags: {
      '--strict': 'exit with code 3 if any is stale, expired, unused or too broad',
      '--last-runs <n>': {
        description:
          'report a difference as unused if this many recent runs did not see it (default: 10)',
        formerName: '--runs',
      },
      ...KNOWN_FOLDER,
      ...REPORTS,
      ...JSON_TEXT,
      ...QUIET,
      ...TARGETS,
      ...TIMEOUT,
    },
    run: async (options) =>
      (await import('../handlers/known/known-check.js')).runKnownCheckCommand(options),
  },
}
