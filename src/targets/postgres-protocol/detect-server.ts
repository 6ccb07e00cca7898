import { setTimeout as pause } from 'node:timers/promises'
import type { Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { getFirstCell } from '../first-cell.js'
import { postgres } from '../profile/postgres.js'
import { readShapedValue, ZERO_LSN_CELL } from '../result-shape.js'
import { MAY_BE_REJECTED } from './pg-link.js'
import type { PgNode } from './pg-node.js'

/** Only PostgreSQL has this type. No endpoint with DuckDB's SQL was seen to have both this one and HUGEINT. */
const POSTGRES_ONLY = "SELECT '0/0'::pg_lsn"
const DUCKDB_ONLY = 'SELECT 1::HUGEINT'

const ASK_AGAIN_MS = 100

/**
 * Chooses the base profile for probing an unknown endpoint. PostgreSQL needs its session setup and
 * leader query before the probe.
 */
export async function detectBaseProfile(nodes: readonly PgNode[], base: Profile): Promise<Profile> {
  if (!(await isPostgres(nodes[0] as PgNode))) return base
  const { sessionSetup, leaderQuery, followers } = postgres
  const found = { ...base, sessionSetup, leaderQuery, followers }
  for (const node of nodes) await node.setUpAs(found)
  return found
}

export async function isPostgres(node: PgNode): Promise<boolean> {
  const hasLsn = readShapedValue(await node.query(POSTGRES_ONLY), ZERO_LSN_CELL) !== undefined
  // Any result rules out PostgreSQL, which rejects the query.
  return hasLsn && (await node.query(DUCKDB_ONLY)).kind !== 'rows'
}

export function isTrueResult(answer: Outcome): boolean {
  return /^t(rue)?$/.test(getFirstCell(answer) ?? '')
}

/** Finds the node for which the profile's leader query returns true, or undefined if there is none. */
export async function findLeaderAmong(
  nodes: readonly PgNode[],
  { leaderQuery }: Pick<Profile, 'leaderQuery'>,
): Promise<PgNode | undefined> {
  if (leaderQuery === undefined || nodes.length === 1) return nodes[0]
  // A paused node may not respond for a long time. Until it does, keep polling the others, because
  // one may take over.
  const silent = new Set(nodes)
  const asked = nodes.map(async (node) => {
    do {
      const isLeader = isTrueResult(await node.query(leaderQuery, { expects: MAY_BE_REJECTED }))
      if (isLeader) silent.clear()
      if (isLeader) return node
      silent.delete(node)
      await pause(ASK_AGAIN_MS)
    } while (silent.size > 0)
    throw new Error('it is not the leader')
  })
  return Promise.any(asked).catch(() => undefined)
}
