import {
  type AnsweredWrite,
  type AskedStatement,
  askedIn,
  type ClientEvent,
  type Concurrent,
  defineOracle,
  describeRow,
  type Ignored,
  type Mismatch,
  mayLeaderBeOld,
  type Profile,
  verdictOf,
  wholeReads,
  writesIn,
} from '../../src/building-blocks.js'
import { checkConcurrentReads } from './concurrent-reads.js'
import { checkFinalRows, computeExpectedRows } from './contents.js'
import { checkCounterOrders, checkCounterTotals } from './counters.js'
import { buildWriteMismatch } from './write-mismatch.js'
import { checkWriteResponse } from './write-responses.js'

export const acknowledgedWrites = defineOracle({
  name: 'acknowledged-writes',
  summary:
    'Each acknowledged concurrent write is stored exactly once, returns its own count and rows, and is not affected by a rejected one.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) => concurrent?.clients.some(hasWrites) === true,
  judge: ({ concurrent }, profile) => {
    const events = concurrent?.clients.flat() ?? []
    const writes = writesIn(events)
    const asked = askedIn(events).filter(({ outcomes }) => outcomes.at(-1)?.kind === 'rows')
    const reads = (what: string) => asked.filter(({ about }) => about === what)
    if (!writes.some(({ end }) => end === 'done'))
      return buildInconclusiveVerdict('the server acknowledged no write')
    if (reads('all rows').length === 0)
      return buildInconclusiveVerdict('no session could read the rows afterward')
    const [whole, right] = [wholeReads(asked), computeExpectedRows(writes)]
    // Check the final contents first, because they say the most about the cause.
    const found =
      findFirstMismatch(whole, (read) => checkFinalRows(read, right)) ??
      checkCounterTotals(writes, reads('all counters')) ??
      findFirstMismatch(writes, checkWriteResponse) ??
      checkCounterOrders(writes) ??
      findFirstMismatch(reads('own rows'), checkReadYourWrites) ??
      checkConcurrentReads(
        reads('sums by session'),
        writes,
        buildConsistencyRules(concurrent, profile),
      )
    const isOld =
      found?.mismatch === 'stale-read' && concurrent && mayLeaderBeOld(concurrent, profile)
    if (found && !isOld) return verdictOf([found], noteUnansweredWrites(writes))
    if (whole.length === 0)
      return buildInconclusiveVerdict('the server sent fewer rows than it counted')
    return verdictOf([], noteUnansweredWrites(writes))
  },
})

function buildInconclusiveVerdict(because: string) {
  return { kind: 'inconclusive', because, ignored: [] } as const
}

function hasWrites(events: readonly ClientEvent[]): boolean {
  return events.some((event) => event.kind === 'note' && event.note.kind === 'writes')
}

function checkReadYourWrites({
  session,
  row = [],
  outcomes,
}: AskedStatement): Mismatch | undefined {
  const last = outcomes.at(-1)
  const said = last?.kind === 'rows' ? (last.rows[0] ?? []) : []
  if (describeRow(said) === describeRow(row)) return undefined
  const summary = `a session does not see its own writes: ${session}`
  return buildWriteMismatch(
    'stale-read',
    { code: 'own-write-invisible', summary },
    { right: describeRow(row), found: describeRow(said) },
  )
}

function buildConsistencyRules(concurrent: Concurrent | undefined, { reads, followers }: Profile) {
  const elsewhere = concurrent?.plan.sessions.filter(({ node }) => node === 'reader') ?? []
  const lagging = new Set(reads === 'local' ? elsewhere.map(({ name }) => name) : [])
  return {
    mayLag: (session: string) => lagging.has(session),
    // A PostgreSQL standby may show a commit before its primary does.
    isOneOrder: reads === 'linearizable' && followers !== 'read-only',
  }
}

function noteUnansweredWrites(writes: readonly AnsweredWrite[]): readonly Ignored[] {
  return writes.some(({ end }) => end === 'unknown')
    ? [
        {
          what: 'whether writes without a response were applied',
          because: 'both outcomes are valid',
        },
      ]
    : []
}

function findFirstMismatch<T>(
  all: readonly T[],
  find: (one: T) => Mismatch | undefined,
): Mismatch | undefined {
  for (const one of all) {
    const found = find(one)
    if (found) return found
  }
  return undefined
}
