import type { Profile } from '../../core/profile.js'

/**
 * An unknown endpoint, whose capabilities probe.ts discovers. A column may have any OID of the
 * right value kind.
 */
export const generic: Profile = {
  name: 'generic',
  summary:
    'Any server that speaks the PostgreSQL protocol and DuckDB SQL; its capabilities are probed.',
  capabilities: new Set(['multi-session', 'schemas', 'transactions']),
  types: new Map(),
  statusAfterError: 'duckdb',
  reads: 'local',
  sessionSetup: [],
}
