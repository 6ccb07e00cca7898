import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/zendesk/maxwell/commit/bc2768648841e41a44e86762190a8d061cf414fd',
  summary: 'DDL on a table or schema has a quoted identifier with a doubled quote character in it.',
  matches: ({ outcome, words, before, after }) =>
    outcome === 'committed' &&
    /^(?:CREATE (?:OR REPLACE )?|ALTER |DROP )(?:TABLE|SCHEMA) /.test(words) &&
    (after ?? before)?.database !== 'temp' &&
    (words.match(/'[^']*'|"(?:[^"]|"")*"/g) ?? []).some(
      (one) => one.startsWith('"') && one.slice(1, -1).includes('"'),
    ),
  witness: ['CREATE TABLE "a""b" (c INTEGER)'],
  control: [`CREATE TABLE "a b" (c VARCHAR DEFAULT '"a""b"')`],
} satisfies Trigger
