import {
  agree,
  type Concurrent,
  defineOracle,
  distinctAnomalies,
  distinctIgnored,
  type Evidence,
  type Gap,
  type History,
  type Mismatch,
  markFaultRejections,
  mayLeaderBeOld,
  type Plan,
  type Profile,
  type StepRecord,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import type { CommitProtocolTrace } from './attempts.js'
import { checkClientAssumptions } from './client-assumptions.js'
import { checkRaces } from './races.js'
import { readHistory } from './read-history.js'
import { checkSessionReads, checkSnapshotReads } from './reads.js'

export const commitProtocol = defineOracle({
  name: 'commit-protocol',
  summary:
    'Of concurrent DuckLake commits exactly one wins, the others get an error that makes the client retry, and uncommitted changes are never visible.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: (evidence, profile) => !isEmptyTrace(readCommitProtocolTrace(evidence, profile)),
  judge: (evidence, profile) => judgeProtocol(evidence, profile),
})

/**
 * With concurrent clients, others may see a commit before it is acknowledged, so reads are compared
 * only within each session.
 */
function judgeProtocol(evidence: Evidence, profile: Profile): Verdict {
  const protocol = readCommitProtocolTrace(evidence, profile)
  const { concurrent } = evidence
  const all = sortByStepIndex([
    ...checkRaces(protocol.attempts),
    ...(concurrent ? checkSessionReads(protocol) : checkSnapshotReads(protocol, profile)),
    ...checkClientAssumptions(protocol, profile),
  ])
  // After a fault, a session may continue on a node that is further behind.
  const mayGoBack = concurrent !== undefined && mayLeaderBeOld(concurrent, profile)
  const own = omitConsequences(all).filter(
    ({ code }) => !mayGoBack || code !== 'non-monotonic-read',
  )
  const found = concurrent
    ? distinctAnomalies(own).map((one) => ({ ...one, stepIndex: undefined }))
    : own
  const verdict = found.length > 0 ? verdictOf(found) : agreeIfChecked(protocol)
  return addCommitLossWarnings(verdict, protocol)
}

/** Once a snapshot has two winners, a read of the newest snapshot returns both. */
function omitConsequences(inOrder: readonly Mismatch[]): readonly Mismatch[] {
  const from = inOrder.findIndex(({ code }) => code === 'duplicate-snapshot')
  return inOrder.filter(({ code }, at) => from < 0 || at < from || code !== 'wrong-row-count')
}

/** Correct reads say nothing about commits that the oracle could not follow. */
function agreeIfChecked({ attempts, skippedCount }: CommitProtocolTrace): Verdict {
  if (skippedCount <= attempts.length) return agree()
  const because = `${skippedCount} of ${skippedCount + attempts.length} commits were skipped, because the server computes their snapshot id`
  return { kind: 'inconclusive', because, ignored: [] }
}

/** A warning that a commit may be lost is not yet a violation, so it is reported as ignored. */
function addCommitLossWarnings(verdict: Verdict, { atRisk }: CommitProtocolTrace): Verdict {
  const told = atRisk.map(
    ({ warning }): Gap => ({
      reason: 'tolerated',
      extent: 'cell',
      what: `a COMMIT that was acknowledged with a warning (${warning.sqlstate}: ${warning.message})`,
      because: 'the commit may be lost, and a DuckLake client ignores warnings',
    }),
  )
  return { ...verdict, ignored: distinctIgnored([...verdict.ignored, ...told]) }
}

function readCommitProtocolTrace(
  { plan, subject, concurrent }: Evidence,
  profile: Profile,
): CommitProtocolTrace {
  if (!concurrent) return readHistory(plan, subject, profile)
  const ran = orderByResponse(concurrent, subject)
  return readHistory(ran.plan, ran.history, profile)
}

function isEmptyTrace({ attempts, reads, hollow, probes, copies }: CommitProtocolTrace): boolean {
  return [attempts, reads, hollow, probes, copies].every((found) => found.length === 0)
}

function sortByStepIndex(found: readonly Mismatch[]): readonly Mismatch[] {
  return [...found].sort((a, b) => (a.stepIndex ?? 0) - (b.stepIndex ?? 0))
}

/** A rejection says nothing about the race that its transaction was in. */
const UNDECIDED = {
  outcomes: [{ kind: 'unknown', reason: 'connection-lost', detail: 'rejected' }],
  status: undefined,
} as const

/**
 * Flattens the clients' statements in response order. Between two clients, that order says only who
 * got a response first.
 */
function orderByResponse(
  { plan, clients }: Concurrent,
  { target }: History,
): { readonly plan: Plan; readonly history: History } {
  const statements = clients
    .flatMap(markFaultRejections)
    .flatMap((event) => (event.kind === 'statement' ? [event] : []))
    .sort((a, b) => Number(a.completedNs - b.completedNs))
  const steps: Plan['steps'] = statements.map(({ session, statement }) => ({
    kind: 'statement',
    session,
    statement,
  }))
  const records = statements.map(({ statement: _, kind: __, ...record }, stepIndex): StepRecord => {
    const isRejected = record.rejection === 'transient' || record.rejection === 'declared'
    return { ...record, ...(isRejected && UNDECIDED), stepIndex }
  })
  const { sessions, features } = plan
  return { plan: { sessions, steps, features }, history: { target, records, state: [] } }
}
