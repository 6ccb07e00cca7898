import type { Statement } from '../../core/statement.js'
import { getTokenEnd } from '../../sql/lexer.js'
import { replaceNumbered } from '../../sql/parameters.js'
import { type PlacedToken, placedTokens } from '../../sql/query-tokens.js'
import { isSelectOrDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'

const PARAMETERS_MAX = 8
const COMPARISON = /^(?:=|<>|!=|<=?|>=?)$/
const AFTER_OPERAND = /^(?:|,|AND|OR|WHERE|ORDER|RETURNING)$/
/** Elsewhere, an expression may name a column, or have to equal another expression. */
const CLAUSE = /^(?:SELECT|FROM|SET|WHERE|VALUES|GROUP|HAVING|QUALIFY|ORDER|LIMIT|RETURNING|ON)$/

/**
 * Turns integer literals into parameters, or returns undefined if there are none. A parameter of
 * another type than INTEGER would not be converted as its literal is. With `integerColumns`, the
 * server must be able to infer the type, so a parameter that is not compared with one of them gets a cast.
 */
export function parameterizeIntegers(
  one: Statement,
  integerColumns?: ReadonlySet<string>,
): Statement | undefined {
  if (!isSelectOrDml(statementKind(one.sql))) return undefined
  const tokens = placedTokens(one.sql)
  if (tokens.some(({ kind }) => kind === 'parameter')) return undefined
  const places = listOperands(tokens).slice(0, PARAMETERS_MAX)
  if (places.length === 0) return undefined
  const sql = places.reduceRight((text, at, index) => {
    const token = tokens[at] as PlacedToken
    const isInferred = integerColumns?.has(tokens[at - 2]?.text ?? '') ?? true
    const parameter = isInferred ? `$${index + 1}` : `CAST($${index + 1} AS INTEGER)`
    return text.slice(0, token.start) + parameter + text.slice(getTokenEnd(token))
  }, one.sql)
  const params = places.map((at) => ({ type: 'INTEGER', text: tokens[at]?.text ?? null }))
  return { ...one, sql, params }
}

/** Reverses `parameterizeIntegers`. */
export function inlineIntegers(one: Statement, hasCasts: boolean): Statement {
  const bare = hasCasts ? one.sql.replaceAll(/CAST\((\$\d+) AS INTEGER\)/g, '$1') : one.sql
  const sql = replaceNumbered(bare, (number) => one.params[number - 1]?.text ?? undefined)
  return { ...one, sql, params: [] }
}

/** Lists the integers that are a whole operand in WHERE or SET, or the first value of an inserted row. */
function listOperands(tokens: readonly PlacedToken[]): readonly number[] {
  const places: number[] = []
  let clause = ''
  for (const [at, { text, word, depth }] of tokens.entries()) {
    if (depth === 0 && CLAUSE.test(word)) clause = word
    if (!/^(?:0|[1-9]\d{0,8})$/.test(text)) continue
    const [before = '', previous = '', next = ''] = [-2, -1, 1].map((by) => tokens[at + by]?.text)
    const isCompared =
      depth === 0 &&
      (clause === 'WHERE' || clause === 'SET') &&
      COMPARISON.test(previous) &&
      AFTER_OPERAND.test(next)
    const startsRow =
      depth === 1 &&
      clause === 'VALUES' &&
      tokens[0]?.word === 'INSERT' &&
      /^(?:VALUES|,)\([,)]$/.test(before + previous + next)
    if (isCompared || startsRow) places.push(at)
  }
  return places
}
