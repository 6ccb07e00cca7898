import { NESTING_MAX } from '../../core/limits.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { isIdentifier } from '../../sql/lexer.js'
import type { PlacedToken } from '../../sql/query-tokens.js'
import { isClockAt, isRandomAt } from '../determined/volatile.js'
import { hasUnorderedInnerLimit } from '../determined/whole-nondeterminism.js'
import { INVARIANTS, type Invariant } from './invariants.js'

type Tokens = readonly PlacedToken[]

/** What a statement does with random values. */
export interface RandomUse {
  /** The invariants that its values may break by chance. */
  readonly waived: readonly Invariant[]
  /** The aliases that it gives to random values. */
  readonly aliases: readonly string[]
}

const COMPUTES = /^(?:SELECT|VALUES|SET|DEFAULT|USING|RETURNING)$/
const SELECTS_ROWS = /^(?:WHERE|ON|HAVING|QUALIFY|WHEN|ORDER|GROUP|PARTITION|LIMIT|OFFSET|SAMPLE)$/
const SERIES = /^(?:GENERATE_SERIES|RANGE)$/
const NAMES_TABLES = /^(?:FROM|JOIN|INTO)$/

/** These can turn a random value into NULL, or choose among other values by it. */
const CHOOSES =
  /^(?:CASE|IFF?|NULLIF|TRY|TRY_\w+|\[|\w+_(?:EXTRACT|ELEMENT)|ELEMENT_AT|ARG_?M(?:IN|AX)\w*|M(?:IN|AX)_BY|UNNEST)$/
/** These leave few possible values, which a hash or a division can make look unique. */
const COARSENS =
  /^(?:FLOOR|CEIL\w*|ROUND\w*|TRUNC|SIGN|LEAST|GREATEST|LEFT|RIGHT|SUBSTR\w*|MOD|%|\/\/|[<>]=?|&|U?(?:TINY|SMALL|BIG|HUGE)?INT(?:EGER|\d+)?|DECIMAL|NUMERIC|BOOL\w*)$/
const MAKES_TIME = /^(?:INTERVAL|DATE\w*|TIME\w*|(?:TO|MAKE)_\w+|EPOCH\w*)$/

/**
 * Finds the invariants that a statement's random values may break. For example, `random()` alone breaks none,
 * `now() - random() * INTERVAL 9 DAY` is not near a known time, and `nullif(round(random()), 0)` may be NULL.
 * `names` has the columns and macros that hold random values.
 */
export function findRandomUse(tokens: Tokens, names: ReadonlySet<string>): RandomUse {
  if (tokens.some(({ depth }) => depth > NESTING_MAX)) return { waived: INVARIANTS, aliases: [] }
  const query = indexQuery(tokens)
  const waived = new Set(picksAnyRows(tokens) ? INVARIANTS : [])
  const aliases = new Set<string>()
  // A subquery's alias is defined after its use, so the second round follows the aliases.
  for (const known of [names, aliases])
    for (const at of tokens.keys()) {
      const isCall = known === names && isRandomAt(tokens, at)
      if (!isCall && !readsName(tokens, at, known)) continue
      const use = followValue(query, { from: at, to: at + 1 }, isCall)
      for (const one of use.waived) waived.add(one)
      for (const one of use.aliases) aliases.add(one)
    }
  return { waived: [...waived], aliases: [...aliases] }
}

/** A LIMIT without ORDER BY leaves it to chance which rows get a value. A series has no NULL and no time to pick. */
function picksAnyRows(tokens: Tokens): boolean {
  return hasUnorderedInnerLimit(tokens) && !tokens.some(({ word }) => SERIES.test(word))
}

function readsName(tokens: Tokens, at: number, names: ReadonlySet<string>): boolean {
  const [before, token, after] = [tokens[at - 1], tokens[at], tokens[at + 1]]
  if (names.size === 0 || !isIdentifier(token) || !names.has(normalizeIdentifier(token?.text)))
    return false
  const isAssigned = after?.text === '=' && (before?.word === 'SET' || before?.text === ',')
  return !isAssigned && before?.word !== 'AS'
}

interface Span {
  readonly from: number
  readonly to: number
}

/** Examines the expression around a random value, and then the expressions around its subquery. */
function followValue(query: IndexedQuery, value: Span, isCall: boolean): RandomUse {
  const { tokens, places, examined } = query
  const clause = places[value.from]?.clause ?? -1
  const keyword = tokens[clause]?.word ?? ''
  const brackets = places[clause]?.brackets
  if (SELECTS_ROWS.test(keyword)) {
    const isHarmless = keyword === 'ORDER' && shufflesSeries(tokens, brackets?.from ?? 0, clause)
    return { waived: isHarmless ? [] : INVARIANTS, aliases: [] }
  }
  // Such a name is in a list of columns, or in their definitions.
  if (!isCall && (!COMPUTES.test(keyword) || keyword === 'DEFAULT')) return NO_USE
  const last = examined.get(clause)
  const isInLast = last !== undefined && last.from <= value.from && value.from < last.to
  const item = isInLast ? last : { ...findItem(tokens, clause, value), values: new Set<number>() }
  examined.set(clause, item)
  // What is around two values of an item is the whole item, so a third adds nothing.
  if (item.values.size === 2 || item.values.has(value.from)) return NO_USE
  item.values.add(value.from)
  const around = [...tokens.slice(item.from, value.from), ...tokens.slice(value.to, item.to)]
  const alias = tokens[item.to - 2]?.word === 'AS' ? tokens[item.to - 1] : undefined
  const outer = keyword === 'SELECT' && brackets?.to ? followValue(query, brackets, false) : NO_USE
  return {
    waived: [...listBrokenInvariants(around.filter((one) => one !== alias)), ...outer.waived],
    aliases: [...(alias ? [normalizeIdentifier(alias.text)] : []), ...outer.aliases],
  }
}

const NO_USE: RandomUse = { waived: [], aliases: [] }

function listBrokenInvariants(around: Tokens): readonly Invariant[] {
  const has = (pattern: RegExp): boolean => around.some(({ word }) => pattern.test(word))
  if (has(CHOOSES)) return INVARIANTS
  const makesTime = has(MAKES_TIME) || around.some((_, at) => isClockAt(around, at))
  return [...(has(COARSENS) ? ['distinct' as const] : []), ...(makesTime ? ['clock' as const] : [])]
}

interface Place {
  /** The index of the keyword whose clause has the token, or -1. */
  readonly clause: number
  /** The brackets around the token. `to` is 0 if they are never closed. */
  readonly brackets?: { readonly from: number; to: number }
}

interface IndexedQuery {
  readonly tokens: Tokens
  readonly places: readonly Place[]
  /** The item of each clause that was examined last, and the positions of its examined values. */
  readonly examined: Map<number, Span & { readonly values: Set<number> }>
}

function indexQuery(tokens: Tokens): IndexedQuery {
  const open: Place[] = [{ clause: -1 }]
  const places = tokens.map((token, at): Place => {
    for (const { brackets } of open.splice(token.depth + 1)) if (brackets) brackets.to = at + 1
    const { clause = -1 } = open.at(-1) ?? {}
    const place = open[token.depth] ?? { clause, brackets: { from: at - 1, to: 0 } }
    open[token.depth] = startsClause(token) ? { ...place, clause: at } : place
    return place
  })
  return { tokens, places, examined: new Map() }
}

function startsClause({ word }: PlacedToken): boolean {
  return COMPUTES.test(word) || SELECTS_ROWS.test(word) || NAMES_TABLES.test(word)
}

/** Finds the element of a clause's list that contains a value. */
function findItem(tokens: Tokens, clause: number, value: Span): Span {
  const keyword = tokens[clause]
  const level = (keyword?.depth ?? 0) + Number(keyword?.word === 'VALUES')
  const ends = (token: PlacedToken | undefined): boolean =>
    !token ||
    token.depth < level ||
    (token.depth === level && (token.text === ',' || startsClause(token)))
  let { from, to } = value
  while (!ends(tokens[from - 1])) from -= 1
  while (!ends(tokens[to])) to += 1
  return { from, to }
}

const SERIES_TOKENS_MAX = 100

/** Whichever row `ORDER BY random()` picks from a series of numbers, it is neither NULL nor a time. */
function shufflesSeries(tokens: Tokens, from: number, clause: number): boolean {
  if (clause - from > SERIES_TOKENS_MAX) return false
  const query = tokens.slice(from, clause + 1).map(({ word, text }) => word || text)
  return /^\( SELECT \w+ FROM (?:GENERATE_SERIES|RANGE) \([\d, ]+\)[\w() ]* ORDER$/.test(
    query.join(' '),
  )
}
