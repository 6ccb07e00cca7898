import { isSuccess } from '../../core/outcome.js'
import { statement } from '../../core/statement.js'
import { fillLog } from '../cluster/fill-log.js'
import { describeFailure } from '../cluster/probe-connection.js'
import type { ActiveFault } from './active-fault.js'
import type { SessionContext } from './lost-sessions.js'

const TABLE = '${schema}.goldeneye_filler'

/** Executes `@fault fill-log`: adds the writes that the case's own fall short of. It leaves nothing behind, so the reference has nothing to repeat. */
export async function prolongOutage(
  active: ActiveFault,
  { sessions: { target, scope }, limits }: SessionContext,
): Promise<void> {
  if (target.lake) return active.markUnverified('"fill-log" is not available for a DuckLake client')
  const session = await target.open('leader', scope)
  const send = async (sql: string, isConcurrent = false): Promise<boolean> => {
    const { outcomes } = await session.send(statement(sql), { ...limits, isConcurrent })
    const failure = outcomes.find((one) => !isSuccess(one))
    if (failure) active.markUnverified(`the log could not be filled: ${describeFailure(failure)}`)
    return !failure && !limits.signal?.aborted
  }
  try {
    if (!(await send(`CREATE TABLE ${TABLE} (k INTEGER)`))) return
    // Only the first row has to wait until the node shows the previous write.
    const insert = `INSERT INTO ${TABLE} VALUES (1)`
    if (await send(insert))
      await fillLog(target.control?.compactionAfter, () => send(insert, true), active.missedWrites)
    await send(`DROP TABLE ${TABLE}`)
  } finally {
    await session.close()
  }
}
