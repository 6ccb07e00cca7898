import { CAPABILITIES, type Profile } from '../../core/profile.js'

/** The reference. Its types are DuckDB's own, so they have no OIDs. */
export const duckdb: Profile = {
  name: 'duckdb',
  summary: 'Standalone DuckDB in a child process.',
  capabilities: new Set(CAPABILITIES),
  types: new Map(),
  statusAfterError: 'duckdb',
  batches: 'each',
  isComplete: true,
  reads: 'linearizable',
  sessionSetup: [],
}
