import type { Column, Trigger } from '../trigger.js'

const ZONED = /^(?:TIMESTAMP WITH TIME ZONE|TIMESTAMPTZ)$/
const LOCAL = /^(?:DATE|TIME|TIMESTAMP|DATETIME)$/

function hasSessionCast({ type, default: expression }: Column): boolean {
  const from = /^CAST\('[^']*' AS "?([\w ]+)"?\)$/.exec(expression ?? '')?.[1]?.toUpperCase()
  if (!from) return false
  if (type === 'VARCHAR')
    return /^(?:DATE|TIMESTAMP|INTERVAL|FLOAT|REAL|DOUBLE|BLOB|BYTEA)/.test(from)
  if (/^(?:VARCHAR|TEXT)$/.test(from)) return /^(?:DATE|TIME|INTERVAL)/.test(type)
  if (type === 'TIME WITH TIME ZONE') return from === 'TIME' || ZONED.test(from)
  return ZONED.test(type) ? LOCAL.test(from) : LOCAL.test(type) && ZONED.test(from)
}

export default {
  source: 'https://github.com/supabase/etl/commit/e1089d2ddb33b48327bd4f237165f35b54a6848a',
  summary:
    'A column gets a literal default whose cast depends on session settings, or is altered to have a TIMESTAMPTZ literal default in a session that set its time zone.',
  matches: ({ outcome, kind, words, before, after }, past) => {
    if (
      outcome !== 'committed' ||
      !/^(?:CREATE|ALTER)$/.test(kind) ||
      !words.includes(' DEFAULT ') ||
      !after ||
      after.database === 'temp'
    )
      return false
    const old = words.startsWith('CREATE OR REPLACE') ? [] : (before?.columns ?? [])
    const changed = after.columns.filter(
      (one) => !old.some(({ name, default: value }) => name === one.name && value === one.default),
    )
    if (changed.some(hasSessionCast)) return true
    return (
      kind === 'ALTER' &&
      changed.some((one) => ZONED.test(one.type) && /^(?:CAST\()?'\d/.test(one.default ?? '')) &&
      past.inSession.some(
        (one) =>
          one.outcome !== 'failed' && /^SET (?:\w+ )?"?TIME ?ZONE"? (?!.*'UTC')/i.test(one.words),
      )
    )
  },
  witness: [
    'CREATE TABLE t AS SELECT 1 AS a',
    "ALTER TABLE t ADD COLUMN b TIMESTAMPTZ DEFAULT TIMESTAMP '2024-03-01 12:00:00'",
  ],
  control: [
    'CREATE TABLE t AS SELECT 1 AS a',
    "ALTER TABLE t ADD COLUMN b TIMESTAMP DEFAULT TIMESTAMP '2024-03-01 12:00:00'",
  ],
} satisfies Trigger
