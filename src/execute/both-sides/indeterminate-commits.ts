import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { determinedBy } from '../../compare/determined/determine.js'
import { findDifferingCells } from '../../compare/rows/differing-cells.js'
import { listComparableStates } from '../../compare/state-mismatch.js'
import type { Check, CheckRecord } from '../../core/check.js'
import { type Evidence, type History, type StepRecord, statusBefore } from '../../core/history.js'
import { hasUnknownCommit, isSuccess, type Outcome } from '../../core/outcome.js'
import { mapStatements, type Plan, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { type Statement, statement } from '../../core/statement.js'
import { changesSchema, mayChangeRows } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import { listDifferingObjects } from '../../values/compare/states.js'
import { findLostOutcome, isCommitText, isLostCommit } from '../ends-connection.js'

/** If a plan has more indeterminate commits than this, none of them is resolved. */
const UNDECIDED_MAX = 6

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

/**
 * Determines whether commits whose response was lost were applied. The reference has run the plan
 * with the COMMIT, and now reruns it with a ROLLBACK instead. The first subject result that is
 * closer to one of the two runs decides. Triage reports the lost connection separately.
 */
export async function resolveLostCommits(
  evidence: Evidence,
  profile: Profile,
  runReference: (plan: Plan) => Promise<History>,
): Promise<ResolvedEvidence> {
  const lost = findLostCommitSteps(evidence)
  if (lost.length === 0 || lost.length > UNDECIDED_MAX || isAbsent(evidence.reference.target)) {
    return { evidence, commits: [] }
  }
  const { subject } = evidence
  let branch = { plan: evidence.plan, reference: evidence.reference }
  const commits: DecidedCommit[] = []
  for (const stepIndex of lost) {
    const plan = replaceCommitWithRollback(branch.plan, stepIndex)
    const without = { plan, reference: await runReference(plan) }
    const [kept, undone] = [branch, without].map((one) => ({
      ...one,
      subject: fillLostResponses(subject, one.reference, lost),
    })) as [Evidence, Evidence]
    const { decidedAt, isSecond: isUndone } = chooseCloserRun(kept, undone, profile)
    if (isUndone) branch = without
    const found = isUndone ? 'not applied' : 'applied'
    commits.push(decidedAt < 0 ? { stepIndex, found: 'unread' } : { stepIndex, found, decidedAt })
  }
  const told = fillLostResponses(subject, branch.reference, lost)
  return { evidence: { ...evidence, ...branch, subject: told, sentPlan: evidence.plan }, commits }
}

/** Finds the first step at which the subject is closer to one of two reference runs. `decidedAt` is -1 if there is none. */
export function chooseCloserRun(
  first: Evidence,
  second: Evidence,
  profile: Profile,
): { readonly decidedAt: number; readonly isSecond: boolean } {
  const [left, right] = [
    measureStepDistances(first, profile),
    measureStepDistances(second, profile),
  ]
  const decidedAt = left.findIndex((distance, at) => distance !== right[at])
  return { decidedAt, isSecond: (left[decidedAt] ?? 0) > (right[decidedAt] ?? 0) }
}

function findLostCommitSteps(evidence: Evidence): readonly number[] {
  const { plan } = evidence
  const { records } = evidence.subject
  return records.flatMap((record, at) => {
    if (isUndecidedByServer(record, evidence)) return [record.stepIndex]
    const before = records.slice(0, at).findLast(({ session }) => session === record.session)
    // If the connection was lost earlier, there was no transaction left to commit.
    const isOver =
      before && findLostOutcome(before) && !isLostCommit(plan.steps[before.stepIndex], before)
    return !isOver && isLostCommit(plan.steps[record.stepIndex], record) ? [record.stepIndex] : []
  })
}

/** Whether a cluster has answered a COMMIT, or a single write outside a transaction, with "the outcome is unknown". */
function isUndecidedByServer(
  { stepIndex, outcomes, status }: StepRecord,
  { plan, reference, subject }: Evidence,
): boolean {
  if (!subject.target.topology || !hasUnknownCommit(outcomes[0]) || status !== 'I') return false
  const [expected, ...more] = reference.records[stepIndex]?.outcomes ?? []
  if (!isSuccess(expected) || more.length > 0) return false
  const kind = statementKind(statementAt(plan, stepIndex)?.sql ?? '')
  const isWrite = mayChangeRows(kind) || changesSchema(kind)
  return kind === 'COMMIT' || (isWrite && statusBefore(subject, stepIndex) !== 'T')
}

/** The plan with a ROLLBACK in place of a COMMIT, or without the effect of a write that commits by itself. */
function replaceCommitWithRollback(plan: Plan, stepIndex: number): Plan {
  const rollback = { sql: 'ROLLBACK', postgres: undefined, expect: undefined }
  return mapStatements(
    plan,
    (one, index) =>
      index === stepIndex &&
      (isCommitText(one.sql) ? { ...one, ...rollback } : statement('SELECT 1')),
  )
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
 * How far a result is from the expected one. It is graded because an endpoint that reports every
 * column as text differs from both runs in every read.
 */
const DISTANCE = { none: 0, reporting: 1, values: 2, rows: 3 }

/** The distance between the two sides at each step, and then in the end state. */
function measureStepDistances({ plan, reference, subject }: Evidence, profile: Profile): number[] {
  const steps = plan.steps.map((step, at) => {
    const [left, right] = [reference.records[at]?.outcomes, subject.records[at]?.outcomes]
    if (step.kind !== 'statement' || !left || !right) return DISTANCE.none
    if (left.length !== right.length) return DISTANCE.rows
    const all = left.map((one, index) =>
      measureOutcomeDistance(step.statement, one, right[index], profile),
    )
    return all.reduce((most, one) => Math.max(most, one), DISTANCE.none)
  })
  return [...steps, hasStateDiverged(reference, subject) ? DISTANCE.rows : DISTANCE.none]
}

function measureOutcomeDistance(
  sent: Statement,
  right: Outcome,
  actual: Outcome | undefined,
  profile: Profile,
) {
  const comparison = determinedBy(sent, right, profile.unstable)
  const compared = compareOutcomes(right, actual, { comparison, profile })
  if (compared.kind !== 'different') return DISTANCE.none
  if (!actual || isSuccess(right) !== isSuccess(actual)) return DISTANCE.rows
  if (right.kind !== 'rows' || actual.kind !== 'rows') return DISTANCE.reporting
  if (right.rows.length !== actual.rows.length) return DISTANCE.rows
  return findDifferingCells(right, actual, profile.types).length > 0
    ? DISTANCE.values
    : DISTANCE.reporting
}

function hasStateDiverged(one: History, other: History): boolean {
  return listDifferingObjects(listComparableStates(one, other)).length > 0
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
