import type { Constraint, RangeVar } from 'libpg-query'
import { quoteString } from '../../../sql/identifiers.js'
import { extractNameParts, quoteIfNeeded } from './names.js'
import { type DialectTexts, type Source, unwrapNode } from './source.js'

/** The sequence that backs a serial column, an identity column or a random default. */
export interface Sequence {
  readonly name: string
  readonly options: string
}

/** Returns an identity's SEQUENCE NAME, or else the name that PostgreSQL generates for the column. */
export function resolveSequenceName(
  { schemaname, relname }: RangeVar = {},
  column = '',
  options: Constraint['options'] = [],
): string {
  const named = options
    .map((one) => unwrapNode('DefElem', one))
    .find((one) => one?.defname === 'sequence_name')
  if (named)
    return extractNameParts(unwrapNode('List', named.arg)?.items).map(quoteIfNeeded).join('.')
  const schema = schemaname === undefined ? '' : `${quoteIfNeeded(schemaname)}.`
  return `${schema}${quoteIfNeeded(`${relname}_${column}_seq`)}`
}

const NOT_IN_DUCKDB = /^(?:as|cache|owned_by|sequence_name|restart)$/

export function createSequence({ name, options }: Sequence): DialectTexts {
  return { sql: `CREATE SEQUENCE IF NOT EXISTS ${name} ${options}`.trim() }
}

/** Returns a sequence's options up to token index `end`, without those that DuckDB does not support. */
export function translateSequenceOptions(
  source: Source,
  options: Constraint['options'] = [],
  end = source.tokens.length,
): string {
  if (options.length === 0) return ''
  const all = options.flatMap((node) => unwrapNode('DefElem', node) ?? [])
  const starts = all.map(({ location }) => source.at(location))
  for (const [at, { defname = '' }] of all.entries())
    if (NOT_IN_DUCKDB.test(defname))
      source.replace({ from: starts[at] ?? end, to: starts[at + 1] ?? end }, '')
  const [from = end] = starts
  // Start one token early, so that the removal of the first option also takes effect.
  const before = source.tokens[from - 1]?.text.length ?? 0
  return source
    .written({ from: from - 1, to: end })
    .sql.slice(before)
    .trim()
}

export function dropSequence({ name }: Sequence): DialectTexts {
  return { sql: `DROP SEQUENCE IF EXISTS ${name}` }
}

export function printNextvalCall({ name }: Sequence): string {
  return `nextval(${quoteString(name)})`
}
