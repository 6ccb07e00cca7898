import type { ClientEvent, ClientStatement, TransactionStep } from '../model/client.js'
import { isSuccess } from '../model/outcome.js'
import { endOfWrite } from './answered-writes.js'

export interface Transaction {
  readonly session: string
  readonly steps: StatementOf[]
  /** `unknown`: it may be there. Whoever reads what it wrote shows that it is. */
  end: 'committed' | 'failed' | 'unknown'
  /** Positions among all events, which are in the order of time. Only an acknowledged transaction has an end. */
  readonly beganAt: number
  endedAt: number
  /** The last one before it that was committed in the same connection. */
  readonly after: Transaction | undefined
}

export interface StatementOf {
  readonly does: TransactionStep
  /** Undefined if the client was stopped before it had an answer. */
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
        const begun = begin(session, at, open.get(session))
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
      if (step.does.kind === 'end') end(current, event, at)
    }
  }
  return all
}

function begin(session: string, beganAt: number, before: Transaction | undefined): Transaction {
  const after = before?.end === 'committed' ? before : before?.after
  return { session, steps: [], end: 'failed', beganAt, endedAt: Infinity, after }
}

/** The COMMIT of a transaction that has failed before is answered with the tag ROLLBACK. */
function end(transaction: Transaction, event: ClientStatement, at: number): void {
  const outcome = event.outcomes.at(-1)
  const isUndone =
    event.statement.sql === 'ROLLBACK' || (isSuccess(outcome) && outcome.tag === 'ROLLBACK')
  const became = isUndone ? 'refused' : endOfWrite(outcome, event)
  transaction.end = became === 'done' ? 'committed' : became === 'refused' ? 'failed' : 'unknown'
  if (became === 'done') transaction.endedAt = at
}
