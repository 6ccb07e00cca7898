import { isSuccess } from '../../model/outcome.js'
import { type Plan, planOfSessions, type Step } from '../../model/plan.js'
import { statement } from '../../model/statement.js'
import type { Target } from '../../model/target.js'
import { firstCell } from '../../targets/first-cell.js'
import { execute, type Sides, type TrialSettings } from '../../trial/trial.js'

/** A way in which a server fails to give each client a connection of its own. Whatever a session keeps is then wrong. */
interface ConnectionFault {
  readonly diagnosis: string
  readonly question: Plan
  /** What the queries of the question give with this fault, and with no fault of a single statement. */
  readonly sign: string
  /** The plan with which a healthy server acts as if it had the fault. Each step keeps its index. */
  readonly imitated: (plan: Plan) => Plan
}

export const CONNECTION_FAULTS: readonly ConnectionFault[] = [
  {
    diagnosis: 'all sessions share one connection',
    question: planOfSessions([
      ['a', 'CREATE TABLE t (i INTEGER)'],
      ['a', 'BEGIN'],
      ['b', 'INSERT INTO t VALUES (1)'],
      ['b', 'SELECT count(*) FROM t'],
      ['a', 'ROLLBACK'],
      ['b', 'SELECT count(*) FROM t'],
    ]),
    sign: '1,0',
    imitated: (plan) => inSessions(plan, () => 'all'),
  },
  {
    diagnosis: 'each statement runs on a new connection',
    question: planOfSessions([
      ['a', 'CREATE TEMP TABLE t (i INTEGER)'],
      ['a', 'SET VARIABLE answer = 42'],
      ['a', 'SELECT count(*) FROM duckdb_tables() WHERE temporary'],
      ['a', "SELECT count(getvariable('answer'))"],
      ['a', 'RESET VARIABLE answer'],
      ['a', 'DROP TABLE IF EXISTS t'],
    ]),
    sign: '0,0',
    imitated: (plan) => inSessions(plan, (at) => `s${at}`),
  },
]

const ASKED = new WeakMap<Target, ConnectionFault | undefined>()

/** Asks a subject once which of them it has. Throws TargetLost and Interrupted. */
export async function connectionFaultOf(
  { subject, profile }: Sides,
  settings: TrialSettings,
): Promise<ConnectionFault | undefined> {
  if (ASKED.has(subject) || !profile.capabilities.has('multi-session')) return ASKED.get(subject)
  let found: ConnectionFault | undefined
  for (const fault of CONNECTION_FAULTS)
    if (!found && (await valuesOf(fault.question, subject, settings)).join() === fault.sign)
      found = fault
  ASKED.set(subject, found)
  return found
}

/** The value of each SELECT of a question; none where a step fails. A connection that it loses is no finding. */
export async function valuesOf(question: Plan, subject: Target, settings: TrialSettings) {
  const quiet = { ...settings, onLost: undefined, onCut: undefined }
  const side = { scope: settings.nextScope(), settings: quiet, oracles: [], profile: undefined }
  const { records } = await execute(question, subject, side)
  if (!records.every(({ outcomes }) => outcomes.every(isSuccess))) return []
  return question.steps.flatMap((step, at) => {
    const isQuery = step.kind === 'statement' && step.statement.sql.startsWith('SELECT')
    return isQuery ? [firstCell(records[at]?.outcomes[0])] : []
  })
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
