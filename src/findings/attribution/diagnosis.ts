import type { ExecutionObserver } from '../../execute/execute.js'
import { DIAGNOSES } from '../../model/diagnoses.js'
import { isOfRows } from '../../model/gravity.js'
import { type Evidence, type History, type StepRecord, statusBefore } from '../../model/history.js'
import { type Plan, planOfSessions, planOfStatements, statementsOf } from '../../model/plan.js'
import { type Statement, statement } from '../../model/statement.js'
import type { Limits } from '../../model/target.js'
import type { Mismatch } from '../../model/verdict.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import { execute, type Sides, type TrialSettings } from '../../trial/trial.js'
import { type CaseDifference, differencesIn } from '../differences.js'
import { type DifferenceKey, isOfReporting } from '../identity/difference-key.js'
import type { FoundMismatch } from '../identity/signature.js'
import type { Investigation } from '../investigate/investigate.js'
import { olderTransaction } from './older-transaction.js'
import { changedParameters } from './parameters.js'
import { nothingIn, serverFaultsIn, valuesOf } from './server-faults.js'

/** A fault that the subject may have, and the plan with which the reference acts as if it had it. */
export interface Hypothesis {
  readonly diagnosis: string
  readonly plan: Plan
  /** Where another fault gives the same answer: a question to the subject, and whether its values show this one. */
  readonly proof?: {
    readonly question: Plan
    readonly holds: (values: readonly (string | undefined)[]) => boolean
  }
  /** What happens on the reference beside the plan. */
  readonly watch?: ExecutionObserver
}

/** Names a fault that looks different in every statement that shows it. Throws TargetLost and Interrupted. */
export async function diagnosisOf(
  found: FoundMismatch,
  sides: Sides,
  settings: TrialSettings,
  isExplained?: Investigation['isExplained'],
): Promise<string | undefined> {
  const { evidence } = found.trial
  if (isAbsent(sides.reference.facts) || evidence.concurrent) return undefined
  if (isTakenForKeyword(evidence)) return DIAGNOSES.keyword
  if (isInOtherSchema(found)) return 'an earlier SET search_path has no effect'
  if (isInherited(evidence)) return DIAGNOSES.inherited
  return imitatedFault(found, sides, { settings, isExplained })
}

/**
 * The first fault with which the reference answers as the subject did: sessions have no connection of their own, a parameter is
 * changed, or an earlier statement has no effect.
 */
export async function imitatedFault(
  found: FoundMismatch,
  sides: Sides,
  { settings, isExplained = () => false }: Pick<Investigation, 'settings' | 'isExplained'>,
  isTried: (diagnosis: string) => boolean = () => true,
): Promise<string | undefined> {
  const { reference, subject, profile } = sides
  const { evidence } = found.trial
  const faults = await serverFaultsIn(evidence.plan, sides, settings)
  const older = olderTransaction(evidence, settings)
  for (const { diagnosis, plan, proof, watch } of [
    ...faults.map((one): Hypothesis => ({ ...one, plan: one.imitated(evidence.plan) })),
    ...(older
      ? [{ diagnosis: DIAGNOSES.olderTransaction, plan: evidence.plan, watch: older }]
      : []),
    ...(await changedParameters(evidence.plan, { sides, settings }, isTried)),
    ...executedTwice(evidence.plan, settings),
    ...movedByOther(found, settings),
    ...committingAtClose(evidence),
    ...snapshotAtBegin(evidence.plan),
    ...withoutEffect(evidence, found.mismatch),
  ]) {
    if (!isTried(diagnosis)) continue
    if (proof && !proof.holds(await valuesOf(proof.question, subject, settings))) continue
    const side = { scope: settings.nextScope(), settings, oracles: [found.oracle], profile, watch }
    const history = await execute(plan, reference, side)
    // A fault that its own question has shown needs no more proof, and its errors may name what goldeneye has qualified.
    const isProven = faults.some((one) => one.diagnosis === diagnosis)
    if (
      isAsSubject(history, found, sides, isExplained) &&
      (isProven || hasSameError(history, found))
    )
      return diagnosis
  }
  return undefined
}

/**
 * The subject's error, if the reference gives it only beside an older transaction. It proves nothing then, and on a busy server it
 * comes and goes. Wrong rows are a fault even so.
 */
export async function errorByOtherClient(
  found: FoundMismatch,
  { reference, profile }: Sides,
  settings: TrialSettings,
): Promise<string | undefined> {
  const { evidence } = found.trial
  const { stepIndex = -1 } = found.mismatch
  const watch = olderTransaction(evidence, settings)
  if (!watch || errorIn(evidence.subject.records[stepIndex]) === undefined) return undefined
  const side = { scope: settings.nextScope(), settings, oracles: [], profile, watch }
  const history = await execute(evidence.plan, reference, side)
  const [alone, beside] = [evidence.reference, history].map(({ records }) =>
    errorIn(records[stepIndex]),
  )
  const isRefusal = history.records[stepIndex]?.outcomes.some(
    (one) => one.kind === 'error' && ['transaction', 'constraint'].includes(one.errorClass),
  )
  return isRefusal && beside !== alone && hasSameError(history, found) ? beside : undefined
}

