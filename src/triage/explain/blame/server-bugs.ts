import { DIAGNOSES } from '../../../core/diagnosis.js'
import { isSuccess } from '../../../core/outcome.js'
import {
  mapStatements,
  type Plan,
  planOfSessions,
  type Step,
  statementsOf,
} from '../../../core/plan.js'
import type { Capability } from '../../../core/profile.js'
import { type Statement, statement } from '../../../core/statement.js'
import type { Target } from '../../../core/target.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { splitStatements } from '../../../sql/split.js'
import { getFirstCell } from '../../../targets/first-cell.js'

/** A server-wide bug that a short probe detects and that can corrupt any later result of a case. */
interface ServerBug {
  readonly diagnosis: string
  /** The capability that the probe requires. */
  readonly needs: Capability
  readonly mayShowIn: (plan: Plan) => boolean
  readonly question: Plan
  /**
   * The comma-separated values that the probe's queries return if the server has this bug. No bug
   * in a single statement produces them.
   */
  readonly sign: string
  /** Rewrites a plan so that a healthy server behaves as if it had the bug. Each step keeps its index. */
  readonly imitated: (plan: Plan) => Plan
}

const CONNECTION_BUG = {
  needs: 'multi-session',
  mayShowIn: ({ steps }: Plan) => steps.length > 1,
} as const

const SERVER_BUGS: readonly ServerBug[] = [
  {
    ...CONNECTION_BUG,
    diagnosis: DIAGNOSES.sharedConnection,
    question: planOfSessions([
      ['a', 'CREATE TABLE t (i INTEGER)'],
      ['a', 'BEGIN'],
      ['b', 'INSERT INTO t VALUES (1)'],
      ['b', 'SELECT count(*) FROM t'],
      ['a', 'ROLLBACK'],
      ['b', 'SELECT count(*) FROM t'],
    ]),
    sign: '1,0',
    imitated: (plan) => reassignSessions(plan, () => 'all'),
  },
  {
    ...CONNECTION_BUG,
    diagnosis: DIAGNOSES.newConnection,
    question: planOfSessions([
      ['a', 'CREATE TEMP TABLE t (i INTEGER)'],
      ['a', 'SET VARIABLE answer = 42'],
      ['a', 'SELECT count(*) FROM duckdb_tables() WHERE temporary'],
      ['a', "SELECT count(getvariable('answer'))"],
      ['a', 'RESET VARIABLE answer'],
      ['a', 'DROP TABLE IF EXISTS t'],
    ]),
    sign: '0,0',
    imitated: (plan) => reassignSessions(plan, (at) => `s${at}`),
  },
  definePartialExecutionBug(0, DIAGNOSES.onlyFirst, '1'),
  definePartialExecutionBug(-1, DIAGNOSES.onlyLast, '10'),
]

/**
 * A server that returns one result for a multi-statement query may still have executed every
 * statement, so the probe checks the table's rows.
 */
function definePartialExecutionBug(index: number, diagnosis: string, sign: string): ServerBug {
  const cut = (one: Statement) => {
    const all = one.delivery === 'simple' ? splitStatements(one.sql) : []
    return all.length > 1 && { ...one, sql: all.at(index)?.text ?? one.sql }
  }
  return {
    diagnosis,
    sign,
    needs: 'schemas',
    mayShowIn: (plan) => statementsOf(plan).some(cut),
    question: planOfSessions([
      ['a', 'CREATE TABLE t AS SELECT 0 AS i'],
      ['a', 'UPDATE t SET i = i + 1; UPDATE t SET i = i + 10'],
      ['a', 'SELECT i FROM t'],
    ]),
    imitated: (plan) => mapStatements(plan, cut),
  }
}

const PROBE_RESULTS = new WeakMap<Target, Map<ServerBug, boolean>>()

/**
 * Returns the subject's server-wide bugs that could affect a plan. Each probe runs once per target.
 * Throws TargetLost and Interrupted.
 */
export async function detectServerBugs(
  plan: Plan,
  { subject, profile }: Sides,
  settings: TrialSettings,
): Promise<readonly ServerBug[]> {
  const has = PROBE_RESULTS.getOrInsertComputed(subject, () => new Map<ServerBug, boolean>())
  const all = SERVER_BUGS.filter(
    (one) => profile.capabilities.has(one.needs) && one.mayShowIn(plan),
  )
  for (const fault of all.filter((one) => !has.has(one)))
    has.set(
      fault,
      (await runProbeForValues(fault.question, subject, settings)).join() === fault.sign,
    )
  return all.filter((one) => has.get(one))
}

/**
 * Runs a probe and returns the value of each SELECT, or an empty list if any step fails. A
 * connection lost here is not reported as a finding.
 */
export async function runProbeForValues(question: Plan, subject: Target, settings: TrialSettings) {
  const quiet = { ...settings, onLost: undefined, onCut: undefined }
  const side = { settings: quiet, oracles: [], profile: undefined }
  const { records } = await executeOnTarget(question, subject, side)
  if (!records.every(({ outcomes }) => outcomes.every(isSuccess))) return []
  return question.steps.flatMap((step, at) => {
    const isQuery = step.kind === 'statement' && step.statement.sql.startsWith('SELECT')
    return isQuery ? [getFirstCell(records[at]?.outcomes[0])] : []
  })
}

function reassignSessions(plan: Plan, sessionAt: (stepIndex: number) => string): Plan {
  const steps = plan.steps.map((step, at) => ({
    ...(step.kind === 'statement' ? step : buildNoOpStep(step.session)),
    session: sessionAt(at),
  }))
  const names = new Set(steps.map(({ session }) => session))
  return { ...plan, steps, sessions: [...names].map((name) => ({ name, node: 'leader' })) }
}

/** Returns a no-op to replace a removed step, so that the other steps keep their indices. */
export function buildNoOpStep(session: string): Step {
  return { kind: 'statement', session, statement: statement('SELECT 0') }
}
