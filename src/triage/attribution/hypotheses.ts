import { DIAGNOSES, printNoEffect } from '../../compat/diagnoses.js'
import type { ExecutionObserver } from '../../execute/execute.js'
import { isOfRows } from '../../model/gravity.js'
import { type Evidence, type History, statusBefore } from '../../model/history.js'
import {
  mapStatements,
  type Plan,
  planOfSessions,
  planOfStatements,
  statementsOf,
} from '../../model/plan.js'
import { type Statement, statement } from '../../model/statement.js'
import type { Limits } from '../../model/target.js'
import type { Mismatch } from '../../model/verdict.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { TrialSettings } from '../../trial/trial.js'
import type { FoundMismatch } from '../identity/signature.js'
import { olderTransaction } from './older-transaction.js'
import { nothingIn } from './server-faults.js'

/** A fault that the subject may have, and the plan with which the reference acts as if it had it. */
export interface Hypothesis {
  readonly diagnosis: string
  readonly plan: Plan
  /** Where another fault gives the same answer: a question to the subject, and whether its values show this one. */
  readonly proof?: {
    readonly question: Plan
    readonly holds: (values: readonly (string | undefined)[]) => boolean
  }
  /** A question has already shown this fault, so the error messages are not compared. They may differ in qualified names. */
  readonly isProven?: boolean
  /** What happens on the reference beside the plan. */
  readonly watch?: ExecutionObserver
}

export function besideOlderTransaction(
  evidence: Evidence,
  settings: TrialSettings,
): readonly Hypothesis[] {
  const watch = olderTransaction(evidence, settings)
  return watch ? [{ diagnosis: DIAGNOSES.olderTransaction, plan: evidence.plan, watch }] : []
}

/** DuckDB takes the snapshot at the first statement that reads a database. A server may send one of its own with BEGIN. */
export function snapshotAtBegin(plan: Plan): readonly Hypothesis[] {
  const isBegin = ({ sql }: Statement) => statementKind(sql) === 'BEGIN'
  if (plan.sessions.length < 2 || !statementsOf(plan).some(isBegin)) return []
  const reading = (one: Statement) =>
    isBegin(one) && statement(`${one.sql}\n; FROM duckdb_tables()`)
  return [{ diagnosis: DIAGNOSES.earlySnapshot, plan: mapStatements(plan, reading) }]
}

export function committingAtClose({ plan, subject }: Evidence): readonly Hypothesis[] {
  return plan.steps
    .flatMap(({ kind, session }, at) => {
      if (kind !== 'close' || statusBefore(subject, at) !== 'T') return []
      const steps = plan.steps.with(at, {
        kind: 'statement',
        session,
        statement: statement('COMMIT'),
      })
      return { diagnosis: DIAGNOSES.commitsAtEnd, plan: { ...plan, steps } }
    })
    .slice(-TRIED_MAX)
}

/** Some servers report no transaction and have one. Outside of one, each statement has another number. */
function beginProof(begin: string): Hypothesis['proof'] {
  const number = ['a', 'SELECT txid_current()::VARCHAR'] as const
  const question = planOfSessions([['a', begin], number, number])
  return { question, holds: ([one, other]) => one !== other }
}

/** A server may execute a statement to describe its columns, and again for its rows. */
export function executedTwice(plan: Plan, limits: Limits): readonly Hypothesis[] {
  const isMeant = ({ sql, delivery }: Statement) =>
    delivery !== 'simple' && /^(?:INSERT|UPDATE|DELETE|MERGE)$/.test(statementKind(sql))
  const at = plan.steps.findLastIndex((one) => one.kind === 'statement' && isMeant(one.statement))
  const step = plan.steps[at]
  if (step?.kind !== 'statement') return []
  const { sql, delivery } = step.statement
  const insert = `INSERT INTO t VALUES (1)${/\bRETURNING\b/i.test(sql) ? ' RETURNING i' : ''}`
  const question = planOfStatements([
    statement('CREATE TABLE t (i INTEGER)'),
    statement(insert, { delivery }),
    statement('SELECT count(*) FROM t'),
  ])
  const watch = sendingBefore(at, step, limits)
  const proof: Hypothesis['proof'] = { question, holds: ([count]) => count === '2' }
  return [{ diagnosis: DIAGNOSES.executedTwice, plan, watch, proof }]
}

