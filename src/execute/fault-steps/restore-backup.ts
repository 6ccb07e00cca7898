import { setTimeout as pause } from 'node:timers/promises'
import { RESTORED_NODE } from '../../core/node-control.js'
import { isSuccess } from '../../core/outcome.js'
import { listReplicas } from '../../core/replicas.js'
import type { NodeState } from '../../core/state.js'
import { statement } from '../../core/statement.js'
import { listDifferingObjects } from '../../values/compare/states.js'
import type { ActiveFault } from './active-fault.js'
import { type CopyContext, explainEmpty, explainUnread, readCopy } from './copy-reader.js'

const READABLE_WITHIN_MS = 10_000
/** How long a write gets to reach a restored server that follows the cluster. */
const FOLLOW_MS = 1_000
const MARKER = 'goldeneye_after_backup'

/** Takes a backup, restores it and reads it. The case sends nothing meanwhile, so the copy must equal the node. */
export async function restoreBackup(active: ActiveFault, context: CopyContext): Promise<void> {
  const { sessions, stateOptions } = context
  const node = active.record.nodes[0]?.name ?? ''
  // This waits until the node has the writes that went through other nodes.
  await sessions.target.state(sessions.scope, { ...stateOptions, expected: [] })
  if (!(await active.perform('backup', node))) return
  if (!(await active.perform('restore', RESTORED_NODE))) return
  const read = () =>
    readCopy({ names: [node, RESTORED_NODE], mayLag: false, withinMs: READABLE_WITHIN_MS }, context)
  const states = await read()
  active.record = { ...active.record, states }
  if (listDifferingObjects(listReplicas(states)).length > 0) return
  const reason =
    explainUnread(states) ?? explainEmpty(states) ?? (await explainFollowing(read, context))
  if (reason !== undefined) active.markUnverified(reason)
}

/** Creates a table on the cluster, which must not appear on the restored server. */
async function explainFollowing(
  read: () => Promise<readonly NodeState[]>,
  { sessions: { target, scope }, limits }: CopyContext,
): Promise<string | undefined> {
  const session = await target.open('leader', scope)
  const send = async (sql: string): Promise<boolean> =>
    (await session.send(statement(sql), limits)).outcomes.every(isSuccess)
  try {
    if (!(await send(`CREATE TABLE \${schema}.${MARKER} (id INTEGER)`)))
      return 'the cluster rejected the write that shows whether the restored server follows it'
    await pause(FOLLOW_MS)
    const restored = (await read()).slice(1)
    await send(`DROP TABLE \${schema}.${MARKER}`)
    const keys = listReplicas(restored).flatMap(({ objects }) => [...objects.keys()])
    return keys.some((key) => key.endsWith(MARKER))
      ? 'the restored server keeps receiving new writes, which would hide an incomplete backup'
      : explainUnread(restored)
  } finally {
    await session.close()
  }
}
