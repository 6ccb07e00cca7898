import { identifierName } from '../../sql/identifiers.js'
import { isDml } from '../../sql/statement-classes.js'
import { type TokenWithDepth, tokenizeWithDepth } from '../../sql/token-depth.js'
import { EngineError } from '../engine.js'
import { getEffectiveKind } from './classify.js'

const NOW_CALLS = new Set([
  ...['NOW', 'TRANSACTION_TIMESTAMP', 'TODAY', 'GET_CURRENT_TIMESTAMP', 'GET_CURRENT_TIME'],
  ...['CURRENT_DATE', 'CURRENT_LOCALTIME', 'CURRENT_LOCALTIMESTAMP'],
])
const NOW_WORDS = new Set([
  ...['CURRENT_DATE', 'CURRENT_TIME', 'CURRENT_TIMESTAMP', 'LOCALTIME', 'LOCALTIMESTAMP'],
])
const RANDOM_CALLS = new Set(['UUID', 'GEN_RANDOM_UUID', 'UUIDV4', 'UUIDV7', 'RANDOM'])
const DEFINITIONS = new Set([
  ...['CREATE TABLE', 'CREATE VIEW', 'CREATE MACRO', 'CREATE FUNCTION', 'ALTER TABLE'],
  ...['CREATE INDEX', 'CREATE TRIGGER', 'ALTER VIEW', 'PREPARE'],
])
const STORES_VALUES = new Set(['CREATE TABLE', 'SET'])

/** A function call or keyword that returns a different value each time it is evaluated. */
interface Volatile {
  readonly kind: 'now' | 'random'
  /** The index of its first token. */
  readonly at: number
  readonly tokenCount: number
}

/** Returns a literal for each expression. One statement evaluates them all, so that now() is consistent. */
export type Evaluate = (expressions: readonly string[]) => Promise<readonly string[]>

/**
 * Replaces now() and uuid() in a write with literals. Throws EngineError 0A000 if a single value
 * would change the meaning.
 */
export async function bindVolatile(sql: string, evaluate: Evaluate): Promise<string> {
  const found = listVolatileWrites(sql)
  if (found.length === 0) return sql
  const tokens = tokenizeWithDepth(sql)
  for (const one of found) rejectUnbindableVolatile(getEffectiveKind(sql), tokens, one)
  return replaceAll(sql, tokens, found, evaluate)
}

/** Lists the volatile calls whose values a statement stores, now or later. */
export function listVolatileWrites(sql: string): readonly Volatile[] {
  if (!MAYBE.test(sql)) return []
  const kind = getEffectiveKind(sql)
  if (!isDml(kind) && !STORES_VALUES.has(kind) && !DEFINITIONS.has(kind)) return []
  const tokens = tokenizeWithDepth(sql)
  return findVolatileCalls(tokens).filter(({ at }) => !isAfterReturning(tokens, at))
}

const MAYBE = /now|current|today|transaction_timestamp|local|uuid|random|nextval/i

function findVolatileCalls(tokens: readonly TokenWithDepth[]): readonly Volatile[] {
  return tokens.flatMap((placed, at): readonly Volatile[] => {
    const { token } = placed
    const isQuoted = token.kind === 'quoted-identifier'
    const word = isQuoted ? identifierName(token.text).toUpperCase() : placed.word
    if ((token.kind !== 'word' && !isQuoted) || tokens[at - 1]?.word === '.') return []
    const isCall = tokens[at + 1]?.word === '(' && tokens[at + 2]?.word === ')'
    if (isCall && RANDOM_CALLS.has(word)) return [{ kind: 'random', at, tokenCount: 3 }]
    if (isCall && NOW_CALLS.has(word)) return [{ kind: 'now', at, tokenCount: 3 }]
    const isWord = !isQuoted && NOW_WORDS.has(word) && tokens[at + 1]?.word !== '.'
    return isWord ? [{ kind: 'now', at, tokenCount: 1 }] : []
  })
}

function rejectUnbindableVolatile(
  kind: string,
  tokens: readonly TokenWithDepth[],
  { kind: what, at, tokenCount }: Volatile,
) {
  const name = (tokens[at]?.word ?? '').toLowerCase()
  const refuse = (because: string) => {
    throw new EngineError(`Not implemented Error: ${name} ${because}`, 'not-implemented', '0A000')
  }
  const isFilled = kind === 'CREATE TABLE' && isQueryTable(tokens)
  if (DEFINITIONS.has(kind) && !isFilled)
    refuse(`in ${kind} is evaluated later, on each node, and they would differ`)
  if (what === 'random' && !isOncePerRow(kind, tokens, at))
    refuse('is evaluated for each row, and the nodes would differ')
  if (isFilled && tokens[at + tokenCount]?.word !== 'AS')
    refuse('names the column, and is replaced by its value: give the column a name with AS')
}

function isQueryTable(tokens: readonly TokenWithDepth[]): boolean {
  return tokens.some(({ word, depth }) => word === 'AS' && depth === 0)
}

/** Whether one value is enough. In INSERT ... VALUES each occurrence is evaluated only for its own row. */
function isOncePerRow(kind: string, tokens: readonly TokenWithDepth[], at: number): boolean {
  if (kind === 'SET') return true
  if (kind !== 'INSERT') return false
  const values = tokens.findIndex(({ word, depth }) => word === 'VALUES' && depth === 0)
  const conflict = tokens.findIndex(({ word, depth }) => word === 'CONFLICT' && depth === 0)
  const hasQuery = tokens.some(({ word }) => word === 'SELECT' || word === 'FROM')
  return !hasQuery && values >= 0 && values < at && (conflict < 0 || at < conflict)
}

function isAfterReturning(tokens: readonly TokenWithDepth[], at: number): boolean {
  const returning = tokens.findIndex(({ word, depth }) => word === 'RETURNING' && depth === 0)
  return returning >= 0 && at > returning
}

async function replaceAll(
  sql: string,
  tokens: readonly TokenWithDepth[],
  found: readonly Volatile[],
  evaluate: Evaluate,
): Promise<string> {
  const places = found.flatMap(({ at, tokenCount }) => {
    const first = tokens[at]?.token
    const last = tokens[at + tokenCount - 1]?.token
    return first && last ? [{ start: first.start, end: last.start + last.text.length }] : []
  })
  const literals = await evaluate(places.map(({ start, end }) => sql.slice(start, end)))
  let text = ''
  let done = 0
  for (const [index, { start, end }] of places.entries()) {
    text += sql.slice(done, start) + literals[index]
    done = end
  }
  return text + sql.slice(done)
}
