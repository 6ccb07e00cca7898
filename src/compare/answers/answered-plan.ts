import type { Evidence, History } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { mapStatements, type Plan, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { statement } from '../../core/statement.js'
import { listStepEffects } from '../../sql/dependence.js'
import { changesNothing } from '../../sql/effects.js'
import { splitStatements } from '../../sql/split.js'
import {
  controlsTransaction,
  endsTransaction,
  isRead,
  statementKind,
} from '../../sql/statement-kind.js'
import { hasDivergedStatus } from '../consequences.js'
import { Excuse } from '../excuse.js'
import { groupByTransaction, hasSameEnds, readEnd } from './ends.js'

/**
 * What the subject's own answers promise, whether or not they are right: a statement that failed has no effect, nor has a
 * transaction that was rolled back, and everything else that was acknowledged is stored.
 */
export interface AnsweredPlan {
  /** The plan without the statements that had no effect, according to the subject. */
  readonly plan: Plan
  /** The steps of the statements and transactions that ended differently on the two sides. */
  readonly diverged: readonly number[]
  readonly units: readonly Unit[]
}

/** A transaction, or a step outside one. `same` ended alike on both sides. */
interface Unit {
  readonly steps: readonly number[]
  readonly fate: 'same' | 'applied' | 'undone' | 'unclear'
}

/** Undefined if no write or transaction has a wrong outcome whose effect the subject's answers determine. */
export function buildAnsweredPlan(evidence: Evidence, profile: Profile): AnsweredPlan | undefined {
  const { plan, subject } = evidence
  const isWrong = (at: number): boolean =>
    !hasSameEnds(evidence, at) || hasDivergedStatus(evidence, at, profile)
  if (![...plan.steps.keys()].some(isWrong)) return undefined
  const units = groupByTransaction(evidence).map(
    (steps): Unit => ({ steps, fate: steps.some(isWrong) ? findFate(evidence, steps) : 'same' }),
  )
  const followed = units.filter(({ fate }) => fate === 'applied' || fate === 'undone')
  const matters = ({ steps }: Unit): boolean =>
    steps.some((at) => mayWrite(plan, at)) &&
    steps.some((at) => isWrong(at) && !isUnsupported(evidence, at))
  if (!followed.some(matters)) return undefined
  const standIns = new Map<number, string>()
  for (const { steps, fate } of followed) {
    for (const at of steps)
      if (readEnd(plan, subject, at) === 'failure') standIns.set(at, 'SELECT 1')
    if (fate === 'undone' && steps.length > 1) standIns.set(steps.at(-1) as number, 'ROLLBACK')
  }
  return {
    plan: mapStatements(plan, (_, at) => standIns.has(at) && statement(standIns.get(at) ?? '')),
    diverged: units.flatMap(({ steps, fate }) => (fate === 'same' ? [] : steps)),
    units,
  }
}

function findFate(evidence: Evidence, steps: readonly number[]): Unit['fate'] {
  const { plan, subject, rejected = [] } = evidence
  const ends = steps.map((at) => readEnd(plan, subject, at))
  const texts = steps.map((at) => getSql(plan, at))
  const isRejected = rejected.some(({ stepIndex }) => steps.includes(stepIndex))
  if (isRejected || texts.some(controlsTransactionInBatch)) return 'unclear'
  if (steps.length === 1) return FATE_ALONE[ends[0] ?? 'unclear']
  const [last = 0, beforeLast = 0] = steps.toReversed()
  const { outcomes = [], status = 'I' } = subject.records[last] ?? {}
  if (!endsTransaction(getSql(plan, last)) || status !== 'I' || ends.at(-1) === 'unclear')
    return 'unclear'
  const [answer] = outcomes
  const isCommitted =
    statementKind(getSql(plan, last)) === 'COMMIT' && isSuccess(answer) && answer.tag !== 'ROLLBACK'
  if (!isCommitted || subject.records[beforeLast]?.status === 'E') return 'undone'
  if (ends.includes('unclear')) return 'unclear'
  const failedAt = ends.lastIndexOf('failure')
  if (failedAt < 0) return 'applied'
  // An error may or may not abort a transaction, and a skipped query may have chosen its snapshot.
  const hasContinued = steps.slice(failedAt + 1).some((at) => mayWrite(plan, at))
  return hasContinued && last - (steps[0] ?? 0) < steps.length ? 'applied' : 'unclear'
}

const FATE_ALONE = { success: 'applied', failure: 'undone', unclear: 'unclear' } as const

/**
 * Lists the objects whose contents the subject's answers do not determine, after `run` has executed the answered
 * plan on the reference. For example, it cannot store a row that violates a key. Undefined stands for all objects.
 */
export function listUndeterminedObjects(
  evidence: Evidence,
  { answered, run, profile }: { answered: AnsweredPlan; run: History; profile: Profile },
): readonly string[] | undefined {
  const { plan } = evidence
  const isReplaced = (at: number): boolean => answered.plan.steps[at] !== plan.steps[at]
  const isFollowed = (at: number): boolean =>
    isReplaced(at) || hasSameEnds({ ...evidence, reference: run }, at)
  const steps = answered.units
    .filter(
      (one) => one.fate === 'unclear' || (one.fate !== 'undone' && !one.steps.every(isFollowed)),
    )
    .flatMap((unit) => unit.steps.filter((at) => mayWrite(plan, at)))
  // Only the text of a step decides which objects it reaches, because it may have succeeded on either side.
  const records = run.records.map((one) => ({ ...one, outcomes: [DONE], status: undefined }))
  const asWritten = { plan, reference: { ...run, records }, subject: { ...run, records } }
  // A statement that fails may have advanced a sequence, which no rollback undoes.
  const failed = answered.diverged.filter((at) => isReplaced(at) || !isFollowed(at))
  const sequences = new Set(
    plan.steps
      .flatMap(listStepEffects)
      .flatMap(({ writes, deferred }) => [...writes, ...deferred])
      .flatMap(({ type, action, name }) => (type === 'SEQUENCE' && action === 'rows' ? name : [])),
  )
  const objects = [...sequences].filter((name) => {
    const users = new Excuse(asWritten, profile, { objects: [name] })
    return failed.some((at) => !isControl(getSql(plan, at)) && users.coversStep(at))
  })
  const excuse = new Excuse(asWritten, profile, { steps, objects })
  return excuse.isEverything ? undefined : excuse.names
}

const DONE: Outcome = { kind: 'done', affected: undefined }

/** An unsupported statement is judged when the case runs again without it. */
function isUnsupported({ subject }: Evidence, stepIndex: number): boolean {
  const last = subject.records[stepIndex]?.outcomes.at(-1)
  return last?.kind === 'error' && (last.sqlstate === '0A000' || last.errorClass === 'not-sent')
}

function mayWrite(plan: Plan, stepIndex: number): boolean {
  const sql = getSql(plan, stepIndex)
  return !isControl(sql) && (!isRead(sql) || !changesNothing(sql))
}

function isControl(sql: string): boolean {
  return splitStatements(sql).every(({ text }) => controlsTransaction(statementKind(text)))
}

function controlsTransactionInBatch(sql: string): boolean {
  const all = splitStatements(sql)
  return all.length > 1 && all.some(({ text }) => isControl(text))
}

function getSql(plan: Plan, stepIndex: number): string {
  return statementAt(plan, stepIndex)?.sql ?? ''
}
