import {
  askedIn,
  type ClientEvent,
  describeOutcome,
  type Outcome,
  ROWS_OF_NODE,
  type Row,
} from '../../../src/building-blocks.js'

/** An attempt to read all rows directly from one node. */
export interface NodeRead {
  readonly node: string
  readonly invokedNs: bigint
  readonly completedNs: bigint
  /** Undefined if the node did not serve the read. A node that lacks the tables serves no rows. */
  readonly rows: readonly Row[] | undefined
  readonly outcome: Outcome
}

/** Lists the direct reads in order, including those that could not connect. */
export function listNodeReads(events: readonly ClientEvent[]): readonly NodeRead[] {
  const refused = events.flatMap((event): readonly NodeRead[] =>
    event.kind === 'connection' && event.node !== undefined && event.outcome.kind !== 'done'
      ? [{ ...event, node: event.node, rows: undefined }]
      : [],
  )
  const sent = askedIn(events).flatMap(
    ({ about, node, outcomes, invokedNs, completedNs }): readonly NodeRead[] => {
      const outcome = outcomes.at(-1)
      if (about !== ROWS_OF_NODE || node === undefined || !outcome) return []
      return [{ node, invokedNs, completedNs, outcome, rows: findServedRows(outcome) }]
    },
  )
  return [...refused, ...sent].sort((a, b) => Number(a.invokedNs - b.invokedNs))
}

function findServedRows(outcome: Outcome): readonly Row[] | undefined {
  if (outcome.kind === 'rows') return outcome.rows
  return outcome.kind === 'error' && outcome.errorClass === 'catalog' ? [] : undefined
}

/** Describes the rows that a read found, or why it found none. */
export function describeRead({ outcome }: NodeRead, problem?: string): string {
  return outcome.kind === 'rows' && problem !== undefined ? problem : describeOutcome(outcome)
}

/** A node may fence itself by rejecting logins. Its error shows that clients can reach it. */
export function isRejectedLogin(
  event: ClientEvent,
): event is Extract<ClientEvent, { kind: 'connection' }> {
  return (
    event.kind === 'connection' &&
    event.outcome.kind === 'error' &&
    event.outcome.sqlstate !== undefined
  )
}
