import {
  type AnsweredWrite,
  type AskedStatement,
  askedIn,
  buildInconclusive,
  type ClientEvent,
  type Concurrent,
  defineOracle,
  describeRow,
  distinctAnomalies,
  type Gap,
  hasLaggingWriters,
  type Mismatch,
  mayLeaderBeOld,
  type Profile,
  verdictOf,
  wholeReads,
  writesIn,
} from '../../src/building-blocks.js'
import { checkConcurrentReads, type ReadRules } from './concurrent-reads.js'
import { checkFinalRows, computeExpectedRows } from './contents.js'
import { checkCounterOrders, checkCounterTotals } from './counters.js'
import { checkSchemaChanges } from './schema-changes.js'
import { buildWriteMismatch } from './write-mismatch.js'
import { checkWriteResponse, dependsOnStoredRows, listWriteViolations } from './write-responses.js'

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
    if (!writes.some(({ end }) => end === 'done'))
      return buildInconclusive('the server acknowledged no write')
    if (!asked.some(({ about }) => about === 'all rows'))
      return buildInconclusive('no session could read the rows afterward')
    const mayBeStale = concurrent !== undefined && mayLeaderBeOld(concurrent, profile)
    const schema = checkSchemaChanges(askedIn(events))
    const anomalies = listAnomalies(
      writes,
      asked,
      buildConsistencyRules(concurrent, writes, profile),
    )
    const found = distinctAnomalies([...anomalies, ...schema.found]).filter(
      ({ mismatch }) => !(mayBeStale && mismatch === 'stale-read'),
    )
    if (found.length === 0 && wholeReads(asked).length === 0)
      return buildInconclusive('the server sent fewer rows than it counted')
    return verdictOf(found, [...noteUnansweredWrites(writes), ...schema.gaps])
  },
})

/**
 * The final contents come first, because they say the most about the cause. Wrong rows explain the
 * responses and reads that depend on them, and a wrong total explains a counter's numbers.
 */
function listAnomalies(
  writes: readonly AnsweredWrite[],
  asked: readonly AskedStatement[],
  rules: ReadRules,
): readonly Mismatch[] {
  const reads = (what: string) => asked.filter(({ about }) => about === what)
  const expected = computeExpectedRows(writes)
  const rows = wholeReads(asked).flatMap((read) => checkFinalRows(read, expected))
  const totals = checkCounterTotals(writes, reads('all counters'))
  const damaged = new Set(rows.map(({ writer }) => writer))
  const responses: Mismatch[] = []
  for (const write of writes) {
    const mismatch = checkWriteResponse(write)
    if (!mismatch) continue
    // The final contents do not show a wrong row that was deleted later.
    if (rows.length > 0 && dependsOnStoredRows(write)) damaged.add(write.session)
    else responses.push(mismatch)
  }
  const isIntact = ({ session }: { readonly session: string }) => !damaged.has(session)
  return [
    ...rows.map(({ mismatch }) => mismatch),
    ...totals,
    ...responses,
    ...writes.flatMap(listWriteViolations),
    ...(totals.length === 0 ? checkCounterOrders(writes) : []),
    ...reads('own rows')
      .filter((read) => isIntact(read) && !rules.mayLag(read, read.session))
      .flatMap((read) => checkReadYourWrites(read) ?? []),
    ...checkConcurrentReads(reads('sums by session'), writes.filter(isIntact), rules),
  ]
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
  const actual = last?.kind === 'rows' ? (last.rows[0] ?? []) : []
  if (describeRow(actual) === describeRow(row)) return undefined
  const summary = `a session does not see its own writes: ${session}`
  return buildWriteMismatch(
    'stale-read',
    { code: 'own-write-invisible', summary },
    { right: describeRow(row), found: describeRow(actual) },
  )
}

function buildConsistencyRules(
  concurrent: Concurrent | undefined,
  writes: readonly AnsweredWrite[],
  profile: Profile,
): ReadRules {
  const { reads, followers } = profile
  const nodes = new Map<string, Set<string | undefined>>()
  for (const { session, request } of concurrent && hasLaggingWriters(concurrent, profile)
    ? writes
    : [])
    nodes.getOrInsert(session, new Set()).add(request.node)
  const elsewhere = concurrent?.plan.sessions.filter(({ node }) => node === 'reader') ?? []
  const lagging = new Set(reads === 'local' ? elsewhere.map(({ name }) => name) : [])
  return {
    mayLag: ({ session, node }, writer) =>
      lagging.has(session) || [...(nodes.get(writer) ?? [])].some((one) => one !== node),
    // A PostgreSQL standby may show a commit before its primary does.
    isOneOrder: reads === 'linearizable' && followers !== 'read-only',
  }
}

function noteUnansweredWrites(writes: readonly AnsweredWrite[]): readonly Gap[] {
  return writes.some(({ end }) => end === 'unknown')
    ? [
        {
          reason: 'masked',
          extent: 'statement',
          what: 'whether writes without a response were applied',
          because: 'both outcomes are valid',
        },
      ]
    : []
}
