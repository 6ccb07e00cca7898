import type { Check, CheckRecord } from '../../core/check.js'
import { type Evidence, type History, type StepRecord, statusBefore } from '../../core/history.js'
import { hasUnknownCommit, isSuccess } from '../../core/outcome.js'
import { mapStatements, type Plan, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { changesSchema, mayChangeRows } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import { findLostOutcome, isLostCommit } from '../ends-connection.js'
import { type Guess, searchOutcomes } from './commit-search.js'
import { executeWithRejections } from './permitted-rejections.js'
import { hasSameData, measureDistances } from './run-distance.js'

/** A COMMIT whose response was lost, and whether later results show that it was applied. */
export interface DecidedCommit {
  /** The step with the COMMIT. */
  readonly stepIndex: number
  /** `unread`: no later result depends on the commit. */
  readonly found: 'applied' | 'not applied' | 'unread'
  /** The step whose result decides it. */
  readonly decidedAt?: number
}

/** The evidence after each indeterminate commit was resolved as applied or not applied. */
export interface ResolvedEvidence {
  readonly evidence: Evidence
  readonly commits: readonly DecidedCommit[]
}

type RunReference = (plan: Plan) => Promise<History>

/**
 * Determines which commits with an unknown outcome were applied. The reference has run the plan with
 * all of them, and now reruns it without some. Triage reports a lost connection separately.
 */
export async function resolveLostCommits(
  evidence: Evidence,
  profile: Profile,
  runReference: RunReference,
): Promise<ResolvedEvidence> {
  const lost = listUndecided(evidence)
  const [first] = lost
  if (!first || isAbsent(evidence.reference.target)) return { evidence, commits: [] }
  const best = await searchOutcomes({
    first: lost.map(({ isAlwaysUnknown }) => !isAlwaysUnknown),
    explainsAll: (distances) => hasSameData(distances, first.stepIndex),
    tryGuess: async (guess) => {
      const run = await followGuess(evidence, { lost, guess }, runReference)
      return { guess, run, distances: measureDistances(run, profile) }
    },
  })
  if (!best) return { evidence, commits: [] }
  const commits = lost.map(({ stepIndex }, at): DecidedCommit => {
    const decidedAt = best.decidedAt[at]
    const found = best.guess[at] ? 'applied' : 'not applied'
    return decidedAt === -1 ? { stepIndex, found: 'unread' } : { stepIndex, found, decidedAt }
  })
  return { evidence: restoreExpectedSuccess(best.run, evidence.reference), commits }
}

/** The reference rolls back in place of a lost COMMIT, and skips a write that the server has answered with an error. */
async function followGuess(
  evidence: Evidence,
  { lost, guess }: { readonly lost: readonly StepRecord[]; readonly guess: Guess },
  runReference: RunReference,
): Promise<Evidence> {
  const undone = lost.filter((_, at) => !guess[at])
  const answered = undone.filter(({ outcomes }) => hasUnknownCommit(outcomes[0]))
  const rejected = answered.map((one): StepRecord => ({ ...one, rejection: 'unknown' }))
  const plan = undone
    .filter((one) => !answered.includes(one))
    .reduce((edited, { stepIndex }) => replaceCommitWithRollback(edited, stepIndex), evidence.plan)
  const reference =
    undone.length > 0
      ? await executeWithRejections({ plan, rejected }, runReference)
      : evidence.reference
  const filled = lost.flatMap((one) => (answered.includes(one) ? [] : one.stepIndex))
  return {
    ...evidence,
    plan,
    sentPlan: evidence.plan,
    reference,
    subject: fillLostResponses(evidence.subject, reference, filled),
    ...(rejected.length > 0 && { rejected: [...(evidence.rejected ?? []), ...rejected] }),
  }
}

/**
 * A write whose outcome is unknown in every run, and that is not applied, does not work. The reference
 * still skips it, but keeps its successful result, so that the error is the only mismatch.
 */
function restoreExpectedSuccess(evidence: Evidence, withAll: History): Evidence {
  const { rejected, reference } = evidence
  const broken = new Set(rejected?.flatMap((one) => (one.isAlwaysUnknown ? one.stepIndex : [])))
  const restore = (record: StepRecord): StepRecord => {
    const outcomes = broken.has(record.stepIndex) && withAll.records[record.stepIndex]?.outcomes
    return outcomes && isSuccess(outcomes[0]) ? { ...record, outcomes } : record
  }
  return {
    ...evidence,
    rejected: rejected?.map(restore),
    reference: { ...reference, records: reference.records.map(restore) },
  }
}

function listUndecided(evidence: Evidence): readonly StepRecord[] {
  const { plan, reference, subject } = evidence
  const { records } = subject
  const all = records.filter((record, at) => {
    if (isUndecidedByServer(record, evidence)) return true
    if (!isLostCommit(plan.steps[record.stepIndex], record)) return false
    const before = records.slice(0, at).findLast(({ session }) => session === record.session)
    // If the connection was lost earlier, there was no transaction left to commit.
    return !before || !findLostOutcome(before) || isLostCommit(plan.steps[before.stepIndex], before)
  })
  // A write that fails on the reference could succeed only if an earlier one was not applied.
  const from = all.findIndex(
    ({ stepIndex, outcomes }) =>
      !hasUnknownCommit(outcomes[0]) || isSuccess(reference.records[stepIndex]?.outcomes[0]),
  )
  return from < 0 ? [] : all.slice(from)
}

/** Whether a cluster has answered a COMMIT, or a single write outside a transaction, with "the outcome is unknown". */
function isUndecidedByServer(
  { stepIndex, outcomes, status }: StepRecord,
  { plan, reference, subject, rejected }: Evidence,
): boolean {
  if (!subject.target.topology || !hasUnknownCommit(outcomes[0]) || status !== 'I') return false
  if (rejected?.some((one) => one.stepIndex === stepIndex)) return false
  if (reference.records[stepIndex]?.outcomes.length !== 1) return false
  const kind = statementKind(statementAt(plan, stepIndex)?.sql ?? '')
  const isWrite = mayChangeRows(kind) || changesSchema(kind)
  return kind === 'COMMIT' || (isWrite && statusBefore(subject, stepIndex) !== 'T')
}

function replaceCommitWithRollback(plan: Plan, stepIndex: number): Plan {
  const rollback = { sql: 'ROLLBACK', postgres: undefined, expect: undefined }
  return mapStatements(plan, (one, index) => index === stepIndex && { ...one, ...rollback })
}

/** Returns the subject's history with the lost responses filled in from the reference. */
function fillLostResponses(subject: History, reference: History, lost: readonly number[]): History {
  const records = subject.records.map((record): StepRecord => {
    const expected = lost.includes(record.stepIndex)
      ? reference.records[record.stepIndex]
      : undefined
    return expected
      ? {
          ...record,
          outcomes: expected.outcomes,
          status: expected.status,
          lostOutcomes: record.outcomes,
        }
      : record
  })
  return {
    ...subject,
    records,
    checks: subject.checks && keepSharedChecks(subject.checks, reference),
  }
}

/**
 * Keeps only the checks that both sides ran. Checks depend on the plan, so the COMMIT and ROLLBACK
 * plans may have different ones.
 */
function keepSharedChecks(
  checks: readonly CheckRecord[],
  { checks: others = [] }: History,
): readonly CheckRecord[] {
  const asked = new Set(others.map(({ check }) => buildCheckKey(check)))
  return checks.filter(({ check }) => asked.has(buildCheckKey(check)))
}

function buildCheckKey({ oracle, label, after, session, statement }: Check): string {
  return JSON.stringify([oracle, label, after, session, statement.sql])
}

/**
 * Summarizes the indeterminate commits in one sentence for the report. Returns undefined if there
 * are none.
 */
export function describeIndeterminateCommits(
  commits: readonly DecidedCommit[],
): string | undefined {
  if (commits.length === 0) return undefined
  const isOne = commits.length === 1
  const many = isOne ? '1 commit' : `${commits.length} commits`
  const read = commits.filter(({ found }) => found !== 'unread')
  const by =
    read.length === 0
      ? `and no later result depends on ${isOne ? 'it' : 'them'}`
      : `decided by ${isOne ? 'a later read' : 'later reads'}: ${formatCommitCounts(commits)}`
  return `${many} unknown, ${by}; the client gets an error whether or not the commit was applied`
}

function formatCommitCounts(commits: readonly DecidedCommit[]): string {
  if (commits.length === 1) return commits[0]?.found ?? ''
  const kinds = ['applied', 'not applied', 'unread'] as const
  return kinds
    .map((kind) => ({ kind, count: commits.filter(({ found }) => found === kind).length }))
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => `${count} ${kind}`)
    .join(', ')
}
