import type { Failure, Reply } from '../core/outcome.js'
import type { Statement } from '../core/statement.js'
import { splitStatements } from '../sql/split.js'
import { controlsTransaction, isRead, statementKind } from '../sql/statement-kind.js'
import { saysNotSupported } from '../sql/unsupported.js'

/**
 * Sends a statement. If the server rejects it without any effect, tries plainer protocol modes, so that
 * both sides stay in step. If they are all rejected too, the server lacks the statement and not its mode.
 * `before` is the session's transaction status.
 */
export async function sendInWorkingMode(
  planned: Statement,
  before: Reply['status'],
  send: (statement: Statement) => Promise<Reply>,
): Promise<Reply> {
  const findCleanRejection = ({ outcomes, status, isUnexecuted }: Reply): Failure | undefined => {
    const [only] = outcomes
    if (outcomes.length > 1 || only?.kind !== 'error' || !saysNotSupported(only)) return undefined
    return status === before && (isUnexecuted || isRepeatable(planned)) ? only : undefined
  }
  const first = await send(planned)
  const modeRejection = findCleanRejection(first)
  if (!modeRejection) return first
  for (const plainer of listPlainerModes(planned)) {
    const reply = await send(plainer)
    if (findCleanRejection(reply)) continue
    // A server that does not report its transactions shows only now that the rejection aborted one.
    const [outcome] = reply.outcomes
    const wasAborted = outcome?.kind === 'error' && /transaction is aborted/i.test(outcome.message)
    return wasAborted && before !== 'E' ? first : { ...reply, modeRejection }
  }
  return first
}

/** Whether any effect of the statement would have changed the transaction status. */
function isRepeatable({ sql }: Statement): boolean {
  return controlsTransaction(statementKind(sql)) || (isRead(sql) && !/nextval/i.test(sql))
}

/** Lists the modes in which a statement has the same effect and result, the closest first. */
function listPlainerModes(planned: Statement): readonly Statement[] {
  const { sql, postgres = sql, delivery, params, wire = {} } = planned
  // The mode decides what several statements do, and whether the data of a COPY is read.
  if (splitStatements(postgres).length > 1) return []
  if (delivery === 'copy' && statementKind(postgres) === 'COPY') return []
  const { cancelAfterMs, idleMs: _, ...options } = wire
  const plain = { ...planned, wire: { cancelAfterMs } }
  const isSimple = params.length === 0 && (delivery === 'simple' || delivery === 'copy')
  const modes: Statement[] = []
  if (delivery === 'prepared' || delivery === 'pipeline')
    modes.push({ ...planned, delivery: 'extended' })
  if (wire.describeOnly || wire.abandon) return modes
  if (!isSimple && Object.keys(options).length > 0) modes.push({ ...plain, delivery: 'extended' })
  if (params.length === 0 && delivery !== 'simple') modes.push({ ...plain, delivery: 'simple' })
  return modes
}
