import type { Trigger } from '../trigger.js'

/** Types of one family share a type in the destination. */
function familyOf(type: string): string {
  if (/\[\d*\]$/.test(type)) return `${familyOf(type.replace(/(?:\[\d*\])+$/, ''))}[]`
  if (/^U?(?:TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)$/.test(type)) return 'integer'
  if (/^(?:FLOAT|DOUBLE)$/.test(type)) return 'float'
  if (/^(?:DECIMAL|BIGNUM)/.test(type)) return 'decimal'
  if (/^TIMESTAMP(?:_\w+)?$/.test(type)) return 'timestamp'
  return /^(?:BOOLEAN|DATE|TIME|TIMESTAMP WITH TIME ZONE|JSON|BLOB)$/.test(type) ? type : 'text'
}

export default {
  source: 'https://github.com/supabase/etl/commit/06066e29a0d0ebc1d27ffadcb7f044ed0c921119',
  summary:
    'A column changes to a type of another family, such as from integer to text or from TIMESTAMP to TIMESTAMPTZ.',
  matches: ({ outcome, kind, before, after }) =>
    outcome === 'committed' &&
    kind === 'ALTER' &&
    after?.database !== 'temp' &&
    !!after?.columns.some(({ name, type }) =>
      before?.columns.some((old) => old.name === name && familyOf(old.type) !== familyOf(type)),
    ),
  witness: ['CREATE TABLE t (a TIMESTAMP)', 'ALTER TABLE t ALTER a TYPE TIMESTAMPTZ'],
  control: ['CREATE TABLE t (a INTEGER)', 'ALTER TABLE t ALTER a TYPE BIGINT'],
} satisfies Trigger
