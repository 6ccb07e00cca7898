import type { ActiveFault } from './active-fault.js'
import { type CopyContext, explainEmpty, explainUnread, readCopy } from './copy-reader.js'

/** How long a node gets to serve after `start` has succeeded, and after it has failed. */
const STARTING_MS = 30_000
const REFUSED_MS = 2_000

/**
 * Kills a follower and damages its files. When the fault ends, the node starts with those files and
 * is read before it is reseeded. Returns whether the damage was applied.
 */
export async function corruptNode(active: ActiveFault, context: CopyContext): Promise<boolean> {
  const node = active.record.nodes[0]?.name ?? ''
  const findOtherLeader = async (): Promise<string | undefined> => {
    const leader = await context.sessions.target.control?.leader()
    if (leader !== undefined && leader !== node) return leader
    active.markUnverified(`${node} is or may become the leader, so it was not damaged`)
    return undefined
  }
  const leader = await findOtherLeader()
  if (leader === undefined || !(await active.inject(['kill']))) return false
  const names = [leader, node] as const
  // A refusal counts as a reaction to the damage only if the node restarts and serves without it.
  await active.repair()
  if (active.record.failure) return false
  const unread = explainUnread(
    await readCopy({ names, mayLag: false, withinMs: STARTING_MS }, context),
  )
  if (unread !== undefined) active.markUnverified(`before the damage, ${unread}`)
  if (unread !== undefined || (await findOtherLeader()) === undefined) return false
  if (!(await active.inject(['kill', 'corrupt']))) return false
  active.beforeRecovery = () => startAndRead(active, names, context)
  return true
}

async function startAndRead(
  active: ActiveFault,
  names: readonly [string, string],
  context: CopyContext,
): Promise<void> {
  await active.inject(['start'])
  const withinMs = active.record.isRefused ? REFUSED_MS : STARTING_MS
  const states = await readCopy({ names, mayLag: true, withinMs }, context)
  const isRefused = explainUnread(states.slice(1)) !== undefined || undefined
  active.record = { ...active.record, states, isRefused }
  const reason = explainUnread(states.slice(0, 1)) ?? explainEmpty(states)
  if (reason !== undefined) active.markUnverified(reason)
}
