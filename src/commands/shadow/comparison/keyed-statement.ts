import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { isIdentifier } from '../../../sql/lexer.js'
import { type PlacedToken, placedTokens, splitAtCommas } from '../../../sql/query-tokens.js'

/** A SELECT, UPDATE or DELETE of one table that only touches rows with `column = value`. */
export interface KeyedStatement {
  readonly verb: string
  readonly table: string
  readonly column: string
  /** The text of a literal or a parameter, such as `7` or `$2`. */
  readonly value: string
  /** An UPDATE without other conditions that only adds constants, such as `SET n = n + $1`. */
  readonly isIncrement: boolean
}

type Tokens = readonly PlacedToken[]

/** After the first token, these words may bring in other rows or undo the key condition. */
const WIDENING = new Set(
  'SELECT TABLE JOIN USING OR BETWEEN CASE UNION EXCEPT INTERSECT ;'.split(' '),
)
const AFTER_KEY = new Set('AND ORDER GROUP LIMIT FOR RETURNING'.split(' '))

/** Returns undefined for any statement that is not plainly of this shape. */
export function parseKeyed(sql: string): KeyedStatement | undefined {
  const tokens = placedTokens(sql).filter(
    ({ text }, at, all) => text !== '.' && all[at + 1]?.text !== '.',
  )
  const verb = tokens[0]?.word ?? ''
  const find = (keyword: string) =>
    tokens.findIndex(({ word, depth }) => word === keyword && depth === 0)
  const [from, where] = [find('FROM'), find('WHERE')]
  const isUpdate = verb === 'UPDATE'
  if (!/^(?:SELECT|UPDATE|DELETE)$/.test(verb) || where < 0 || isUpdate !== from < 0)
    return undefined
  if (tokens.slice(1).some(({ word, text }) => WIDENING.has(word || text))) return undefined
  const source = isUpdate ? tokens.slice(1, find('SET')) : tokens.slice(from + 1, where)
  if (!source.every(isIdentifier) || source[0]?.word === 'ONLY') return undefined
  const [key, equals, value, next] = tokens
    .slice(where + 1)
    .filter(({ text }) => !'()'.includes(text))
  if (!isIdentifier(key) || equals?.text !== '=' || !value || !isConstant(value)) return undefined
  if (next && !AFTER_KEY.has(next.word)) return undefined
  const column = normalizeIdentifier(key?.text)
  const assignments = isUpdate ? splitAtCommas(tokens.slice(find('SET') + 1, where)) : []
  if (
    assignments.some(
      ([target]) => !isIdentifier(target) || normalizeIdentifier(target?.text) === column,
    )
  )
    return undefined
  const isIncrement = isUpdate && next?.word !== 'AND' && assignments.every(isConstantIncrement)
  return {
    verb,
    table: normalizeIdentifier(source[0]?.text),
    column,
    value: value.text,
    isIncrement,
  }
}

function isConstant({ kind }: PlacedToken): boolean {
  return kind === 'number' || kind === 'string' || kind === 'parameter'
}

function isConstantIncrement([target, , source, ...rest]: Tokens): boolean {
  return (
    normalizeIdentifier(target?.text) === normalizeIdentifier(source?.text) &&
    rest.every((token) => isConstant(token) || /^[+-]+$/.test(token.text))
  )
}

/** A key in canonical form. Only integers and UUIDs qualify: unequal texts may be equal under a collation. */
export function normalizeKey(text: string): string | undefined {
  const value = text.replace(/^'(.*)'$/, '$1')
  if (/^-?\d{1,20}$/.test(value)) return BigInt(value).toString()
  return /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value) ? value.toLowerCase() : undefined
}
