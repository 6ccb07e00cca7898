import { appendAll } from '../core/long-lists.js'
import { identifierName } from './identifiers.js'
import type { Token } from './lexer.js'

/** A token, or the items between a pair of parentheses. */
type Item = string | Group
type Group = readonly Item[]

/**
 * A key that is equal for the ways in which DuckDB versions print the same SQL. It relies on DuckDB
 * printing every binary operation in its own parentheses.
 */
export function toCanonicalSql(tokens: readonly Token[]): string {
  return JSON.stringify(readItems(tokens.values(), 0))
}

/** DuckDB's limit on the depth of an expression. Deeper parentheses are read as plain tokens. */
const DEPTH_MAX = 1_000

/** Reads up to a closing parenthesis, and rewrites each item as soon as it is complete. */
function readItems(tokens: Iterator<Token>, depth: number): Group {
  const items: Item[] = []
  let end = 0
  for (let next = tokens.next(); !next.done; next = tokens.next()) {
    const { text, start } = next.value
    if (text === ')' && depth > 0) break
    const item = text === '(' && depth < DEPTH_MAX ? readItems(tokens, depth + 1) : text
    const before = items.at(-1) ?? ''
    // Unlike a binary operator, a sign has no space after it.
    if (start === end && SIGNS.includes(before)) items.splice(-1, 1, applySign(before, item))
    else if (typeof item !== 'string') addGroup(items, item)
    // 1.4 prints this one cast differently.
    else if (item === 'BLOB' && before === '::')
      items.splice(-2, 2, 'CAST', [items.at(-2) ?? '', 'AS', item])
    else items.push(item)
    end = start + text.length
  }
  return items
}

const SIGNS: Group = ['-', '+', '~']

/** 2.0 prints `(-(x))` and `-0` where 1.5 prints `-(x)` and `0`. */
function applySign(sign: Item, operand: Item): Item {
  return sign === '-' && operand === '0' ? operand : [sign, unwrapSigned(operand)]
}

function unwrapSigned<T extends Item>(item: T): T | Group {
  const [only] = item
  const isSigned = typeof only === 'object' && only.length === 2 && SIGNS.includes(only[0] ?? '')
  return item.length === 1 && isSigned ? only : item
}

/** The functions behind syntax such as `[1]`. 1.5 prints them with the schema `main`. */
const SYNTAX_FUNCTIONS =
  /^"?(?:list_(?:value|apply|filter)|struct_(?:pack|extract)|row|map|substring|[lr]?trim|position|date_part|timezone|(?:not_)?i?like_escape)"?$/

function addGroup(items: Item[], group: Group): void {
  const last = items.at(-1)
  const name = typeof last === 'string' ? last : ''
  if (items.at(-3) === 'main' && items.at(-2) === '.' && SYNTAX_FUNCTIONS.test(name))
    items.splice(-3, 2)
  if (name === 'CAST' || name === 'TRY_CAST') items.splice(-1, 1, ...rewriteCast(name, group))
  else if (identifierName(name) === 'if') items.splice(-1, 1, ...rewriteIf(group))
  // 2.0 prints the field of EXTRACT in upper case.
  else if (name === 'date_part' && /^'\w+'$/.test(String(group[0])))
    items.push(group.with(0, String(group[0]).toLowerCase()))
  else if (/^not_i?like_escape$/.test(name))
    items.splice(-1, 1, ['NOT', name.slice('not_'.length), group])
  else if (isRedundantJoinGroup(group, items)) appendAll(items, group)
  else items.push(unwrapSigned(rewriteNegation(group)))
}

/** 1.5 prints `true` as `CAST('t' AS BOOLEAN)`. */
function rewriteCast(verb: string, group: Group): Group {
  const at = group.lastIndexOf('AS') + 1
  const cast = [...group.slice(0, at), ...rewriteType(group.slice(at))]
  const isBoolean =
    cast.length === 3 && cast[2] === 'BOOLEAN' && (cast[0] === "'t'" || cast[0] === "'f'")
  return isBoolean ? [String(cast[0] === "'t'")] : [verb, cast]
}

/** 1.5 quotes most type names, and gives BIT a length that has no effect. */
function rewriteType(type: Group): Group {
  return type.flatMap((item, at): Group => {
    const before = type[at - 1]
    if (typeof item !== 'string') {
      // A nested cast is already rewritten.
      if (before === 'CAST' || before === 'TRY_CAST') return [item]
      return before === 'BIT' ? [] : [rewriteType(item)]
    }
    const name = item.startsWith('"') ? identifierName(item) : item
    return item.startsWith("'")
      ? [item]
      : name.replace(/^(TIME(?:STAMP)?)TZ$/, '$1 WITH TIME ZONE').split(' ')
  })
}

/** 1.5 prints `if(a, b, c)` as a CASE. */
function rewriteIf(group: Group): Group {
  const [first, second] = [group.indexOf(','), group.lastIndexOf(',')]
  const [condition, value] = [group.slice(0, first), group.slice(first + 1, second)]
  return [
    'CASE',
    'WHEN',
    condition,
    'THEN',
    unwrapSigned(value),
    'ELSE',
    ...group.slice(second + 1),
    'END',
  ]
}

const OPPOSITES = [
  ['=', '!='],
  ['<', '>='],
  ['>', '<='],
  ['NOT IN', 'IN'],
  ['IS DISTINCT FROM', 'IS NOT DISTINCT FROM'],
].flatMap((pair) => [pair, pair.toReversed()].map((one) => one.map((text) => text.split(' '))))

/** 1.5 prints `NOT (a = b)` as `a != b`. */
function rewriteNegation(group: Group): Group {
  const [not, operand] = group
  if (not !== 'NOT' || group.length !== 2 || typeof operand !== 'object') return group
  if (['SELECT', 'ANY', 'ALL', 'AND', 'OR'].some((word) => operand.includes(word))) return group
  for (const [words = [], opposite = []] of OPPOSITES) {
    const at = operand.findIndex((_, from) =>
      words.every((word, by) => operand[from + by] === word),
    )
    if (at > 0) return operand.toSpliced(at, words.length, ...opposite)
  }
  return group
}

/** 2.0 puts every join in parentheses. They can matter only on the right of a join that has no ON to end it. */
function isRedundantJoinGroup(group: Group, before: Group): boolean {
  if (!group.includes('JOIN') || group.includes('SELECT')) return false
  if (before.at(-1) !== 'JOIN') return true
  if (before.at(-2) === 'CROSS')
    return !['RIGHT', 'FULL', 'POSITIONAL', 'NATURAL', 'USING'].some((word) => group.includes(word))
  return before.at(-2) !== 'POSITIONAL' && !before.slice(-3).includes('NATURAL')
}
