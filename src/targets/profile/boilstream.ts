import { ENGINE_CAPABILITIES, type Profile } from '../../core/profile.js'
import { buildTypeSpellingMap, COMMON_TYPES } from '../../values/types/profile-oids.js'

/**
 * BoilStream takes up to 30 s to set up a connection. A client that gives up earlier misses the
 * reason for a failure.
 */
const CONNECT_MS_MAX = 35_000

/** BoilStream declares a leader lost after 120 s, and the node that takes over then restarts. */
const AWAY_MS_MAX = 180_000

/**
 * DuckDB nodes that each have their own tables, unless a table is put in a Raft group, which
 * needs the user's hooks. Source: BoilStream's public documentation for release 0.10.64. It promises
 * text and binary formats for all types, cursors and cancel requests, but not COPY. It lists no
 * OIDs, so use `goldeneye probe profile` to discover them. Tables in a lake have no keys.
 */
export const boilstream: Profile = {
  name: 'boilstream',
  summary: 'BoilStream: a cluster of DuckDB nodes, each with its own tables.',
  capabilities: new Set([
    ...ENGINE_CAPABILITIES,
    'binary-results',
    'binary-parameters',
    'portals',
    'cancel',
    'cursors',
  ]),
  types: buildTypeSpellingMap(COMMON_TYPES),
  statusAfterError: 'duckdb',
  reads: 'local',
  tables: 'local',
  // After a login, BoilStream creates the user's schema in the background and then changes the search path.
  movesSessions: true,
  connectMsMax: CONNECT_MS_MAX,
  awayMsMax: AWAY_MS_MAX,
  sessionSetup: [],
}
