import { DIAGNOSES, type Diagnosed, diagnoseNoEffect } from '../../../core/diagnosis.js'
import { type Evidence, type History, statusBefore } from '../../../core/history.js'
import {
  mapStatements,
  type Plan,
  planOfSessions,
  planOfStatements,
  statementsOf,
} from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { type Statement, statement } from '../../../core/statement.js'
import type { Limits } from '../../../core/target.js'
import type { Mismatch } from '../../../core/verdict.js'
import type { ExecutionObserver } from '../../../execute/execute.js'
import { changesSearchPath } from '../../../sql/setting.js'
import { isDml, isSelectOrDml } from '../../../sql/statement-classes.js'
import { statementKind } from '../../../sql/statement-kind.js'
import type { FoundMismatch } from '../../key/culprit.js'
import { buildNoOpStep } from './server-bugs.js'

/** A bug that the subject may have, with a plan that simulates it on the reference. */
export interface Hypothesis extends Diagnosed {
  readonly diagnosis: string
  readonly plan: Plan
  /**
   * Set if a different bug would give the same result: a probe to run on the subject, and a test of
   * whether its values confirm this bug.
   */
  readonly proof?: {
    readonly question: Plan
    readonly holds: (values: readonly (string | undefined)[]) => boolean
  }
  /**
   * A probe has already confirmed this bug, so error messages are not compared. They may differ in
   * qualified names.
   */
  readonly isProven?: boolean
  /** Performs extra actions on the reference while the plan runs. */
  readonly watch?: ExecutionObserver
}

/**
 * DuckDB takes its snapshot at the first statement that reads a database. A server may take it
 * early by sending its own query along with BEGIN.
 */
export function simulateSnapshotAtBegin(plan: Plan): readonly Hypothesis[] {
  const isBegin = ({ sql }: Statement) => statementKind(sql) === 'BEGIN'
  if (plan.sessions.length < 2 || !statementsOf(plan).some(isBegin)) return []
  const reading = (one: Statement) =>
    isBegin(one) && statement(`${one.sql}\n; FROM duckdb_tables()`)
  // Reading the catalog has other effects too, so the server must also miss a commit that follows BEGIN.
  const question = planOfSessions([
    ['a', 'CREATE TABLE t (i INTEGER)'],
    ['a', 'BEGIN'],
    ['b', 'INSERT INTO t VALUES (1)'],
    ['a', 'SELECT count(*) FROM t'],
    ['b', 'SELECT count(*) FROM t'],
  ])
  const proof: Hypothesis['proof'] = { question, holds: (counts) => counts.join() === '0,1' }
  return [{ diagnosis: DIAGNOSES.earlySnapshot, plan: mapStatements(plan, reading), proof }]
}

