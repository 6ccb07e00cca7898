import type { SourceStatement } from '../../../core/input.js'
import type { Failure } from '../../../core/outcome.js'
import type { Step } from '../../../core/plan.js'
import { shortHash } from '../../../core/short-hash.js'
import { countUnboundParameters } from '../../../sql/parameters.js'
import { isRead } from '../../../sql/statement-kind.js'
import type { LoadOptions } from '../loaded-case.js'
import { detectOrigin } from '../postgres/origin.js'
import { attachesLake } from './lake-script.js'
import { findFailingStatements } from './trial-run.js'

interface Reading {
  readonly plan: { readonly steps: readonly Step[] }
  readonly sources: readonly (SourceStatement | undefined)[]
}

/**
 * Reads a script as DuckDB's SQL, unless fewer statements fail on a private DuckDB once it is
 * translated from PostgreSQL's. Most scripts read the same either way, and are not executed.
 * `isDuckDB` is the result of an earlier decision.
 */
export async function readInBestDialect<T extends Reading>(
  text: string,
  read: (isDuckDB: boolean) => T,
  { isDuckDB: known, library }: Pick<LoadOptions, 'isDuckDB' | 'library'> = {},
): Promise<T> {
  if (known !== undefined) return read(known)
  const translated = read(false)
  if (detectOrigin(text).isPostgres || hasPostgresBytes(text)) return translated
  const written = read(true)
  if (attachesLake({ sessions: [], features: [], ...written.plan })) return written
  const [before, after] = [listSql(written), listSql(translated)]
  if (before.length === after.length && before.every((sql, at) => sql === after[at]))
    return translated
  const errors = await weighErrors(written, new Set(after), library)
  return errors > 0 && (await weighErrors(translated, new Set(before), library)) < errors
    ? translated
    : written
}

/** DuckDB accepts `'\x00ff'::bytea`, but reads only the first byte as hexadecimal. */
function hasPostgresBytes(text: string): boolean {
  return /\bbytea\b/i.test(text) && /'\\x[\da-f]{4}/i.test(text)
}

function listSql({ plan }: Reading): readonly string[] {
  return plan.steps.map((step) => (step.kind === 'statement' ? step.statement.sql : ''))
}

/** The query files of one schema differ only in statements that are not tried, so they share a result. */
const weights = new Map<string, number>()
const KEY_LENGTH = 32

/** SQL that does not parse counts twice, which decides the dialect of a script whose tables are missing. */
async function weighErrors(
  { plan, sources }: Reading,
  other: ReadonlySet<string>,
  library: string | undefined,
): Promise<number> {
  const steps = plan.steps.flatMap((step, at) => {
    const { sql = '', expect = 'ok' } = step.kind === 'statement' ? step.statement : {}
    const isUnbound = step.kind === 'statement' && countUnboundParameters(step.statement) > 0
    return (isRead(sql) || isUnbound) && other.has(sql)
      ? []
      : { step, source: expect === 'ok' ? sources[at] : undefined }
  })
  const key = shortHash(JSON.stringify([steps, library]), KEY_LENGTH)
  const known = weights.get(key)
  if (known !== undefined) return known
  // The guard provides the schema `public`, without which both readings would fail alike.
  let weight = 0
  // A script may violate a constraint on purpose, which is no reason to omit the constraint.
  for (const outcome of (await findFailingStatements(steps, 'guarded', library)).values())
    if (outcome.kind === 'error' && outcome.errorClass !== 'constraint')
      weight += isSyntaxError(outcome) ? 2 : 1
  weights.set(key, weight)
  return weight
}

/** DuckDB's parser calls `DROP TABLE a, b` not implemented. */
function isSyntaxError({ errorClass, message }: Failure): boolean {
  return /^(?:parser|not-sent)$/.test(errorClass) || message.includes('Can only drop one object')
}
