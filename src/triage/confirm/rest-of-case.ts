import { hasMissingResults } from '../../compare/consequences.js'
import type { Evidence } from '../../core/history.js'
import { endsSession } from '../../core/history.js'
import { isSuccess, isTimeout } from '../../core/outcome.js'
import type { Plan, Step } from '../../core/plan.js'
import { listCombinations } from '../../core/plan.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { isRead } from '../../sql/statement-kind.js'
import { splitIntoSimpleQueries, toSimpleQuery } from '../reduce/plans/delivery.js'

/** The maximum number of parts of a user's case. Each further part skips one difference that masks the later steps. */
export const FILE_PARTS_MAX = 24

/** A judged trial, and the step whose difference makes all later steps inconclusive. */
export interface JudgedPart {
  readonly trial: Trial
  readonly blockedAt: number | undefined
}

export interface CaseInParts {
  /** The last part, with the mismatches of all parts. */
  readonly trial: Trial
  /** The earlier parts, each with the steps that were not rerun. */
  readonly done: readonly (readonly [Evidence, ReadonlySet<number>])[]
}

/** Reruns the rest of a case after each difference that masks it, until `run` returns undefined. */
export async function runCaseInParts(
  first: JudgedPart,
  run: (plan: Plan, partsSoFar: number) => Promise<JudgedPart | undefined>,
): Promise<CaseInParts> {
  const done: CaseInParts['done'][number][] = []
  let { trial, blockedAt } = first
  for (;;) {
    const rest = buildNextPart({ trial, blockedAt })
    const next = rest && (await run(rest.plan, done.length + 1))
    if (!rest || !next) break
    done.push([trial.evidence, rest.done])
    trial = keepEarlierMismatches(trial, next.trial)
    blockedAt = next.blockedAt
  }
  return { trial, done }
}

/** Undefined if no rerun could test anything more. */
export function buildNextPart({ trial, blockedAt }: JudgedPart): RestOfCase | undefined {
  return blockedAt === undefined || hasBrokenLake(trial)
    ? undefined
    : (dropLostCombination(trial.evidence) ?? buildRestOfCase(trial.evidence, blockedAt))
}

/** If a listed combination has cost its session, the later ones were never sent. Returns the case without it. */
export function dropLostCombination({
  plan,
  subject,
  concurrent,
}: Evidence): RestOfCase | undefined {
  const lostAt = subject.records.findIndex(endsSession)
  const all = [...listCombinations(plan).values()]
  const done = new Set(all.find((steps) => steps.includes(lostAt)))
  if (concurrent || done.size === 0 || all.length === 1) return undefined
  return { plan: { ...plan, steps: plan.steps.filter((_, at) => !done.has(at)) }, done }
}

/** An inconsistent lake usually stays inconsistent, so each rerun would only fail at its next read. */
function hasBrokenLake({ evidence, verdicts }: Trial): boolean {
  return (
    evidence.subject.target.profile === 'ducklake' &&
    verdicts.some(({ oracle, verdict }) => oracle.judgesSubjectAlone && verdict.kind === 'mismatch')
  )
}

export interface RestOfCase {
  readonly plan: Plan
  /** The indices of the steps that were executed and are not rerun. */
  readonly done: ReadonlySet<number>
}

/**
 * Builds a plan that tests the steps masked by a difference. The blocking statement is sent as a
 * simple query, or removed if it already was one. Read-only queries before it are removed too.
 * Returns undefined if nothing is left to run.
 */
export function buildRestOfCase(evidence: Evidence, blockedAt: number): RestOfCase | undefined {
  const { plan, concurrent, subject } = evidence
  const step = plan.steps[blockedAt]
  if (concurrent || plan.clients || !step) return undefined
  const plain = toSimpleQueryStep(step)
  // A statement that hangs as a simple query would cost another timeout in each remaining protocol mode.
  const isHung = !plain && subject.records[blockedAt]?.outcomes.some(isTimeout)
  const hung = isHung && step.kind === 'statement' && step.statement.same
  const isDone = (one: Step, index: number) =>
    one.kind === 'statement' &&
    (index < blockedAt || (hung && one.statement.same === hung)) &&
    isRead(one.statement.sql)
  const done = new Set(plan.steps.flatMap((one, index) => (isDone(one, index) ? [index] : [])))
  // Split all later multi-statement queries too, or each of them would block the case again.
  const isSplit =
    isBatch(step) &&
    hasMissingResults(evidence, blockedAt) &&
    subject.records[blockedAt]?.outcomes.every(isSuccess)
  const steps = plan.steps.flatMap((one, index) => {
    if (isSplit && index >= blockedAt && isBatch(one)) return splitIntoSimpleQueries(one)
    if (index === blockedAt) return plain ?? []
    return done.has(index) ? [] : [one]
  })
  // Run the plan even if no step follows the blocking one, because the end state may reveal a bug
  // in an earlier write.
  return steps.length > 0 ? { plan: { ...plan, steps }, done } : undefined
}

/** Returns the step as a simple query, or undefined if it already is one. */
function toSimpleQueryStep(step: Step): Step | undefined {
  if (step.kind !== 'statement') return undefined
  const statement = toSimpleQuery(step.statement)
  return JSON.stringify(statement) === JSON.stringify(step.statement)
    ? undefined
    : { ...step, statement }
}

function isBatch(step: Step): boolean {
  const isSimple = step.kind === 'statement' && step.statement.delivery === 'simple'
  return isSimple && splitIntoSimpleQueries(step).length > 1
}

/** Merges two trials of one case: the later verdicts, except where the earlier trial found a mismatch. */
function keepEarlierMismatches(earlier: Trial, later: Trial): Trial {
  const verdicts = later.verdicts.map((one) => {
    const before = earlier.verdicts.find(({ oracle }) => oracle === one.oracle)
    return before?.verdict.kind === 'mismatch' ? before : one
  })
  return { ...later, verdicts }
}
