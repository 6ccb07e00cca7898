import type { Outcome, Unknown } from '../../core/outcome.js'

/** Once invalidated, DuckDB returns this error for every statement until its process restarts. */
const INVALIDATED = /database has been invalidated/

/** Only these errors can invalidate a database. A server may add its own prefix. */
const INTERNAL = /\b(?:INTERNAL|FATAL) Error: /

/** Extracts the original error, which later errors quote after an invalidation. */
const ORIGINAL = /Original error: "?([^\n]+?)"?(?<![ \t])\s*$/m

const CRASH = { kind: 'unknown', reason: 'crash', isInvalidated: true } as const

/**
 * Returns a crash outcome if the error invalidated the database. The endpoint still listens, but is
 * unusable for all clients.
 */
export async function detectInvalidation(
  outcome: Outcome | undefined,
  ask: (sql: string) => Promise<Outcome>,
): Promise<Unknown | undefined> {
  if (outcome?.kind !== 'error' || !INTERNAL.test(outcome.message)) return undefined
  const earlier = parseEarlierInvalidation(outcome.message)
  if (earlier) return earlier
  const next = await ask('SELECT 1')
  if (next.kind !== 'error' || !INVALIDATED.test(next.message)) return undefined
  const [firstLine] = outcome.message.split('\n', 1)
  return { ...CRASH, detail: `its database was invalidated by ${firstLine}` }
}

/** Returns a crash outcome if the message says that the database was already invalidated. */
export function parseEarlierInvalidation(message: string): Unknown | undefined {
  if (!INVALIDATED.test(message)) return undefined
  const [firstLine] = message.split('\n', 1)
  const original = ORIGINAL.exec(message)?.[1] ?? firstLine
  const detail = `its database answers nothing until it is started again: ${original}`
  return { ...CRASH, detail, isSent: false }
}
