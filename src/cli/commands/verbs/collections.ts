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
} from '../flags.js'

import { CASE_OR_ID, type Subcommands } from './verb.js'

const CORPUS: Flags = { '[folder...]': 'folders and case files (default: corpus)' }

export const COLLECTIONS: Subcommands = {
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
    run: async (word, options) =>
      (await import('../corpus/corpus-add.js')).corpusAdd(word, options),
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
      (await import('../corpus/corpus-check.js')).corpusCheck(names, options),
  },
  'corpus list': {
    says: 'what the corpus holds, a line a case; needs no database',
    takes: CORPUS,
    flags: {
      '--grep <pattern>': 'only cases whose line or SQL matches; upper and lower case alike',
      ...JSON_TEXT,
    },
    run: async (names, options) =>
      (await import('../corpus/corpus-list.js')).corpusList(names, options),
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
      (await import('../minimize/corpus-minimize.js')).corpusMinimize(folders, options),
  },
  known: { says: 'accepted differences: accept one, list them, find those that can go' },
  'known add': {
    says: 'mark findings as known differences, so that they no longer fail a run',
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
      (await import('../known/known-add.js')).knownAddAll(words, options),
  },
  'known list': {
    says: 'the accepted differences, a line each; needs no database',
    flags: {
      ...KNOWN_FOLDER,
      ...JSON_TEXT,
      ...CONFIG,
    },
    run: async (options) => (await import('../known/known-list.js')).knownList(options),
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
    run: async (options) => (await import('../known/known-check.js')).knownCheck(options),
  },
}
