import type { ClientEvent, ClientStatement, TransactionStep } from '../core/client.js'
import { isSuccess } from '../core/outcome.js'
import { endOfWrite } from './answered-writes.js'

export interface Transaction {
  readonly session: string
  readonly steps: StatementOf[]
  /** `unknown`: the transaction may have committed. A read of its writes would prove that it did. */
  end: 'committed' | 'failed' | 'unknown'
  /**
   * Indices into the chronological list of events. `endedAt` is finite only for an acknowledged
   * transaction.
   */
  readonly beganAt: number
  endedAt: number
  /** The last transaction committed on the same connection before this one. */
  readonly after: Transaction | undefined
}

export interface StatementOf {
  readonly does: TransactionStep
  /** Undefined if the client was stopped before the response arrived. */
  said: ClientStatement | undefined
}

export function transactionsIn(events: readonly ClientEvent[]): readonly Transaction[] {
  const all: Transaction[] = []
  const open = new Map<string, Transaction>()
  for (let at = 0; at < events.length; at += 1) {
    const event = events[at] as ClientEvent
    const { session } = event
    if (event.kind === 'connection') open.delete(session)
    else if (event.kind === 'note') {
      if (event.note.kind !== 'transacts') continue
      const { does } = event.note
      if (does.kind === 'begin') {
        const begun = createTransaction(session, at, open.get(session))
        open.set(session, begun)
        all.push(begun)
      }
      const current = open.get(session)
      current?.steps.push({ does, said: undefined })
      if (current && does.kind === 'end') current.end = 'unknown'
    } else if (event.kind === 'statement') {
      const current = open.get(session)
      const step = current?.steps.at(-1)
      if (!current || !step || step.said) continue
      step.said = event
      if (step.does.kind === 'end') recordTransactionEnd(current, event, at)
    }
  }
  return all
}

function createTransaction(
  session: string,
  beganAt: number,
  before: Transaction | undefined,
): Transaction {
  const after = before?.end === 'committed' ? before : before?.after
  return { session, steps: [], end: 'failed', beganAt, endedAt: Infinity, after }
}

/** Records how a transaction ended. A COMMIT of an aborted transaction returns the tag ROLLBACK. */
function recordTransactionEnd(transaction: Transaction, event: ClientStatement, at: number): void {
  const outcome = event.outcomes.at(-1)
  const isUndone =
    event.statement.sql === 'ROLLBACK' || (isSuccess(outcome) && outcome.tag === 'ROLLBACK')
  const became = isUndone ? 'refused' : endOfWrite(outcome, event)
  transaction.end = became === 'done' ? 'committed' : became === 'refused' ? 'failed' : 'unknown'
  if (became === 'done') transaction.endedAt = at
}
