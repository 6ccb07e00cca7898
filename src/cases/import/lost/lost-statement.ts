import { clipLine } from '../../../core/clip.js'
import { LIMITATION, type SourcePlace } from '../../../core/input.js'
import { parseCopyToStdout } from '../../../sql/copy-to-stdout.js'
import { redactSecrets } from '../../../sql/secrets.js'
import { isDml } from '../../../sql/statement-classes.js'
import { isQuery, statementKind } from '../../../sql/statement-kind.js'
import { describeCode, type Effect, readEffect } from './effect.js'
import { findHarmlessness, type Harmless } from './harmless.js'

/** A statement that was not compared, with what its input loses by that. */
export interface LostStatement extends SourcePlace {
  /** Shortened, and without secrets. */
  readonly sql: string
  readonly reason: string
  readonly query?: QueryRank
  readonly effect?: Effect
  readonly harmless?: Harmless
}

/** A part of an input that its reader may have misunderstood. */
export interface ReaderDoubt extends SourcePlace {
  readonly kind: 'prose' | 'session' | 'result'
  readonly sql: string
  readonly reason: string
}

/**
 * What a query says about its input, from least to most. `plan`: EXPLAIN and psql's `\d`, whose results are specific
 * to each engine. `value`: it reads a catalog, or no table.
 */
export const QUERY_RANKS = ['plan', 'value', 'table'] as const
export type QueryRank = (typeof QUERY_RANKS)[number]

const SQL_LENGTH_MAX = 80

export function printInputSql(sql: string): string {
  return clipLine(redactSecrets(sql), SQL_LENGTH_MAX)
}

/** The calls with which tools set up a session or restore a dump. */
const HOUSEKEEPING =
  /^\s*select\s+(?:\*\s+from\s+)?(?:pg_catalog\.)?(?:setval|set_config|version|pg_(?:backend_pid|restore_\w+|\w*advisory_\w+))\s*\(/i
const EXPLAIN_ANALYZE =
  /^\s*explain\s+(?:analy[sz]e\s|\((?=[^)]*\))[^)]*\banaly[sz]e\b(?!\s+(?:false|off|0))[^)]*\))\s*(?:verbose\s)?/i
const CATALOG = /\b(?:pg_(?!typeof)\w+|information_schema|duckdb_\w+|ctid)\b/i

/** Undefined if the statement is not a query, or only does housekeeping. */
export function rankQuery(sql: string): QueryRank | undefined {
  if (/^(?:\\(?:d[a-z]*|l|list)|\.(?:tables|schema))\b/i.test(sql)) return 'plan'
  const kind = statementKind(sql)
  if (kind === 'FETCH' || (kind === 'COPY' && parseCopyToStdout(sql))) return 'table'
  // EXPLAIN ANALYZE runs a write, which its table then shows.
  if (kind === 'EXPLAIN')
    return isDml(statementKind(sql.replace(EXPLAIN_ANALYZE, ''))) ? undefined : 'plan'
  if (/^(?:SHOW|DESCRIBE|SUMMARIZE|EXECUTE)$/.test(kind)) return 'value'
  if (kind !== 'SELECT' || HOUSEKEEPING.test(sql)) return undefined
  return /\bfrom\b|^\s*(?:table|(?:un)?pivot)\b/i.test(sql) && !CATALOG.test(sql)
    ? 'table'
    : 'value'
}

/** Returns undefined if the input loses nothing without the statement. */
export function describeLoss(
  sql: string,
  reason: string,
  { line, file }: SourcePlace,
): LostStatement | undefined {
  const query = rankQuery(sql)
  const harmless =
    /whole transaction/.test(reason) && statementKind(sql) === 'ROLLBACK'
      ? 'log'
      : findHarmlessness(sql)
  const effect = reason.includes('\\gexec') && isQuery(sql) ? describeCode(sql) : readEffect(sql)
  if (!query && !effect && !harmless && !reason.endsWith(LIMITATION)) return undefined
  // The value of a setting may be a credential.
  const shown = effect?.kind === 'setting' ? `SET ${effect.name}` : printInputSql(sql)
  return { line, file, sql: shown, reason, query, effect, harmless }
}
