import { setTimeout as pause } from 'node:timers/promises'
import type { Outcome } from '../../core/outcome.js'
import { getFirstCell } from '../first-cell.js'
import { describeFailureReason, PgNode } from '../postgres-protocol/pg-node.js'
import type { CatchUp } from '../postgres-protocol/pg-session.js'
import { waitForReplay } from '../postgres-protocol/replay.js'
import type { ConnectionSettings } from '../postgres-protocol/settings/connection-settings.js'
import { postgres } from '../profile/postgres.js'

const STREAMING_TIMEOUT_MS = 60_000
const STREAMING_POLL_MS = 20
const CANCEL_GRACE_MS = 2000

/** Creates a node for internal statements, which reconnects when needed. The caller must close it. */
function createInternalNode(settings: ConnectionSettings): PgNode {
  return new PgNode(settings, postgres, CANCEL_GRACE_MS)
}

/**
 * Waits until this many standbys stream from the primary. On timeout, throws with the primary's
 * last response.
 */
export async function waitForStreaming(
  primary: ConnectionSettings,
  { standbys }: { readonly standbys: number },
): Promise<void> {
  const node = createInternalNode(primary)
  try {
    let answer: Outcome | undefined
    for (let waited = 0; waited < STREAMING_TIMEOUT_MS; waited += STREAMING_POLL_MS) {
      answer = await node.query(
        "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'",
      )
      if (Number(getFirstCell(answer)) >= standbys) return
      await pause(STREAMING_POLL_MS)
    }
    const seen = answer && (getFirstCell(answer) ?? describeFailureReason(answer))
    throw new Error(
      `only ${seen} of ${standbys} standbys are streaming after ${STREAMING_TIMEOUT_MS} ms`,
    )
  } finally {
    await node.close()
  }
}

/** Waits for standbys to replay the primary's flushed WAL, which contains every acknowledged commit. */
export class ReplayWatch implements CatchUp {
  private readonly primary: PgNode
  private readonly standbys: ReadonlyMap<string, PgNode>

  constructor([primary, ...standbys]: readonly [ConnectionSettings, ...ConnectionSettings[]]) {
    this.primary = createInternalNode(primary)
    this.standbys = new Map(standbys.map(createInternalNode).map((node) => [node.address, node]))
  }

  /** Returns the reason if the standby cannot be confirmed to have replayed all acknowledged commits. */
  async wait(address: string): Promise<string | undefined> {
    const standby = this.standbys.get(address)
    return standby && waitForReplay(standby, this.primary)
  }

  async close(): Promise<void> {
    await Promise.all([this.primary, ...this.standbys.values()].map((node) => node.close()))
  }
}