/** A server that searches the text for `begin` finds it in DuckLake's column `begin_snapshot`, and says so in the command tag. */
function isTakenForKeyword({ plan, subject }: Evidence): boolean {
  return plan.steps.some((step, at) => {
    const answer = subject.records[at]?.outcomes[0]
    if (step.kind !== 'statement' || answer?.kind !== 'done') return false
    const [{ sql }, { tag = '' }] = [step.statement, answer]
    const isCommand = splitStatements(sql).some(({ text }) =>
      OF_TRANSACTION.test(statementKind(text)),
    )
    return !isCommand && OF_TRANSACTION.test(tag) && sql.toUpperCase().includes(tag)
  })
}

const OF_TRANSACTION = /^(?:BEGIN|COMMIT|ROLLBACK)$/

/** Every session begins with a SET search_path, which is in no plan. */
function isInOtherSchema({ trial, mismatch }: FoundMismatch): boolean {
  const [only, ...more] = statementsOf(trial.evidence.plan)
  const isAsked = more.length === 0 && /^SELECT current_schema(?:\(\))?$/i.test(only?.sql ?? '')
  return isAsked && mismatch.mismatch === 'value' && !mismatch.subject.includes('${schema}')
}

/** A pool that does not reset its connections has the table from an earlier run, so the smallest case does not show where it came from. */
function isInherited({ plan, subject }: Evidence): boolean {
  const [first] = statementsOf(plan)
  const isMade = first?.delivery === 'simple' && /^CREATE TEMP\w* TABLE [^;]*$/i.test(first.sql)
  return isMade && /already exists/.test(errorIn(subject.records[0]) ?? '')
}

/** DuckDB takes the snapshot at the first statement that reads a database. A server may send one of its own with BEGIN. */
function snapshotAtBegin(plan: Plan): readonly Hypothesis[] {
  const steps = plan.steps.map((step) => {
    if (step.kind !== 'statement' || statementKind(step.statement.sql) !== 'BEGIN') return step
    return { ...step, statement: statement(`${step.statement.sql}\n; FROM duckdb_tables()`) }
  })
  const isTried = plan.sessions.length > 1 && steps.some((step, at) => step !== plan.steps[at])
  return isTried ? [{ diagnosis: DIAGNOSES.earlySnapshot, plan: { ...plan, steps } }] : []
}

function committingAtClose({ plan, subject }: Evidence): readonly Hypothesis[] {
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
function executedTwice(plan: Plan, limits: Limits): readonly Hypothesis[] {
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

function movedByOther({ trial, mismatch }: FoundMismatch, limits: Limits): readonly Hypothesis[] {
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
function withoutEffect(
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
      const diagnosis = `${isSecond ? 'a second' : 'an earlier'} ${name} has no effect`
      const proof = isIdle ? beginProof(sql) : undefined
      const alone = { diagnosis, plan: without(plan, [at]), proof }
      // A case that was not reduced may have many such statements, none of which has an effect.
      const all = acting.flatMap((one) =>
        one.kind === kind && one.isIdle === isIdle ? one.at : [],
      )
      if (all.length === 1 || all.at(-1) !== at) return alone
      const none = {
        diagnosis: `an earlier ${name} has no effect`,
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

/** Whether the mismatch is gone with this answer or end state of the reference, and what is left is only in how the subject reports, or has a known cause. */
function isAsSubject(
  { records, state }: History,
  { trial: { evidence }, oracle, mismatch: { mismatch, summary, stepIndex = -1 } }: FoundMismatch,
  { profile }: Sides,
  isExplained: (one: CaseDifference) => boolean,
): boolean {
  const [answer, own] = [records[stepIndex], evidence.subject.records[stepIndex]]
  // A server may keep the status for each client, whatever connection it uses.
  const status = mismatch === 'status' ? answer?.status : own?.status
  const changed =
    answer && own
      ? {
          records: evidence.reference.records.with(stepIndex, {
            ...answer,
            session: own.session,
            status,
          }),
        }
      : { state }
  const asIf = { ...evidence, reference: { ...evidence.reference, ...changed } }
  const verdict = oracle.judge(asIf, profile)
  const { all, blockedAt } = differencesIn(
    { evidence: asIf, verdicts: [{ oracle, verdict }] },
    profile,
  )
  // A server that closes the connection at every error does so at the one that the fault has caused, too.
  const isAsError =
    mismatch === 'crash' && errorIn(evidence.reference.records[stepIndex]) === undefined
  // One that sends wrong SQLSTATEs does so for that error, too.
  const isOther = ({ kind, fault }: DifferenceKey) =>
    kind !== mismatch ||
    (kind === 'error-class' && fault !== undefined && !summary.includes('SQLSTATE'))
  const isAlike = all.every(
    (one) => (isAsError || isOther(one.key)) && (isOfReporting(one.key) || isExplained(one)),
  )
  return isAlike && (isAsError || blockedAt === undefined) && verdict.kind !== 'inconclusive'
}

/** Two errors of one class may say the opposite: that there is no transaction, and that it is aborted. */
function hasSameError(
  asIf: History,
  { trial, mismatch: { stepIndex = -1 } }: FoundMismatch,
): boolean {
  const [right, said] = [asIf, trial.evidence.subject].map(({ records }) =>
    errorIn(records[stepIndex]),
  )
  return right === undefined || said?.includes(right) === true
}

/**
 * The first line of the error, without its class, which a server may put in its own words. A missing object is described otherwise
 * where goldeneye has qualified its name.
 */
function errorIn(record: StepRecord | undefined): string | undefined {
  const outcome = record?.outcomes.at(-1)
  if (outcome?.kind !== 'error') return undefined
  const [line = ''] = outcome.message.split('\n', 1)
  return line.replace(/^[\w ]+ Error: /, '').replace(/"?(\w+)"?( does not exist).*/, '$1$2')
}
