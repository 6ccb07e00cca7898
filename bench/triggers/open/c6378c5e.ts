import type { Trigger } from '../trigger.js'

const hasQuote = (expression: string) =>
  (expression.match(/"[^"]*"|'(?:[^']|'')*'/g) ?? []).some(
    (one) => one.startsWith("'") && one.slice(1, -1).includes("'"),
  )

export default {
  source: 'https://github.com/PeerDB-io/peerdb/commit/dc196b240302353b4199506d350011891526190c',
  summary:
    'A table is created with a generated column whose expression has a string that contains a single quote.',
  matches: ({ outcome, kind, words, before, after }) =>
    outcome === 'committed' &&
    kind === 'CREATE' &&
    (!before || words.startsWith('CREATE OR REPLACE')) &&
    after?.database !== 'temp' &&
    !!after?.columns.some((one) => one.isGenerated && hasQuote(one.default ?? '')),
  witness: ["CREATE TABLE t (a VARCHAR, b VARCHAR AS ('d''' || a))"],
  control: ["CREATE TABLE t (a VARCHAR DEFAULT 'd''', b VARCHAR AS ('d' || a || ''))"],
} satisfies Trigger