export function movedByOther(
  { trial, mismatch }: FoundMismatch,
  limits: Limits,
): readonly Hypothesis[] {
  const { plan } = trial.evidence
  const { stepIndex = 0 } = mismatch
  const { session = '' } = plan.steps[stepIndex] ?? {}
  const steps = plan.steps.slice(0, stepIndex).filter((one) => one.session !== session)
  const moves = statementsOf({ ...plan, steps }).findLast(({ sql }) => MOVES.test(sql))
  const watch = moves && sendingBefore(stepIndex, { session, statement: moves }, limits)
  return watch ? [{ diagnosis: DIAGNOSES.searchPath, plan, watch }] : []
}

const MOVES = /^\s*(?:USE|SET\s+(?:search_path|schema))\b/i

function sendingBefore(
  stepIndex: number,
  sent: { readonly session: string; readonly statement: Statement },
  limits: Limits,
): ExecutionObserver {
  return {
    before: async ({ records, sessions }) => {
      if (records.length === stepIndex)
        await sessions.get(sent.session)?.send(sent.statement, limits)
    },
  }
}

/** A smallest case has fewer. One that has more was not reduced to its end. */
const TRIED_MAX = 5

/** A smallest case has one row, so any fault in these would look as if the whole statement had no effect. */
const OF_ROWS = /^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|COPY|CREATE TABLE|CREATE SCHEMA|ATTACH)$/

/** The last statement comes first. Before it comes a BEGIN after which the subject says itself that no transaction is open. */
export function withoutEffect(
  { plan, subject }: Evidence,
  { mismatch, stepIndex }: Mismatch,
): readonly Hypothesis[] {
  // A tag or the state of a transaction says nothing of what the statements before it have done.
  if (!isOfRows(mismatch) && !['outcome', 'error-class', 'type'].includes(mismatch)) return []
  const acting = plan.steps.slice(0, stepIndex).flatMap((step, at) => {
    if (step.kind !== 'statement') return []
    const { sql } = step.statement
    const kind = statementKind(sql)
    const isIdle = kind === 'BEGIN' && subject.records[at]?.status === 'I'
    // An end state names the object that differs, which says more than that its statement has no effect.
    const isTried = stepIndex === undefined ? isIdle : !OF_ROWS.test(kind)
    // A stale plan gives the old type, too, although the ALTER has had its effect.
    if (mismatch === 'type' && kind !== 'SET') return []
    return isTried ? { at, session: step.session, sql, kind, isIdle } : []
  })
  return acting
    .slice(-TRIED_MAX)
    .reverse()
    .filter(({ at }) => !opensTransaction(subject, at))
    .sort((one, other) => Number(other.isIdle) - Number(one.isIdle))
    .flatMap(({ at, session, sql, kind, isIdle }) => {
      const isSecond = acting.some(
        (one) => one.at < at && one.sql === sql && one.session === session,
      )
      const name = /^\s*start\b/i.test(sql) ? 'START TRANSACTION' : kind
      const diagnosis = printNoEffect(name, isSecond)
      const proof = isIdle ? beginProof(sql) : undefined
      const alone = { diagnosis, plan: without(plan, [at]), proof }
      // A case that was not reduced may have many such statements, none of which has an effect.
      const all = acting.flatMap((one) =>
        one.kind === kind && one.isIdle === isIdle ? one.at : [],
      )
      if (all.length === 1 || all.at(-1) !== at) return alone
      const none = {
        diagnosis: printNoEffect(name),
        plan: without(plan, all),
        proof,
      }
      return [alone, none]
    })
}

function without(plan: Plan, indices: readonly number[]): Plan {
  const gone = new Set(indices)
  const steps = plan.steps.map((step, at) => (gone.has(at) ? nothingIn(step.session) : step))
  return { ...plan, steps }
}

/** Whether the subject reports an open transaction after this step and none before. Then the BEGIN has had an effect. */
function opensTransaction(subject: History, at: number): boolean {
  return subject.records[at]?.status === 'T' && statusBefore(subject, at) === 'I'
}
