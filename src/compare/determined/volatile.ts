import type { Cell } from '../../core/outcome.js'
import type { UnstableFunctions } from '../../core/profile.js'
import {
  CLOCK_WORDS,
  CLOCKS,
  DETERMINED_HERE,
  RANDOM,
  VOLATILE,
  WITHIN_QUERY,
} from '../../sql/function-classes.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { isIdentifier } from '../../sql/lexer.js'
import { type PlacedToken, placedTokens } from '../../sql/query-tokens.js'

/** `within-query`: the value is the same within one statement. */
export interface UnstableCall {
  readonly kind: 'volatile' | 'within-query'
  readonly text: string
}

/** Returns the text of the first call in a statement whose value cannot be compared, if any. */
export function volatileCall(sql: string, functions?: UnstableFunctions): string | undefined {
  const unstable = getUnstableFunctionNames(functions)
  return findUnstableCall(placedTokens(sql), unstable)?.text
}

/** Returns the first volatile call, or else the first call that is constant only within a statement. */
export function findUnstableCall(
  tokens: readonly PlacedToken[],
  unstable: UnstableFunctionNames,
): UnstableCall | undefined {
  let first: UnstableCall | undefined
  for (const [at, token] of tokens.entries()) {
    const call = token.kind === 'word' ? classifyUnstableCall(tokens, at, unstable) : undefined
    if (call?.kind === 'volatile') return call
    first ??= call
  }
  return first
}

function classifyUnstableCall(
  tokens: readonly PlacedToken[],
  at: number,
  unstable: UnstableFunctionNames,
): UnstableCall | undefined {
  const name = tokens[at]?.text.toLowerCase() ?? ''
  const text = tokens[at]?.text ?? ''
  const isQualified = tokens[at - 1]?.text === '.'
  if (tokens[at + 1]?.text !== '(') {
    return CLOCK_WORDS.has(name) && !isQualified ? { kind: 'within-query', text } : undefined
  }
  if (testsAttachedDatabase(tokens, at)) return undefined
  if (unstable.volatile.has(name)) return { kind: 'volatile', text: `${text}()` }
  return unstable.withinQuery.has(name) ? { kind: 'within-query', text: `${text}()` } : undefined
}

/** The sides name their default databases differently, but agree on whether it is one that the case attached. */
function testsAttachedDatabase(tokens: readonly PlacedToken[], at: number): boolean {
  const [operator, operand] = tokens.slice(at + 3, at + 5)
  return (
    isDatabaseNameAt(tokens, at) &&
    ['=', '<>', '!='].includes(operator?.text ?? '') &&
    /^'\$\{db:\w+\}'$/.test(operand?.text ?? '')
  )
}

/** Whether a SELECT item is only `current_database()`, and its value is a database that the case attached. */
export function readsAttachedDatabase(item: readonly PlacedToken[], value?: Cell): boolean {
  const hasOnlyAlias = item.slice(3).every(isIdentifier)
  return isDatabaseNameAt(item, 0) && hasOnlyAlias && /^\$\{db:\w+\}$/.test(value ?? '')
}

export function isClockAt(tokens: readonly PlacedToken[], at: number): boolean {
  const isKeyword = CLOCK_WORDS.has(tokens[at]?.word.toLowerCase() ?? '')
  return isKeyword || CLOCKS.includes(getCalledName(tokens, at))
}

export function isRandomAt(tokens: readonly PlacedToken[], at: number): boolean {
  return RANDOM.includes(getCalledName(tokens, at))
}

function isDatabaseNameAt(tokens: readonly PlacedToken[], at: number): boolean {
  return getCalledName(tokens, at) === 'current_database'
}

/** Empty if the token is not the name in a call. */
function getCalledName(tokens: readonly PlacedToken[], at: number): string {
  const isCall = tokens[at + 1]?.text === '(' && isIdentifier(tokens[at])
  return isCall ? normalizeIdentifier(tokens[at]?.text) : ''
}

export interface UnstableFunctionNames {
  readonly volatile: ReadonlySet<string>
  readonly withinQuery: ReadonlySet<string>
}

const namesOf = new WeakMap<UnstableFunctions, UnstableFunctionNames>()
const NONE_REPORTED: UnstableFunctions = { volatile: new Set(), withinQuery: new Set() }

/** Merges the functions that the two sides report as unstable with the built-in lists. */
export function getUnstableFunctionNames(functions = NONE_REPORTED): UnstableFunctionNames {
  return namesOf.getOrInsertComputed(functions, () => mergeWithBuiltInLists(functions))
}

function mergeWithBuiltInLists(functions: UnstableFunctions): UnstableFunctionNames {
  const merged = (floor: readonly string[], reported: ReadonlySet<string>) =>
    new Set([...floor, ...reported].filter((name) => !DETERMINED_HERE.has(name)))
  return {
    volatile: merged(VOLATILE, functions.volatile),
    withinQuery: merged(WITHIN_QUERY, functions.withinQuery),
  }
}

const CONDITIONS = new Set(['WHERE', 'HAVING', 'QUALIFY', 'ON', 'SAMPLE', 'TABLESAMPLE'])

/**
 * Returns the first volatile call after WHERE or another condition keyword. Such a call decides
 * which rows are selected and how many.
 */
export function findVolatileInCondition(
  tokens: readonly PlacedToken[],
  unstable: UnstableFunctionNames,
): UnstableCall | undefined {
  const first = tokens.findIndex(({ word }) => CONDITIONS.has(word))
  const call = first < 0 ? undefined : findUnstableCall(tokens.slice(first), unstable)
  return call?.kind === 'volatile' ? call : undefined
}

const ENDS_CONDITION =
  /^(?:GROUP|ORDER|WINDOW|UNION|EXCEPT|INTERSECT|JOIN|SELECT|SET|VALUES|RETURNING|USING|,)$/

/**
 * A clock in a condition only selects rows, and seldom different ones a moment later. If it does,
 * the reruns of the reference show that.
 */
export function dropClocksInConditions(tokens: readonly PlacedToken[]): readonly PlacedToken[] {
  let start: number | undefined
  return tokens.filter(({ word, text, depth }) => {
    if (
      start !== undefined &&
      (depth < start || (depth === start && ENDS_CONDITION.test(word || text)))
    )
      start = undefined
    if (CONDITIONS.has(word)) start ??= depth
    const name = word.toLowerCase()
    return start === undefined || !(CLOCK_WORDS.has(name) || CLOCKS.includes(name))
  })
}
