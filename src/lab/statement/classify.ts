import { readDdl } from '../../sql/ddl/read-ddl.js'
import { changesSetting, isReadKind, statementKind, writesInCte } from '../../sql/statement-kind.js'
import { type TokenWithDepth, tokenizeWithDepth } from '../../sql/token-depth.js'
import { findLogFileSetting } from '../../targets/duckdb/confine.js'
import { findReplicationObstacle } from './refuse.js'

/**
 * How the lab handles a statement. Only a `read` skips the log. A `setting` changes only the
 * session, and `temporary` creates connection-local state.
 */
export type Handling =
  | { readonly kind: 'read' | 'setting' | 'temporary' | 'logged' }
  | { readonly kind: 'refuse'; readonly because: string }

const BY_NAME = new Set(['PREPARE', 'EXECUTE', 'DEALLOCATE'])

/** Classifies a statement from its tokens alone. */
export function classifyHandling(sql: string): Handling {
  const tokens = tokenizeWithDepth(sql)
  const kind = getEffectiveKind(sql)
  const because = findReplicationObstacle(kind, tokens) ?? findLogFileSetting(sql)
  if (because !== undefined) return { kind: 'refuse', because }
  if (changesSetting(kind)) return { kind: 'setting' }
  if (isRead(kind, tokens)) return { kind: 'read' }
  const isHeld = BY_NAME.has(kind) || (kind.startsWith('CREATE') && isTemporary(sql, tokens))
  return { kind: isHeld ? 'temporary' : 'logged' }
}

/** A query that writes in a CTE is replicated like an UPDATE. */
export function getEffectiveKind(sql: string): string {
  const kind = statementKind(sql)
  return kind === 'SELECT' && writesInCte(sql) ? 'UPDATE' : kind
}

function isRead(kind: string, tokens: readonly TokenWithDepth[]): boolean {
  if (isReadKind(kind)) return !tokens.some(({ word }) => word === 'NEXTVAL' || word === 'SETVAL')
  if (kind === 'PRAGMA') return !tokens.some(({ word }) => word === '=')
  if (kind !== 'EXPLAIN') return false
  return !tokens.slice(0, 6).some(({ word }) => word === 'ANALYZE')
}

function isTemporary(sql: string, tokens: readonly TokenWithDepth[]): boolean {
  if (readDdl(sql)?.isTemporary) return true
  return tokens.some(({ word }, at) => word === 'TEMP' && tokens[at + 1]?.word === '.')
}
