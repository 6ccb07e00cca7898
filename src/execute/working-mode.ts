import { type Failure, isSuccess, type Outcome, type Reply } from '../core/outcome.js'
import { type Statement, statement } from '../core/statement.js'
import { splitStatements } from '../sql/split.js'
import { controlsTransaction, isRead, statementKind } from '../sql/statement-kind.js'
import { saysNotSupported } from '../sql/unsupported.js'
import { splitBatch } from './dialect-session.js'

interface Sender {
  readonly send: (statement: Statement) => Promise<Reply>
  /** The session's transaction status. */
  readonly before: Reply['status']
  /** The reference's outcomes, if it has run first. */
  readonly expected?: readonly Outcome[]
}

/**
 * Sends a statement. If the server rejects it without any effect, tries plainer protocol modes, so that
 * both sides stay in step. If they are all rejected too, the server lacks the statement and not its mode.
 */
export async function sendInWorkingMode(planned: Statement, sender: Sender): Promise<Reply> {
  const { send, before } = sender
  const first = await send(planned)
  const modeRejection = findRejection(first, before)
  // Standalone DuckDB has no protocol modes, and its errors have no SQLSTATE.
  if (!modeRejection || !(modeRejection.sqlstate || modeRejection.lacksSqlstate)) return first
  const isBatch = splitStatements(planned.postgres ?? planned.sql).length > 1
  const reply = await (isBatch ? resendBatch : resendStatement)(planned, first, sender)
  // A server that does not report its transactions shows only now that the rejection aborted one.
  const [outcome] = reply?.outcomes ?? []
  const wasAborted = outcome?.kind === 'error' && /transaction is aborted/i.test(outcome.message)
  return !reply || (wasAborted && before !== 'E') ? first : { ...reply, modeRejection }
}

/** Returns the first error if a reply has only errors that say "not supported", and leaves the status as it was. */
function findRejection({ outcomes, status }: Reply, before: Reply['status']): Failure | undefined {
  const errors = outcomes.filter((one) => one.kind === 'error').filter(saysNotSupported)
  return errors.length === outcomes.length && status === before ? errors[0] : undefined
}

async function resendStatement(planned: Statement, first: Reply, { send, before }: Sender) {
  const isClean = (reply: Reply): boolean =>
    findRejection(reply, before) !== undefined && (reply.isUnexecuted || isRepeatable(planned))
  if (!isClean(first)) return undefined
  for (const plainer of listPlainerModes(planned)) {
    const reply = await send(plainer)
    if (!isClean(reply)) return reply
  }
  return undefined
}

/** If this is rejected too, the server takes no batch, and so has executed nothing of one. */
const ANY_BATCH = statement('SELECT 1; SELECT 2')

async function resendBatch(planned: Statement, first: Reply, sender: Sender) {
  const { delivery, params, wire = {} } = planned
  // The mode decides whether the statements before a syntax error are executed.
  const isMalformed = sender.expected?.some(
    (one) => one.kind === 'error' && one.errorClass === 'parser',
  )
  if (isMalformed || wire.describeOnly || planned.copyData || planned.postgres) return undefined
  const isSimple = delivery === 'simple' && params.length === 0
  const isClean = isSimple
    ? findRejection(await sender.send(ANY_BATCH), sender.before)
    : delivery === 'pipeline' && first.isUnexecuted
  if (!isClean) return undefined
  // Between the statements of an explicit transaction, a Sync commits nothing.
  const isSplit = isSimple || wire.sync === 'each' || (params.length > 0 && sender.before === 'T')
  if (!isSplit && params.length > 0) return undefined
  const reply = await (isSplit
    ? sendOneByOne(planned, sender)
    : sendInWorkingMode({ ...planned, delivery: 'simple', wire: undefined }, sender))
  return findRejection(reply, sender.before) ? undefined : reply
}

async function sendOneByOne(batch: Statement, { send, before }: Sender): Promise<Reply> {
  const outcomes: Outcome[] = []
  let status = before
  for (const one of splitBatch(batch)) {
    const reply = await sendInWorkingMode(one, { send, before: status })
    outcomes.push(...reply.outcomes)
    status = reply.status
    if (!status || (batch.wire?.sync !== 'each' && !reply.outcomes.every(isSuccess))) break
  }
  return { outcomes, status }
}

/** Whether any effect of the statement would have changed the transaction status. */
function isRepeatable({ sql }: Statement): boolean {
  return controlsTransaction(statementKind(sql)) || (isRead(sql) && !/nextval/i.test(sql))
}

/** Lists the modes in which a statement has the same effect and result, the closest first. */
function listPlainerModes(planned: Statement): readonly Statement[] {
  const { sql, postgres = sql, delivery, params, wire = {} } = planned
  // The mode decides whether the data of a COPY is read.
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
