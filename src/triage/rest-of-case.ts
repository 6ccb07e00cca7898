import type { Evidence } from '../model/history.js'
import { isSuccess, isTimeout } from '../model/outcome.js'
import type { Plan, Step } from '../model/plan.js'
import { asSimpleQueries, inPlainestWay } from '../reduce/delivery.js'
import { isRead } from '../sql/statement-kind.js'
import { type Trial, withMismatchesOf } from '../trial/trial.js'
import { lacksAnswers } from './masks/mask-difference.js'

/** A trial as it was judged, and the step after which everything may follow from a difference. */
export interface JudgedPart {
  readonly trial: Trial
  readonly blockedAt: number | undefined
}

export interface CaseInParts {
  /** The last part, with the mismatches of all. */
  readonly trial: Trial
  /** The earlier parts, each with the steps that were not run again. */
  readonly done: readonly (readonly [Evidence, ReadonlySet<number>])[]
}

/** Runs the rest of a case behind each difference that hides it, until `run` gives nothing. */
export async function inParts(
  first: JudgedPart,
  run: (plan: Plan, partsSoFar: number) => Promise<JudgedPart | undefined>,
): Promise<CaseInParts> {
  const done: CaseInParts['done'][number][] = []
  let { trial, blockedAt } = first
  while (blockedAt !== undefined && !hasBrokenLake(trial)) {
    const rest = restOfCase(trial.evidence, blockedAt)
    const next = rest && (await run(rest.plan, done.length + 1))
    if (!rest || !next) break
    done.push([trial.evidence, rest.done])
    trial = withMismatchesOf(trial, next.trial)
    blockedAt = next.blockedAt
  }
  return { trial, done }
}

/** A lake that is wrong by itself usually stays wrong, so each rerun would only fail at its next read. */
function hasBrokenLake({ evidence, verdicts }: Trial): boolean {
  return (
    evidence.subject.target.profile === 'ducklake' &&
    verdicts.some(({ oracle, verdict }) => oracle.judgesSubjectAlone && verdict.kind === 'mismatch')
  )
}

export interface RestOfCase {
  readonly plan: Plan
  /** The indices of the steps that were executed and are not run again. */
  readonly done: ReadonlySet<number>
}

/**
 * The rest of a case behind a difference from which everything after it may follow. The statement is sent in the plainest way, or
 * left out if it was sent like that; so are the queries before it, which changed nothing. Undefined where nothing is left to run.
 */
export function restOfCase(evidence: Evidence, blockedAt: number): RestOfCase | undefined {
  const { plan, concurrent, subject } = evidence
  const step = plan.steps[blockedAt]
  if (concurrent || plan.clients || !step) return undefined
  const plain = plainly(step)
  // A statement that hangs as a simple query would cost a time limit in each further delivery.
  const isHung = !plain && subject.records[blockedAt]?.outcomes.some(isTimeout)
  const hung = isHung && step.kind === 'statement' && step.statement.same
  const isDone = (one: Step, index: number) =>
    one.kind === 'statement' &&
    (index < blockedAt || (hung && one.statement.same === hung)) &&
    isRead(one.statement.sql)
  const done = new Set(plan.steps.flatMap((one, index) => (isDone(one, index) ? [index] : [])))
  // Every later text of several statements would end another part.
  const isSplit =
    isBatch(step) &&
    lacksAnswers(evidence, blockedAt) &&
    subject.records[blockedAt]?.outcomes.every(isSuccess)
  const steps = plan.steps.flatMap((one, index) => {
    if (isSplit && index >= blockedAt && isBatch(one)) return asSimpleQueries(one)
    if (index === blockedAt) return plain ?? []
    return done.has(index) ? [] : [one]
  })
  // Behind the last step comes the end state, which may show a fault of an earlier write.
  return steps.length > 0 ? { plan: { ...plan, steps }, done } : undefined
}

/** The step as a simple query; undefined where it is one. */
function plainly(step: Step): Step | undefined {
  if (step.kind !== 'statement') return undefined
  const statement = inPlainestWay(step.statement)
  return JSON.stringify(statement) === JSON.stringify(step.statement)
    ? undefined
    : { ...step, statement }
}

function isBatch(step: Step): boolean {
  const isSimple = step.kind === 'statement' && step.statement.delivery === 'simple'
  return isSimple && asSimpleQueries(step).length > 1
}
