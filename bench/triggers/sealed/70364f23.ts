import type { Trigger } from '../trigger.js'

const LITERAL = /^(?:CAST\()?'((?:[^']|'')*)'(?: AS [^']+\))?$/
const LOOKS_LIKE_SQL = /::|select /i

export default {
  source: 'https://github.com/supabase/etl/commit/aff401c1c4b5a6e6c4058df48f985ce60a21c881',
  summary:
    'A column gets a default that is one string that contains a double colon, or the word select and a space.',
  matches: ({ outcome, kind, words, before, after }) => {
    if (
      outcome !== 'committed' ||
      !/^(?:CREATE|ALTER)$/.test(kind) ||
      !words.includes(' DEFAULT ') ||
      !after ||
      after.database === 'temp'
    )
      return false
    const old = words.startsWith('CREATE OR REPLACE') ? [] : (before?.columns ?? [])
    return after.columns.some(
      (one) =>
        !one.isGenerated &&
        LOOKS_LIKE_SQL.test(LITERAL.exec(one.default ?? '')?.[1] ?? '') &&
        !old.some(({ name, default: value }) => name === one.name && value === one.default),
    )
  },
  witness: [
    'CREATE TABLE t AS SELECT 1 AS a',
    "ALTER TABLE t ADD COLUMN b VARCHAR DEFAULT 'std::vector'",
  ],
  control: [
    'CREATE TABLE t AS SELECT 1 AS a',
    "ALTER TABLE t ADD COLUMN b VARCHAR DEFAULT 'std'::VARCHAR",
  ],
} satisfies Trigger
