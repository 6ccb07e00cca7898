import {
  endOfWrite,
  isSuccess,
  type Outcome,
  type Reply,
  type Row,
  type Statement,
  statement,
  type TransactionStep,
} from '../../src/building-blocks.js'
import type { ClientRoutine } from '../attach-storm/at-once/client-routines.js'
import { buildBeginStatement, buildSelectStatement, type TableName } from './texts.js'

/** Sends one statement of a transaction. A failure throws, which ends the transaction. */
export function* sendTransactionStep(
  step: TransactionStep,
  what: Statement,
): ClientRoutine<readonly Row[]> {
  yield { kind: 'note', note: { kind: 'transacts', does: step } }
  const reply: Reply = yield { kind: 'send', statement: what }
  const last = reply.outcomes.at(-1)
  if (!isSuccess(last)) throw new Failed(last, reply)
  return last.kind === 'rows' ? last.rows : []
}

export function* readTableRows(
  table: TableName,
  condition?: string,
): ClientRoutine<readonly Row[]> {
  return yield* sendTransactionStep({ kind: 'read', table }, buildSelectStatement(table, condition))
}

interface TransactionOptions {
  readonly isSerializable: boolean
  readonly isKept: boolean
}

/** Runs `work` in a transaction. Returns false if the connection is unusable afterwards. */
export function* runInTransaction(
  { isSerializable, isKept }: TransactionOptions,
  work: () => ClientRoutine<void>,
): ClientRoutine<boolean> {
  try {
    yield* sendTransactionStep({ kind: 'begin' }, buildBeginStatement(isSerializable))
    yield* work()
    yield* sendTransactionStep({ kind: 'end' }, statement(isKept ? 'COMMIT' : 'ROLLBACK'))
    return true
  } catch (error) {
    if (!(error instanceof Failed)) throw error
    return error.isLost ? false : yield* rollBackAfterFailure(error)
  }
}

/** Rolls back after a failure, unless a failed COMMIT has already ended the transaction. */
function* rollBackAfterFailure({ reply }: Failed): ClientRoutine<boolean> {
  if (reply.status === 'I') return true
  yield { kind: 'note', note: { kind: 'transacts', does: { kind: 'end' } } }
  const { outcomes }: Reply = yield { kind: 'send', statement: statement('ROLLBACK') }
  return outcomes.every(isSuccess)
}

/** Aborts the work of a transaction from any depth. The failed reply is already recorded. */
class Failed extends Error {
  override readonly name = 'Failed'
  readonly isLost: boolean

  constructor(
    outcome: Outcome | undefined,
    readonly reply: Reply,
  ) {
    super()
    this.isLost = endOfWrite(outcome, reply) === 'unknown'
  }
}
