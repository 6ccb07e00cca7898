import type { AttemptEnd, ClientEvent, ClientStatement, Committed } from '../../core/client.js'

/** One transaction of a client, assembled from the client's notes and statements. */
export interface Attempt {
  readonly session: string
  /** A one-word label for its write. Empty if it ended before writing. */
  readonly what: string
  /** 0 for the first attempt at an operation; each retry adds one. */
  readonly attempt: number
  /** The position of the commit whose state it read. Undefined if it ended before reading. */
  readonly position: number | undefined
  /** The commit that it made or tried to make. */
  readonly write: Committed | undefined
  readonly statements: readonly ClientStatement[]
  /** The number of statements before the first one that writes. */
  readonly readCount: number
  /** Undefined if the client was stopped mid-transaction. */
  readonly end: AttemptEnd | undefined
  readonly beganNs: bigint
  readonly endedNs: bigint
}

/** Whether the clients of a run recorded any attempts, so that their commits have an order. */
export function hasAttempts(clients: readonly (readonly ClientEvent[])[]): boolean {
  return clients.some((events) =>
    events.some((event) => event.kind === 'note' && event.note.kind === 'begin'),
  )
}

export function attemptsOf(events: readonly ClientEvent[]): readonly Attempt[] {
  const open = new Map<string, OpenAttempt>()
  const all: OpenAttempt[] = []
  for (const event of events) {
    const { session } = event
    if (event.kind === 'note' && event.note.kind === 'begin') {
      const begun = createOpenAttempt(session, event.note.attempt, event.atNs)
      open.set(session, begun)
      all.push(begun)
    }
    const current = open.get(session)
    if (current) applyEvent(current, event)
    if (event.kind === 'note' && event.note.kind === 'end') open.delete(session)
  }
  return all
}

type OpenAttempt = { -readonly [K in keyof Attempt]: Attempt[K] }

function createOpenAttempt(session: string, attempt: number, atNs: bigint): OpenAttempt {
  const nothing = { position: undefined, write: undefined, end: undefined }
  const times = { beganNs: atNs, endedNs: atNs }
  return { session, what: '', attempt, statements: [], readCount: 0, ...nothing, ...times }
}

function applyEvent(open: OpenAttempt, event: ClientEvent): void {
  if (event.kind === 'statement') {
    open.statements = [...open.statements, event]
    if (!open.write) open.readCount = open.statements.length
    open.endedNs = event.completedNs
  }
  if (event.kind !== 'note') return
  const { note } = event
  if (note.kind === 'read') open.position = note.position
  if (note.kind === 'write') {
    open.write = { position: note.position, key: note.key }
    open.what = note.what
    open.readCount = open.statements.length
  }
  if (note.kind === 'end') open.end = note.as
}

export function ordersIn(events: readonly ClientEvent[]): readonly TellsOrder[] {
  return events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === 'order'
      ? [{ session: event.session, commits: event.note.commits }]
      : [],
  )
}

export interface TellsOrder {
  readonly session: string
  readonly commits: readonly Committed[]
}

/**
 * Returns the reported order with the newest commit. A commit that is missing from it is missing
 * everywhere.
 */
export function newestOrder(orders: readonly TellsOrder[]): TellsOrder | undefined {
  const last = ({ commits }: TellsOrder) =>
    commits.reduce((most, { position }) => Math.max(most, position), -1)
  return orders.reduce<TellsOrder | undefined>(
    (best, order) => (best && last(best) >= last(order) ? best : order),
    undefined,
  )
}
