import { findMax } from '../../../core/long-lists.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens, type Token } from '../../../sql/lexer.js'
import { changesRows } from '../../../sql/statement-classes.js'
import { endsTransaction, statementKind } from '../../../sql/statement-kind.js'

export interface TimedText {
  readonly connection: string
  readonly sql: string
  readonly startMs: number
  /** When the statement finished. Undefined if the log does not say. */
  readonly endMs?: number
}

/**
 * Moves each statement that waited for a lock after the statement that released it, and marks it
 * with `waits`.
 */
export function markWaits<T extends TimedText>(
  texts: readonly T[],
): readonly (T & { readonly waits?: true })[] {
  const released = findLockReleases(texts)
  if (released.size === 0) return texts
  const waiters = new Map<number, T[]>()
  for (const [index, end] of released) {
    const text = texts[index]
    if (text) waiters.getOrInsert(end, []).push(text)
  }
  return texts.flatMap((text, index) => [
    ...(released.has(index) ? [] : [text]),
    ...(waiters.get(index) ?? []).map((waiter) => ({ ...waiter, waits: true as const })),
  ])
}

/** A statement's kind and table are within this many characters. The rest may be megabytes of values. */
export const HEAD_LENGTH = 2000

interface OpenTransaction {
  readonly end: number
  readonly written: Set<string>
}

function findLockReleases(texts: readonly TimedText[]): ReadonlyMap<number, number> {
  const found = new Map<number, number>()
  if (new Set(texts.map(({ connection }) => connection)).size < 2) return found
  const kinds = texts.map(({ sql }) => statementKind(sql.slice(0, HEAD_LENGTH)))
  const { next, ends } = lookAhead(texts, kinds)
  const open = new Map<string, OpenTransaction>()
  for (const [index, { connection, sql }] of texts.entries()) {
    const kind = kinds[index] ?? ''
    if (kind === 'BEGIN') open.set(connection, { end: ends[index] ?? -1, written: new Set() })
    else if (endsTransaction(sql, kind)) open.delete(connection)
    if (open.size === 0) continue
    const table = findLockedTable(sql, kind)
    if (table === undefined) continue
    const others = [...open].filter(([other, { written }]) => {
      return other !== connection && written.has(table)
    })
    const blockers = others.map(([, { end }]) => end).filter((end) => end > index)
    const end = findMax(
      blockers.filter((one) => wasBlockedUntil(texts, { index, next, kind }, one)),
    )
    if (Number.isFinite(end)) found.set(index, end)
    open.get(connection)?.written.add(table)
  }
  return found
}

/** For each index, finds the session's next statement and the next one that ends its transaction. */
function lookAhead(texts: readonly TimedText[], kinds: readonly string[]) {
  const next: (number | undefined)[] = []
  const ends: (number | undefined)[] = []
  const nextOf = new Map<string, number>()
  const endOf = new Map<string, number>()
  for (let index = texts.length - 1; index >= 0; index -= 1) {
    const { connection = '', sql = '' } = texts[index] ?? {}
    next[index] = nextOf.get(connection)
    ends[index] = endOf.get(connection)
    nextOf.set(connection, index)
    if (endsTransaction(sql, kinds[index] ?? '')) endOf.set(connection, index)
  }
  return { next, ends }
}

interface MaybeWaiting {
  readonly index: number
  readonly kind: string
  readonly next: readonly (number | undefined)[]
}

function wasBlockedUntil(
  texts: readonly TimedText[],
  { index, kind, next }: MaybeWaiting,
  end: number,
) {
  const answeredMs = texts[index]?.endMs
  if (answeredMs !== undefined) return answeredMs >= (texts[end]?.startMs ?? 0)
  // Concurrent inserts are common, and block only if both insert the same key.
  if (kind === 'INSERT') return false
  return (next[index] ?? end + 1) > end
}

const BEFORE_NAME = /^(?:INTO|FROM|ONLY|TABLE|IF|EXISTS)$/i
const LOCKS_TABLE = /^(?:LOCK|ALTER TABLE|DROP TABLE)$/

/** Returns the unqualified name of the table on which a statement takes row or table locks. */
export function findLockedTable(sql: string, kind: string): string | undefined {
  const isLockingRead = kind === 'SELECT' && /\bFOR\s+(?:NO\s+KEY\s+)?UPDATE\b/i.test(sql)
  if (!isLockingRead && !changesRows(kind) && !LOCKS_TABLE.test(kind)) return undefined
  const tokens = significantTokens(sql.slice(0, HEAD_LENGTH))
  const verb = isLockingRead ? 'FROM' : (kind.split(' ')[0] ?? '')
  const at = tokens.findIndex(({ text }) => text.toUpperCase() === verb)
  return at < 0 ? undefined : readUnqualifiedName(tokens.slice(at + 1, at + 12))
}

function readUnqualifiedName(tokens: readonly Token[]): string | undefined {
  let at = tokens.findIndex(({ text }) => !BEFORE_NAME.test(text))
  while (tokens[at + 1]?.text === '.') at += 2
  const name = tokens[at]?.text
  return name === undefined ? undefined : normalizeIdentifier(name)
}
