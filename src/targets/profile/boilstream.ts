import { ENGINE_CAPABILITIES, type Profile } from '../../model/profile.js'
import { COMMON_TYPES, spellings } from '../../types/profile-oids.js'

/** It takes up to 30 s to set up a connection. A client that leaves earlier does not get the reason of a failure. */
const CONNECT_MS_MAX = 35_000

/** A leader counts as lost after 120 s, and the node that takes over starts again. */
const AWAY_MS_MAX = 180_000

/**
 * DuckDB nodes, each with tables of its own unless a table was put into a Raft group, which goldeneye does not do.
 * Source: its public documentation as of release 0.10.64. It promises text and binary format for all types, cursors and
 * cancel requests, and no COPY. It names no OIDs: `goldeneye probe profile` finds them out. A lake has no keys.
 */
export const boilstream: Profile = {
  name: 'boilstream',
  summary: 'BoilStream: a cluster of DuckDB nodes, each with tables of its own.',
  capabilities: new Set([
    ...ENGINE_CAPABILITIES,
    'binary-results',
    'binary-parameters',
    'portals',
    'cancel',
  ]),
  types: spellings(COMMON_TYPES),
  statusAfterError: 'duckdb',
  reads: 'local',
  tables: 'local',
  // After a login it makes the user's schema in the background, and then sets the search path.
  movesSessions: true,
  connectMsMax: CONNECT_MS_MAX,
  awayMsMax: AWAY_MS_MAX,
  sessionSetup: [],
}
