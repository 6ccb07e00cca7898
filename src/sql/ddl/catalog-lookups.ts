// Finds DDL for which DuckDB has to look up a function, an operator or a named type. The guard
// relies on this, so an expression that is not recognized counts as a lookup.

import type { Token } from '../lexer.js'

/** The tokens in upper case, each followed by a space. Literals become `0`, and quoted names `X`. */
export function toShape(tokens: readonly Token[]): string {
  const words = tokens.map(({ kind, text }) => {
    if (kind === 'string' || kind === 'number') return '0'
    return kind === 'quoted-identifier' ? 'X' : text.toUpperCase()
  })
  return `${words.join(' ')} `
}

/** The parenthesized list at the start of a shape, without the query of a CREATE TABLE AS. */
export function extractColumnList(shape: string): string {
  return shape.startsWith('(') ? shape.replace(/\) AS (?:SELECT|FROM|VALUES|WITH) .*/, ') ') : ''
}

/** Types that DuckDB resolves without its catalog. JSON is not one of them. */
const TYPE = String.raw`(?:BOOL(?:EAN)?|U?(?:TINY|SMALL|BIG|HUGE)INT|U?INTEGER|INT[248]?|FLOAT[48]?|REAL|DOUBLE(?: PRECISION)?|DECIMAL|NUMERIC|BIGNUM|VARCHAR|TEXT|BLOB|BYTEA|BIT|UUID|DATE|INTERVAL|TIME(?:STAMP)?(?:TZ|_[MN]?S| WITH(?:OUT)? TIME ZONE)?) (?:\( 0 (?:, 0 )?\) )?(?:\[ (?:0 )?\] )*`
const LITERAL = '(?:(?:- )?0|NULL|TRUE|FALSE) '
const withCast = (value: string): string =>
  String.raw`(?:${value}(?::: ${TYPE})*|CAST \( ${value}AS ${TYPE}\) )`
const CONSTANT = `(?:${withCast(LITERAL)}|${TYPE}0 )`
const CLAUSE_END = '(?:$|[,)]|(?:NOT NULL|NULL|PRIMARY|UNIQUE|CHECK|REFERENCES|CONSTRAINT) )'

const COMPUTED_DEFAULT = new RegExp(String.raw`(?<!\bDROP) DEFAULT (?!${CONSTANT}${CLAUSE_END})`)
const COMPUTED_CHECK = new RegExp(String.raw` CHECK \( (?!\w+ (?:[<>]=?|=|<>|!=) ${CONSTANT}\))`)
const GENERATED = / AS \( /
const STRUCT_FIELD = /^(?:ADD|DROP|RENAME|ALTER) (?:COLUMN )?(?:IF (?:NOT )?EXISTS )?\S+ \. /
const TYPE_CHANGE = /^ALTER (?:COLUMN )?\S+ (?:SET DATA )?TYPE (.*)/
const PLAIN_CAST = new RegExp(
  `^${TYPE}(?:USING ${withCast(String.raw`(?!CURRENT_|LOCALTIME)\w+ `)})?$`,
)

/** Only constants and plain comparisons are known to need no lookup. */
export function hasLookup(shape: string): boolean {
  return [COMPUTED_DEFAULT, COMPUTED_CHECK, GENERATED].some((pattern) => pattern.test(shape))
}

export function findAlterHazard(action: string): string | undefined {
  if (STRUCT_FIELD.test(action)) return 'altering a struct field'
  const conversion = TYPE_CHANGE.exec(action)?.[1]
  if (conversion !== undefined && !PLAIN_CAST.test(conversion))
    return 'changing a column type by more than a built-in cast'
  return hasLookup(action) ? 'ALTER TABLE with a computed default or check' : undefined
}
