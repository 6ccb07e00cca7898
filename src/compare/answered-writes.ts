import type { ClientEvent, ClientStatement, ExpectedWrite } from '../core/client.js'
import { isSuccess, type Outcome, type Reply, type Row, warningOfLoss } from '../core/outcome.js'

export interface AnsweredWrite {
  readonly session: string
  readonly expected: ExpectedWrite
  readonly outcome: Outcome | undefined
  /** `unknown`: the write may have been applied, or may still be applied later. */
  readonly end: 'done' | 'refused' | 'unknown'
  /** The request that carried the write. `at` is the write's position in it, since a pipeline has several. */
  readonly request: ClientStatement
  readonly at: number
}

export function writesIn(events: readonly ClientEvent[]): readonly AnsweredWrite[] {
  const announced = new Map<string, readonly ExpectedWrite[]>()
  return events.flatMap((event): readonly AnsweredWrite[] => {
    const { session } = event
    if (event.kind === 'note' && event.note.kind === 'writes')
      announced.set(session, event.note.writes)
    const writes = announced.get(session)
    if (event.kind !== 'statement' || !writes) return []
    announced.delete(session)
    return writes.map((expected, at) => {
      const outcome = event.outcomes[at]
      return { session, expected, outcome, end: endOfWrite(outcome, event), request: event, at }
    })
  })
}

/**
 * SQLSTATEs that leave a write's outcome unknown: a lost connection, a shutdown, a cancellation or
 * an internal error.
 */
const AMBIGUOUS_SQLSTATE = /^(?:08|57P0|57014|40003|XX)/

export function endOfWrite(outcome: Outcome | undefined, reply?: Reply): AnsweredWrite['end'] {
  if (isSuccess(outcome)) return reply && mayBeUnreplicated(reply) ? 'unknown' : 'done'
  if (outcome?.kind !== 'error')
    return outcome?.kind === 'unknown' && outcome.isSent === false ? 'refused' : 'unknown'
  const isUnsure =
    outcome.errorClass === 'internal' || AMBIGUOUS_SQLSTATE.test(outcome.sqlstate ?? '')
  return isUnsure ? 'unknown' : 'refused'
}

/**
 * In the extended protocol, PostgreSQL reports success before it commits. If it is shut down while it waits for a standby, the
 * client gets that response with a warning, and then loses its connection.
 */
function mayBeUnreplicated(reply: Reply): boolean {
  const isShutDown = reply.notices?.some(
    ({ severity, sqlstate }) => severity === 'WARNING' && sqlstate === '57P01',
  )
  return isShutDown === true || warningOfLoss(reply) !== undefined
}

/** A row's third cell names its table. Custom programs may name none, in their reads or their writes. */
export function isInWrittenTable([, , table]: Row, { expected }: AnsweredWrite): boolean {
  const written = expected.kind === 'changes' ? expected.table : undefined
  return !table || written === undefined || table === written
}

export interface AskedStatement extends ClientStatement {
  readonly about: string
  readonly row: readonly (string | null)[] | undefined
}

export function askedIn(events: readonly ClientEvent[]): readonly AskedStatement[] {
  const notes = new Map<string, Pick<AskedStatement, 'about' | 'row'>>()
  return events.flatMap((event): readonly AskedStatement[] => {
    const { session } = event
    if (event.kind === 'note' && event.note.kind === 'asks')
      notes.set(session, { about: event.note.about, row: event.note.row })
    const note = notes.get(session)
    if (event.kind !== 'statement' || !note) return []
    notes.delete(session)
    return [{ ...event, ...note }]
  })
}

/**
 * Returns the full-table reads that can reveal a lost write. A read with fewer rows than its
 * session has just counted cannot, because it was truncated or came from a different node.
 */
export function wholeReads(asked: readonly AskedStatement[]): readonly AskedStatement[] {
  const counts = new Map<string, number>()
  return asked.filter(({ session, about, outcomes }) => {
    const last = outcomes.at(-1)
    if (last?.kind !== 'rows') return false
    if (about === 'totals') counts.set(session, Number(last.rows[0]?.[0]))
    return about === 'all rows' && !(last.rows.length < (counts.get(session) ?? 0))
  })
}
