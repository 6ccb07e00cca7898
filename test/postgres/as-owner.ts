import type { Outcome } from '../../src/core/outcome.js'
import { describeFailureReason, PgNode } from '../../src/targets/postgres-protocol/pg-node.js'
import { resolveProfile } from '../../src/targets/profile/named.js'
import type { Postgres } from './server.js'

const CANCEL_GRACE_MS = 2000

/** Runs setup that plans are not allowed to do, such as creating roles. Throws if the server rejects it. */
export async function asOwner({ settings }: Postgres, ...statements: string[]): Promise<void> {
  const node = new PgNode(settings, resolveProfile('postgres'), CANCEL_GRACE_MS)
  try {
    for (const sql of statements) refuseFailure(sql, await node.query(sql))
  } finally {
    await node.close()
  }
}

function refuseFailure(sql: string, outcome: Outcome): void {
  if (outcome.kind !== 'done' && outcome.kind !== 'rows')
    throw new Error(`${sql}: ${describeFailureReason(outcome)}`)
}
