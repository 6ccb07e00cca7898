import type { StepRecord } from '../core/history.js'
import { OWN_SESSION } from '../core/liveness-check.js'
import { type CaseId, type Step, statementAt } from '../core/plan.js'
import { statement } from '../core/statement.js'
import { findLostOutcome } from '../execute/ends-connection.js'
import type { LostConnection } from '../execute/execute.js'
import { formatWorkloadName } from '../report/case-tables.js'
import { bindPlaceholders, formatPlaceholder } from '../sql/placeholders.js'

export interface CaseLoss {
  readonly lost: JointLoss
  readonly from: CaseId
}

export interface JointLoss extends LostConnection {
  /** If several cases lost their connections at once: the name and the last statement of each. */
  readonly inFlight?: readonly string[]
}

/** A step with its record. */
type Executed = readonly [Step, Omit<StepRecord, 'stepIndex' | 'session'>]

/**
 * Joins the losses of cases that ran concurrently. The joint plan runs the cases one after the
 * other, each up to its lost statement, so replaying it finds the one that crashes the server.
 * The first of `losses` keeps its names and runs last.
 */
export function joinLosses([last, ...others]: readonly CaseLoss[]): CaseLoss | undefined {
  if (!last || others.length === 0) return last
  const parts = [...others.map(({ lost }, at) => moveAside(lost, `case${at + 1}`)), last.lost]
  const executed = parts.flatMap(listExecuted)
  const plan = {
    ...last.lost.plan,
    sessions: parts.flatMap((part) => part.plan.sessions),
    steps: executed.map(([step]) => step),
  }
  const inFlight = [last, ...others].map(describeLastStatement)
  return { lost: { plan, records: numberRecords(executed), inFlight }, from: last.from }
}

function wasInFlight({ plan }: LostConnection, record: StepRecord): boolean {
  if (record.session === OWN_SESSION) return false
  return !!statementAt(plan, record.stepIndex) && findLostOutcome(record)?.isSent !== false
}

function describeLastStatement({ lost, from }: CaseLoss): string {
  const record = lost.records.findLast((one) => wasInFlight(lost, one))
  const sql = statementAt(lost.plan, record?.stepIndex)?.sql ?? ''
  return `${formatWorkloadName(from.workload)} #${from.index}: ${sql}`
}

function listExecuted({ plan, records }: LostConnection): readonly Executed[] {
  return records.map((record) => [plan.steps[record.stepIndex] as Step, record])
}

function numberRecords(executed: readonly Executed[]): readonly StepRecord[] {
  return executed.map(([{ session }, record], stepIndex) => ({ ...record, stepIndex, session }))
}

/** The record of a step that only the joint plan has. */
const NOT_RUN = { outcomes: [], status: undefined, invokedNs: 0n, completedNs: 0n }

/** Gives a case its own sessions, schemas and databases, whose names start with `prefix`. */
function moveAside(lost: LostConnection, prefix: string): LostConnection {
  const schema = formatPlaceholder({ kind: 'schema', name: prefix })
  const send = (session: string, sql: string): Executed => [
    { kind: 'statement', session, statement: statement(sql) },
    NOT_RUN,
  ]
  const enter = (session: string) => send(session, `SET search_path = '${schema}'`)
  const sessions = lost.plan.sessions.map((one) => ({ ...one, name: `${prefix}_${one.name}` }))
  const executed = [
    ...sessions.slice(0, 1).map(({ name }) => send(name, `CREATE SCHEMA ${schema}`)),
    ...sessions.map(({ name }) => enter(name)),
    ...listExecuted(lost).flatMap(([step, record]): Executed[] => {
      const moved = moveStep(step, prefix)
      return [[moved, record], ...(step.kind === 'open' ? [enter(moved.session)] : [])]
    }),
  ]
  const steps = executed.map(([step]) => step)
  return { plan: { ...lost.plan, sessions, steps }, records: numberRecords(executed) }
}

function moveStep(step: Step, prefix: string): Step {
  const session = `${prefix}_${step.session}`
  if (step.kind !== 'statement') return { ...step, session }
  const move = (text: string): string =>
    bindPlaceholders(text, ({ kind, name }) =>
      formatPlaceholder({
        kind,
        name: kind === 'secret' ? name : [prefix, name].filter(Boolean).join('_'),
      }),
    )
  const { sql, postgres } = step.statement
  const texts = { sql: move(sql), ...(postgres !== undefined && { postgres: move(postgres) }) }
  return { ...step, session, statement: { ...step.statement, ...texts } }
}
