import {
  type ClientEvent,
  DecisiveStatements,
  endOfWrite,
  type FaultEvent,
  findUndo,
  mismatchesIn,
  type Note,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'

/** A statement that makes changes durable. */
export interface Write {
  readonly node: string | undefined
  readonly invokedNs: bigint
  readonly completedNs: bigint
  readonly isAcknowledged: boolean
}

export type TimedNote<Kind extends Note['kind']> = Extract<Note, { kind: Kind }> & {
  readonly atNs: bigint
}

export function listNotes<Kind extends Note['kind']>(
  events: readonly ClientEvent[],
  kind: Kind,
): readonly TimedNote<Kind>[] {
  return events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === kind
      ? [{ ...event.note, atNs: event.atNs } as TimedNote<Kind>]
      : [],
  )
}

/** Returns the action that ended a fault: its own undo, or the next repair. */
export function findEndOfFault(
  fault: FaultEvent,
  faults: readonly FaultEvent[],
): FaultEvent | undefined {
  return faults
    .slice(faults.indexOf(fault) + 1)
    .find(
      ({ action, node }) =>
        action === 'repair' || (node === fault.node && action === findUndo(fault.action)),
    )
}

export function toNanoseconds(ms: number): bigint {
  return BigInt(Math.round(ms * 1e6))
}

export function formatSeconds(ns: bigint): string {
  return `${Math.round(Number(ns) / 1e8) / 10} s`
}

export function describeFault({ action, node }: FaultEvent): string {
  return node === undefined ? action : `${action} ${node}`
}

/** Names the round of a series that had begun at this time, such as `round 3 (kill n1, wipe n1)`. */
export function describeRound(events: readonly ClientEvent[], atNs: bigint): string | undefined {
  const rounds = listNotes(events, 'round').filter((one) => one.atNs <= atNs)
  const last = rounds.at(-1)
  if (!last) return undefined
  const faults = listFaultEvents(events)
    .filter(({ invokedNs }) => last.atNs <= invokedNs && invokedNs <= atNs)
    .filter(({ action }) => action !== 'repair' && action !== 'cut')
  return `round ${rounds.length} (${faults.map(describeFault).join(', ')})`
}

/** Adds the round to the facts of each mismatch. */
export function addRound(verdict: Verdict, round: string | undefined): Verdict {
  if (verdict.kind !== 'mismatch' || round === undefined) return verdict
  return verdictOf(
    mismatchesIn(verdict).map((one) => ({ ...one, facts: { ...one.facts, round } })),
    verdict.ignored,
  )
}

export function listFaultEvents(events: readonly ClientEvent[]): readonly FaultEvent[] {
  return events.flatMap((event) => (event.kind === 'fault' ? [event] : []))
}

export function collectWrites(events: readonly ClientEvent[]): readonly Write[] {
  const decisive = new DecisiveStatements()
  return events.flatMap((event): readonly Write[] => {
    if (event.kind !== 'statement') return []
    const { session, statement, outcomes, invokedNs, completedNs } = event
    const isWrite = decisive.has(session, statement)
    decisive.answered(session, statement, event)
    const isAcknowledged = outcomes.every((outcome) => endOfWrite(outcome, event) === 'done')
    return isWrite ? [{ node: event.node, invokedNs, completedNs, isAcknowledged }] : []
  })
}
