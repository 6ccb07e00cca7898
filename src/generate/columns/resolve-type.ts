import { significantTokens } from '../../sql/lexer.js'
import { COLUMN_TYPES } from './types.js'

const SIMILAR_TYPES: readonly (readonly [RegExp, string])[] = [
  [/^(?:INT4?|SERIAL)$/, 'INTEGER'],
  [/^(?:INT8|LONG|BIGSERIAL)$/, 'BIGINT'],
  [/^INT2$/, 'SMALLINT'],
  [/^(?:DECIMAL|NUMERIC)\b[^[]*$/, 'DECIMAL(18,2)'],
  [/^(?:REAL|FLOAT4)$/, 'FLOAT'],
  [/^(?:DOUBLE PRECISION|FLOAT8)$/, 'DOUBLE'],
  [/^BOOL$/, 'BOOLEAN'],
  [/^BYTEA$/, 'BLOB'],
  [/^(?:TEXT|STRING|VARCHAR|CHAR|CHARACTER)\b[^[]*$/, 'VARCHAR'],
  [/^TIMESTAMPTZ$/, 'TIMESTAMP WITH TIME ZONE'],
  [/^(?:DATETIME|TIMESTAMP)\b[^[]*$/, 'TIMESTAMP'],
]

/** Finds a known type whose values can be assigned to a column of the declared type. */
export function resolveType(declared: string): {
  readonly type: string
  readonly values?: readonly string[]
} {
  const upper = declared.toUpperCase()
  const type =
    COLUMN_TYPES.find(({ name }) => name === declared || name === upper)?.name ??
    SIMILAR_TYPES.find(([pattern]) => pattern.test(upper))?.[1]
  if (type) return { type }
  if (upper.endsWith('[]')) return { type: 'VARCHAR', values: ['[]', '[NULL]'] }
  const labels = significantTokens(upper.startsWith('ENUM') ? declared : '')
    .filter(({ text }) => text.startsWith("'"))
    .map(({ text }) => text.slice(1, -1).replaceAll("''", "'"))
  return { type: 'VARCHAR', values: labels }
}
