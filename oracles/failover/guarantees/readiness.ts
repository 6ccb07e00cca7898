import {
  type AnsweredWrite,
  agree,
  distinctAnomalies,
  findUndo,
  isSuccess,
  type Mismatch,
  type Verdict,
  verdictOf,
  writesIn,
} from '../../../src/building-blocks.js'
import {
  describeFault,
  findEndOfFault,
  listNotes,
  type TimedNote,
  toNanoseconds,
} from '../history.js'
import {
  buildViolation,
  explainUntested,
  type FaultHistory,
  hasLinearizableReads,
} from './fault-history.js'
import { describeRead, isRejectedLogin, listNodeReads, type NodeRead } from './node-reads.js'
import { findShownWrites, findWrongRows } from './served-rows.js'

type Check = TimedNote<'ready'>

/** A healthy standby may cancel a query that conflicts with recovery. */
const RETRYABLE_SQLSTATE = '40001'

const EXPECTED_WRITES =
  'every write that was acknowledged before the read, less any lag that "maxReadyLag" allows a follower'

const PROBLEMS = {
  missing: 'lacks acknowledged writes',
  gap: 'has a write without an earlier one',
  unwritten: 'returns a row that no client wrote',
}

/** A node that reports ready must accept a connection, and serve the writes that its consistency level promises. */
export function judgeReadiness(history: FaultHistory): Verdict {
  const { events, faults } = history
  const checks = listNotes(events, 'ready')
  const [reads, writes] = [listNodeReads(events), writesIn(events)]
  const found = reads.flatMap((read) => {
    const own = checks.filter(({ node }) => node === read.node)
    return read.rows ? checkRows(read, writes, history) : (checkFailure(read, own, history) ?? [])
  })
  if (found.length > 0) return verdictOf(distinctAnomalies(found))
  if (!reads.some(({ rows }) => rows !== undefined))
    return explainUntested(history, 'no node reported ready; check the "ready" command')
  const isDegraded = faults.some(({ action, outcome }) => findUndo(action) && isSuccess(outcome))
  const untested = isDegraded
    ? explainUntestedLeader(history, reads)
    : 'there was no follower to degrade'
  return untested === undefined ? agree() : explainUntested(history, untested)
}

/** Any readiness check fails on a node that is down, so an isolated leader must be seen running once it has a successor. */
function explainUntestedLeader(
  { events, faults }: FaultHistory,
  reads: readonly NodeRead[],
): string | undefined {
  const leaders = listNotes(events, 'leader')
  const fault = faults.find(
    ({ action, node, invokedNs }) =>
      action === 'isolate' && leaders.findLast(({ atNs }) => atNs < invokedNs)?.node === node,
  )
  if (!fault) return undefined
  const end = findEndOfFault(fault, faults)
  const isDuring = (ns: bigint) => ns > fault.invokedNs && (!end || ns < end.invokedNs)
  const takeover = leaders.find(({ node, atNs }) => node && node !== fault.node && isDuring(atNs))
  if (!takeover)
    return `no node took over from ${fault.node}; raise "takeoverWithin" if an election takes longer`
  const isAfter = ({ node, invokedNs }: { node?: string; invokedNs: bigint }) =>
    node === fault.node && invokedNs > takeover.atNs && isDuring(invokedNs)
  // Only the last login counts, because a node also rejects logins while it shuts down.
  const login = events.filter((event) => event.kind === 'connection').findLast(isAfter)
  const isRunning = login && (isSuccess(login.outcome) || isRejectedLogin(login))
  if (isRunning || reads.some((read) => read.rows && isAfter(read))) return undefined
  return `the former leader ${fault.node} stayed down or unreachable while it was isolated; raise "restartWithin" if it takes longer to restart`
}

/** A failed read counts if the node was ready before and after it, and had had time to notice its last fault. */
function checkFailure(
  read: NodeRead,
  checks: readonly Check[],
  history: FaultHistory,
): Mismatch | undefined {
  const { node, outcome, invokedNs } = read
  if (outcome.kind === 'error' && outcome.sqlstate === RETRYABLE_SQLSTATE) return undefined
  if (!checks.findLast(({ atNs }) => atNs <= invokedNs)?.isReady) return undefined
  if (!checks.find(({ atNs }) => atNs > invokedNs)?.isReady) return undefined
  const fault = findLastFault(read, history)
  const isNoticed =
    !fault ||
    invokedNs - fault.completedNs >= toNanoseconds(history.guarantees.unreadyWithinMs) ||
    checks.some(({ atNs, isReady }) => !isReady && atNs > fault.completedNs && atNs < invokedNs)
  if (!isNoticed) return undefined
  return buildViolation({
    mismatch: 'stall',
    code: 'ready-node-unavailable',
    variant: fault?.action ?? 'no fault',
    summary: `${node} reports ready but does not serve clients${fault ? ` after ${describeFault(fault)}` : ''}`,
    reference: 'a ready node accepts a connection and answers a query',
    subject: describeRead(read),
  })
}

function checkRows(
  read: NodeRead,
  writes: readonly AnsweredWrite[],
  history: FaultHistory,
): readonly Mismatch[] {
  const found = findWrongRows(
    findShownWrites(read.rows ?? [], writes),
    findRequiredNs(read, history),
  )
  const fault = findLastFault(read, history)
  return found.map((wrong) =>
    buildViolation({
      code: 'ready-node-wrong',
      variant: wrong.kind,
      summary: `${read.node} reports ready but ${PROBLEMS[wrong.kind]}${fault ? ` after ${describeFault(fault)}` : ''}`,
      reference: wrong.kind === 'missing' ? EXPECTED_WRITES : wrong.expected,
      subject: describeRead(read, wrong.found),
    }),
  )
}

/** The read must show the writes that were acknowledged before this time. Undefined if it may lag without limit. */
function findRequiredNs({ node, invokedNs }: NodeRead, history: FaultHistory): bigint | undefined {
  const isAlwaysLeader = listNotes(history.events, 'leader').every((leader) => leader.node === node)
  if (hasLinearizableReads(history) || isAlwaysLeader) return invokedNs
  const { lagMsMax } = history.guarantees
  return lagMsMax === undefined ? undefined : invokedNs - toNanoseconds(lagMsMax)
}

function findLastFault({ node, invokedNs }: NodeRead, { faults }: FaultHistory) {
  return faults.findLast(
    (one) => one.node === node && findUndo(one.action) && one.completedNs < invokedNs,
  )
}
