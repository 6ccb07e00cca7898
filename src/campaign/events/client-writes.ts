import {
  type AnsweredWrite,
  askedIn,
  endOfWrite,
  wholeReads,
  writesIn,
} from '../../judge/answered-writes.js'
import {
  type Attempt,
  attemptsOf,
  newestOrder,
  ordersIn,
  type TellsOrder,
} from '../../judge/serial/attempts.js'
import type { ClientEvent, ClientStatement, RowChange } from '../../model/client.js'
import { DecisiveStatements } from '../../model/decisive-statements.js'
import { groupBy } from '../../model/group-by.js'
import type { FactsOf } from '../../report/events.js'
import { beginningOf } from './client-load.js'

type WriteEnd = FactsOf<'faults-caused'>['sessions'][number]['writes'][number]['end']

/** A write of a client, or a transaction that writes. */
export interface ClientWrite {
  readonly request: ClientStatement
  readonly end: WriteEnd
  readonly rows: readonly RowChange[]
  /** By which a transaction is found among all commits. */
  readonly key: string | undefined
}

const ENDS = {
  ...{ done: 'acknowledged', committed: 'acknowledged' },
  ...{ refused: 'refused', failed: 'refused', 'rolled-back': 'refused' },
  unknown: 'unknown',
} as const satisfies Record<AnsweredWrite['end'] | NonNullable<Attempt['end']>, WriteEnd>

/** In the order in which they ended. A write that has to be refused is left out: it says nothing about a cluster. */
export function clientWrites(events: readonly ClientEvent[]): readonly ClientWrite[] {
  const writes = writesIn(events).flatMap(({ expected, end, request }): readonly ClientWrite[] => {
    if (expected.kind === 'violates') return []
    const rows = expected.kind === 'changes' ? expected.rows : []
    return [{ request, end: ENDS[end], rows, key: undefined }]
  })
  const commits = attemptsOf(events).flatMap(
    ({ write, end = 'unknown', statements }): readonly ClientWrite[] => {
      const request = statements.at(-1)
      return write?.key && request ? [{ request, end: ENDS[end], rows: [], key: write.key }] : []
    },
  )
  return [...writes, ...commits, ...transactionsIn(events)].sort((a, b) =>
    Number(a.request.completedNs - b.request.completedNs),
  )
}

/** Those of clients that tell what each of their statements does. */
function transactionsIn(events: readonly ClientEvent[]): readonly ClientWrite[] {
  const telling = new Set<string>()
  const decisive = new DecisiveStatements()
  return events.flatMap((event): readonly ClientWrite[] => {
    const { session } = event
    if (event.kind === 'note' && event.note.kind === 'transacts') telling.add(session)
    if (event.kind !== 'statement' || !telling.has(session)) return []
    const isWrite = decisive.has(session, event.statement)
    decisive.answered(session, event.statement, event)
    const end = ENDS[endOfWrite(event.outcomes.at(-1), event)]
    return isWrite ? [{ request: event, end, rows: [], key: undefined }] : []
  })
}

/** The acknowledged writes of a case with faults that are not there afterwards; undefined where nobody could look. */
export function lostWrites(clients: readonly (readonly ClientEvent[])[]) {
  const events = clients.find((group) => group.some(({ kind }) => kind === 'fault'))
  const order = newestOrder(clients.flatMap(ordersIn))
  const reads = wholeReads(clients.flatMap(askedIn)).flatMap(({ outcomes }) => {
    const last = outcomes.at(-1)
    return last?.kind === 'rows' ? [last.rows] : []
  })
  if (!events || (!order && reads.length === 0)) return undefined
  const writes = clientWrites(events)
  const missing = new Set([
    ...(order ? lostCommits(writes, order) : []),
    ...reads.flatMap((rows) => lostChanges(writes, new Map(rows.map(([k, v]) => [k, v])))),
  ])
  const lost = writes.filter((one) => missing.has(one) && one.end === 'acknowledged')
  const zeroNs = beginningOf(events.filter((event) => event.kind !== 'note'))
  const [first, last] = [lost[0], lost.at(-1)].map((one) => one && named(one, zeroNs))
  return { count: lost.length, first, last }
}

function named({ request, rows, key }: ClientWrite, zeroNs: bigint) {
  const what = key === undefined ? `row ${rows[0]?.key}` : `commit ${key}`
  return {
    session: request.session,
    what,
    atMs: Math.round(Number(request.completedNs - zeroNs) / 1e6),
  }
}

function lostCommits(writes: readonly ClientWrite[], { commits }: TellsOrder) {
  const there = new Set(commits.map(({ key }) => key))
  return writes.filter(({ key }) => key !== undefined && !there.has(key))
}

/** A row that is as it was before some of its writes has lost these. */
function lostChanges(
  writes: readonly ClientWrite[],
  found: ReadonlyMap<string | null | undefined, string | null | undefined>,
): readonly ClientWrite[] {
  const changes = writes
    .filter(({ end }) => end !== 'refused')
    .flatMap((write) => write.rows.map((row) => ({ write, row })))
  return [...groupBy(changes, ({ row }) => row.key)].flatMap(([key, own]) => {
    const states = [own[0]?.row.before, ...own.map(({ row }) => row.after)]
    const at = states.lastIndexOf(found.get(key) ?? null)
    return at < 0 ? [] : own.slice(at).map(({ write }) => write)
  })
}
