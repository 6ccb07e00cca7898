import { isSuccess, type Outcome } from '../../model/outcome.js'
import { type Plan, planOfSessions, type Step } from '../../model/plan.js'
import { statement } from '../../model/statement.js'
import type { Target } from '../../model/target.js'
import { execute, type TrialSettings } from '../../trial/trial.js'

/** A way in which a server fails to give each client a connection of its own. Whatever a session keeps is then wrong. */
export interface ConnectionFault {
  readonly diagnosis: string
  /** Its first query has no row with this fault, and one with any fault of a single statement. */
  readonly question: Plan
  /** The plan with which a healthy server acts as if it had the fault. Each step keeps its index. */
  readonly imitated: (plan: Plan) => Plan
}

export const SHARED_CONNECTION: ConnectionFault = {
  diagnosis: 'all sessions share one connection',
  question: planOfSessions([
    ['a', 'CREATE TABLE t (i INTEGER)'],
    ['a', 'BEGIN'],
    ['b', 'INSERT INTO t VALUES (1)'],
    ['a', 'ROLLBACK'],
    ['b', 'SELECT i FROM t'],
  ]),
  imitated: (plan) => inSessions(plan, () => 'all'),
}

const NEW_CONNECTION: ConnectionFault = {
  diagnosis: 'each statement runs on a new connection',
  question: planOfSessions([
    ['a', 'CREATE TEMP TABLE t (i INTEGER)'],
    ['a', 'SET VARIABLE answer = 42'],
    [
      'a',
      "SELECT 1 WHERE getvariable('answer') = 42 OR EXISTS (FROM duckdb_tables() WHERE temporary)",
    ],
    ['a', 'RESET VARIABLE answer'],
    ['a', 'DROP TABLE t'],
  ]),
  imitated: (plan) => inSessions(plan, (at) => `s${at}`),
}

export const CONNECTION_FAULTS = [SHARED_CONNECTION, NEW_CONNECTION]

const ASKED = new WeakMap<Target, ConnectionFault | undefined>()

/** Asks a subject once which of them it has. Throws TargetLost and Interrupted. */
export async function connectionFaultOf(
  subject: Target,
  settings: TrialSettings,
): Promise<ConnectionFault | undefined> {
  if (!ASKED.has(subject)) ASKED.set(subject, await firstFault(subject, settings))
  return ASKED.get(subject)
}

async function firstFault(subject: Target, settings: TrialSettings) {
  for (const fault of CONNECTION_FAULTS) {
    const side = { scope: settings.nextScope(), settings, oracles: [], profile: undefined }
    const { records } = await execute(fault.question, subject, side)
    const at = fault.question.steps.findIndex(isQuery)
    if (endsEmpty(records.slice(0, at + 1).flatMap(({ outcomes }) => outcomes))) return fault
  }
  return undefined
}

function isQuery(step: Step): boolean {
  return step.kind === 'statement' && step.statement.sql.startsWith('SELECT')
}

function endsEmpty(outcomes: readonly Outcome[]): boolean {
  const last = outcomes.at(-1)
  return outcomes.every(isSuccess) && last?.kind === 'rows' && last.rows.length === 0
}

function inSessions(plan: Plan, sessionAt: (stepIndex: number) => string): Plan {
  const steps = plan.steps.map((step, at) => ({
    ...(step.kind === 'statement' ? step : nothingIn(step.session)),
    session: sessionAt(at),
  }))
  const names = new Set(steps.map(({ session }) => session))
  return { ...plan, steps, sessions: [...names].map((name) => ({ name, node: 'leader' })) }
}

/** Stands for a step that is left out, so that the others keep their places. */
export function nothingIn(session: string): Step {
  return { kind: 'statement', session, statement: statement('SELECT 0') }
}
