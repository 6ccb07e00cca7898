import { isRead } from '../sql/statement-kind.js'
import type { Row } from '../wire/server/messages.js'
import { PREPARED } from './prepared.js'
import type { ProxyMutant } from './proxy/fault.js'
import { defineStatefulResultMutant, replaceResultRows } from './proxy/results.js'
import { searchPathLeakMutant } from './sessions.js'

/** Bugs of a gateway that serves two tenants. The lab starts both tenants and puts one gateway in front of them. */
export const TENANTS = {
  'tenant-rows-leak': defineSharedCacheMutant(
    'the result cache for table reads ignores the login',
    /\bFROM\s+"?goldeneye_/i,
  ),
  'tenant-databases-leak': defineSharedCacheMutant(
    'the cached list of attached databases ignores the login',
    /\bduckdb_databases\(/i,
  ),
  'tenant-settings-leak': defineReusedSessionMutant(
    'a new session inherits the last setting or variable of any login',
    /^\s*set\s+(?!search_path\b|schema\b|time\s*zone\b|goldeneye)/i,
  ),
  'tenant-temp-tables-leak': defineReusedSessionMutant(
    'a new session inherits the last temporary table of any login',
    /^\s*create\s+temp/i,
  ),
  'tenant-prepared-leak': defineReusedSessionMutant(
    'a new session inherits the last PREPARE of any login',
    /^\s*prepare\b/i,
  ),
  'tenant-statement-names-leak': {
    summary: 'all logins share the names of protocol-level prepared statements',
    fault: PREPARED['prepared-names-leak'].fault,
  },
} satisfies Readonly<Record<string, ProxyMutant>>

/** Caches the rows of matching queries by their text, until any session changes something. */
function defineSharedCacheMutant(summary: string, cached: RegExp): ProxyMutant {
  return defineStatefulResultMutant(summary, () => {
    const cache = new Map<string, readonly Row[]>()
    return () => (result) => {
      if (!isRead(result.sql)) cache.clear()
      if (!isRead(result.sql) || !cached.test(result.sql)) return result
      const rows = cache.getOrInsert(result.sql, result.rows)
      return replaceResultRows(result, rows)
    }
  })
}

/** Imitates a pool that does not reset its sessions: the last matching statement also runs in every new session. */
function defineReusedSessionMutant(summary: string, kept: RegExp): ProxyMutant {
  return searchPathLeakMutant(summary, (count) => count === 1, kept)
}