export function simulateCommitOnClose({ plan, subject }: Evidence): readonly Hypothesis[] {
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

/**
 * Checks that BEGIN really had no effect, since some servers open a transaction without reporting
 * it. Outside a transaction, each statement gets a different txid.
 */
function buildBeginProof(begin: string): Hypothesis['proof'] {
  const number = ['a', 'SELECT txid_current()::VARCHAR'] as const
  const question = planOfSessions([['a', begin], number, number])
  return { question, holds: ([one, other]) => one !== other }
}

/** A server may execute a statement once to describe its columns and again to fetch its rows. */
export function simulateDoubleExecution(plan: Plan, limits: Limits): readonly Hypothesis[] {
  const isMeant = ({ sql, delivery }: Statement) =>
    delivery !== 'simple' && isDml(statementKind(sql))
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
  const watch = sendBeforeStep(at, step, limits)
  const proof: Hypothesis['proof'] = { question, holds: ([count]) => count === '2' }
  return [{ diagnosis: DIAGNOSES.executedTwice, plan, watch, proof }]
}

export function simulateSharedSearchPath(
  { trial, mismatch }: FoundMismatch,
  limits: Limits,
): readonly Hypothesis[] {
  const { plan } = trial.evidence
  const { stepIndex = 0 } = mismatch
  const { session = '' } = plan.steps[stepIndex] ?? {}
  const steps = plan.steps.slice(0, stepIndex).filter((one) => one.session !== session)
  const moves = statementsOf({ ...plan, steps }).findLast(
    ({ sql }) => changesSearchPath(sql) && statementKind(sql) !== 'RESET',
  )
  const watch = moves && sendBeforeStep(stepIndex, { session, statement: moves }, limits)
  return watch ? [{ diagnosis: DIAGNOSES.searchPath, plan, watch }] : []
}

function sendBeforeStep(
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

/** The most statements to test a hypothesis on. Only an incompletely reduced case has more. */
const TRIED_MAX = 5

/**
 * Never diagnosed as having no effect: a minimal case has a single row, so any bug in these
 * statements would look like that.
 */
function isRowStatement(kind: string): boolean {
  return isSelectOrDml(kind) || /^(?:COPY|CREATE TABLE|CREATE SCHEMA|ATTACH)$/.test(kind)
}

/**
 * Hypothesizes that an earlier statement had no effect. Tries first any BEGIN after which the
 * subject reports no open transaction, then the other statements from last to first.
 */
export function simulateNoEffect(
  { plan, subject }: Evidence,
  { mismatch, stepIndex }: Mismatch,
): readonly Hypothesis[] {
  // A wrong command tag or transaction status says nothing about the effects of earlier statements.
  if (!isDataMismatch(mismatch) && !['outcome', 'error-class', 'type'].includes(mismatch)) return []
  const acting = plan.steps.slice(0, stepIndex).flatMap((step, at) => {
    if (step.kind !== 'statement') return []
    const { sql } = step.statement
    const kind = statementKind(sql)
    const isIdle = kind === 'BEGIN' && subject.records[at]?.status === 'I'
    // An end-state mismatch names the object that differs, which is more useful than "the statement
    // has no effect". A setting is no such object.
    const isTried = stepIndex === undefined ? isIdle || kind === 'SET' : !isRowStatement(kind)
    // A stale query plan also returns the old type, even though the ALTER took effect.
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
      const proof = isIdle ? buildBeginProof(sql) : buildRepeatProof(plan, at)
      const alone = {
        ...diagnoseNoEffect(name, isSecond),
        ignored: [sql],
        plan: replaceWithNoOps(plan, [at]),
        proof,
      }
      // An unreduced case may contain many statements of this kind, so also try removing all of them.
      const all = acting.flatMap((one) =>
        one.kind === kind && one.isIdle === isIdle ? one.at : [],
      )
      if (all.length === 1 || all.at(-1) !== at) return alone
      const none = {
        ...diagnoseNoEffect(name),
        ignored: acting.filter((one) => all.includes(one.at)).map((one) => one.sql),
        plan: replaceWithNoOps(plan, all),
        proof,
      }
      return [alone, none]
    })
}

/** Statements that fail the second time, because their object then exists or is gone. */
const FAILS_IF_REPEATED = /^(?:CREATE|DROP) /
const MAY_REPEAT = /\b(?:OR\s+REPLACE|IF\s+(?:NOT\s+)?EXISTS)\b/i

/** Checks that the subject accepts a CREATE or DROP twice. Otherwise the first one had its effect. */
function buildRepeatProof(plan: Plan, at: number): Hypothesis['proof'] {
  const step = plan.steps[at]
  if (step?.kind !== 'statement') return undefined
  const { sql } = step.statement
  if (!FAILS_IF_REPEATED.test(statementKind(sql)) || MAY_REPEAT.test(sql)) return undefined
  // A probe has no values if any step fails, so the steps that are meant to fail are left out.
  const before = plan.steps
    .slice(0, at)
    .filter((one) => one.kind !== 'statement' || (one.statement.expect ?? 'ok') === 'ok')
  const question = { ...plan, steps: [...before, step, step, buildNoOpStep(step.session)] }
  return { question, holds: (values) => values.length > 0 }
}

export function replaceWithNoOps(plan: Plan, indices: readonly number[]): Plan {
  const gone = new Set(indices)
  const steps = plan.steps.map((step, at) => (gone.has(at) ? buildNoOpStep(step.session) : step))
  return { ...plan, steps }
}

/**
 * Whether the subject reports an open transaction after this step but not before it, which shows
 * that the BEGIN took effect.
 */
function opensTransaction(subject: History, at: number): boolean {
  return subject.records[at]?.status === 'T' && statusBefore(subject, at) === 'I'
}
