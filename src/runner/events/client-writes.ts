import {
  type AnsweredWrite,
  type AskedStatement,
  askedIn,
  wholeReads,
  writesIn,
} from '../../compare/answered-writes.js'
import { findLostTransactions, listWrites } from '../../compare/lost-transactions.js'
import {
  type Attempt,
  attemptsOf,
  newestOrder,
  ordersIn,
  type TellsOrder,
} from '../../compare/serial/attempts.js'
import { type Transaction, transactionsIn } from '../../compare/transactions.js'
import type { ClientEvent, ClientStatement, RowChange } from '../../core/client.js'
import type { FactsOf } from '../../report/events.js'
import { findEarliestInvokedNs } from './client-load.js'

type WriteEnd = FactsOf<'faults-caused'>['sessions'][number]['writes'][number]['end']

/** A client's write statement, or a transaction that writes. */
export interface ClientWrite {
  readonly request: ClientStatement
  readonly end: WriteEnd
  readonly rows: readonly RowChange[]
  /** The key that identifies the transaction in the commit order. */
  readonly key: string | undefined
  /** The counter that the write added 1 to, and the result that it returned. */
  readonly increment?: { readonly counter: string; readonly result: number }
}

const ENDS = {
  done: 'acknowledged',
  committed: 'acknowledged',
  refused: 'refused',
  failed: 'refused',
  'rolled-back': 'refused',
  unknown: 'unknown',
} as const satisfies Record<AnsweredWrite['end'] | NonNullable<Attempt['end']>, WriteEnd>

/**
 * Lists writes in completion order. Writes that are meant to be rejected are omitted, because they
 * say nothing about durability.
 */
export function listClientWrites(events: readonly ClientEvent[]): readonly ClientWrite[] {
  const writes = writesIn(events).flatMap(
    ({ expected, end, request, outcome }): readonly ClientWrite[] => {
      if (expected.kind === 'violates') return []
      const rows = expected.kind === 'changes' ? expected.rows : []
      const increment = expected.kind === 'counts' &&
        outcome?.kind === 'rows' && {
          counter: expected.counter,
          result: Number(outcome.rows[0]?.[0]),
        }
      return [{ request, end: ENDS[end], rows, key: undefined, ...(increment && { increment }) }]
    },
  )
  const commits = attemptsOf(events).flatMap(
    ({ write, end = 'unknown', statements }): readonly ClientWrite[] => {
      const request = statements.at(-1)
      return write?.key && request ? [{ request, end: ENDS[end], rows: [], key: write.key }] : []
    },
  )
  return [...writes, ...commits, ...listCommits(events)].sort((a, b) =>
    Number(a.request.completedNs - b.request.completedNs),
  )
}

/** The COMMIT of each transaction that writes. */
function listCommits(events: readonly ClientEvent[]): readonly ClientWrite[] {
  return transactionsIn(events).flatMap((transaction): readonly ClientWrite[] => {
    const request = findCommit(transaction)
    if (!request || listWrites(transaction).length === 0) return []
    return [{ request, end: ENDS[transaction.end], rows: [], key: undefined }]
  })
}

function findCommit({ steps }: Transaction): ClientStatement | undefined {
  const end = steps.find(({ does }) => does.kind === 'end')?.said
  return end?.statement.sql === 'ROLLBACK' ? undefined : end
}

/**
 * For a case with injected faults, counts the acknowledged writes that are missing afterwards.
 * Undefined if the final data could not be read.
 */
export function countLostWrites(clients: readonly (readonly ClientEvent[])[]) {
  const events = clients.find((group) => group.some(({ kind }) => kind === 'fault'))
  if (!events) return undefined
  const transactions = transactionsIn(clients.flat())
  const lostTransactions = transactions.length > 0 ? findLostTransactions(transactions) : undefined
  const order = newestOrder(clients.flatMap(ordersIn))
  const reads = wholeReads(clients.flatMap(askedIn)).flatMap(({ outcomes }) => {
    const last = outcomes.at(-1)
    return last?.kind === 'rows' ? [last.rows] : []
  })
  if (!order && reads.length === 0 && !lostTransactions) return undefined
  const writes = listClientWrites(events)
  const lostRequests = new Set(lostTransactions?.map(findCommit))
  const missing = new Set([
    ...writes.filter(({ request }) => lostRequests.has(request)),
    ...findLostIncrements(writes, clients.flatMap(askedIn)),
    ...(order ? findLostCommits(writes, order) : []),
    ...reads.flatMap((rows) => findLostChanges(writes, new Map(rows.map(([k, v]) => [k, v])))),
  ])
  const lost = writes.filter((one) => missing.has(one) && one.end === 'acknowledged')
  const zeroNs = findEarliestInvokedNs(events.filter((event) => event.kind !== 'note'))
  const [first, last] = [lost[0], lost.at(-1)].map((one) => one && describeLostWrite(one, zeroNs))
  return { count: lost.length, first, last }
}

function describeLostWrite({ request, rows, key, increment }: ClientWrite, zeroNs: bigint) {
  const [row] = rows
  const what = row
    ? `row ${row.key}`
    : increment
      ? `counter ${increment.counter}`
      : key
        ? `commit ${key}`
        : 'a transaction'
  return {
    session: request.session,
    what,
    atMs: Math.round(Number(request.completedNs - zeroNs) / 1e6),
  }
}

function findLostCommits(writes: readonly ClientWrite[], { commits }: TellsOrder) {
  const committedKeys = new Set(commits.map(({ key }) => key))
  return writes.filter(({ key }) => key !== undefined && !committedKeys.has(key))
}

/** Finds lost row changes. If a row still has an earlier value, all later writes to it were lost. */
function findLostChanges(
  writes: readonly ClientWrite[],
  found: ReadonlyMap<string | null | undefined, string | null | undefined>,
): readonly ClientWrite[] {
  const changes = writes
    .filter(({ end }) => end !== 'refused')
    .flatMap((write) => write.rows.map((row) => ({ write, row })))
  return [...Map.groupBy(changes, ({ row }) => row.key)].flatMap(([key, own]) => {
    const states = [own[0]?.row.before, ...own.map(({ row }) => row.after)]
    const at = states.lastIndexOf(found.get(key) ?? null)
    return at < 0 ? [] : own.slice(at).map(({ write }) => write)
  })
}

/** An increment is lost if a later acknowledged one returned the same result, or if the counter ends below its result. */
function findLostIncrements(
  writes: readonly ClientWrite[],
  asked: readonly AskedStatement[],
): readonly ClientWrite[] {
  const totals = asked.flatMap(({ about, outcomes }) => {
    const last = outcomes.at(-1)
    return about === 'all counters' && last?.kind === 'rows' ? last.rows : []
  })
  // A former leader may return a result for a write that it never commits.
  const acknowledged = writes.filter(({ end }) => end === 'acknowledged')
  const latest = new Map(acknowledged.map((write) => [JSON.stringify(write.increment), write]))
  return acknowledged.filter((write) => {
    const { increment } = write
    if (!increment) return false
    if (latest.get(JSON.stringify(increment)) !== write) return true
    return totals.some(
      ([key, total]) => key === increment.counter && Number(total) < increment.result,
    )
  })
}
