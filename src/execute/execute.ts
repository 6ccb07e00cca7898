import { setTimeout as pause } from 'node:timers/promises'
import type { Check } from '../core/check.js'
import { Interrupted, unreachable } from '../core/errors.js'
import type { FaultStep } from '../core/fault-kinds.js'
import { hasFaultSteps } from '../core/fault-step.js'
import type { History, StepRecord } from '../core/history.js'
import { LIVENESS_CHECK, LIVENESS_PAUSE_MS } from '../core/liveness-check.js'
import type { Reply } from '../core/outcome.js'
import type { Plan, Step } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import { IN_PROCESS, type Limits, type Scope, type Session, type Target } from '../core/target.js'
import { splitStatements } from '../sql/split.js'
import { isAbsent } from '../targets/absent.js'
import { type AllowedRowsOptions, findAllowedRows } from './allowed-rows.js'
import { BlockedWriters, listWaitersAfter } from './blocked-writers.js'
import { sendWithCatalogLookup } from './catalog-queries.js'
import { Checks } from './checks.js'
import { ClientGroups, type ClientOptions, listSelfConnectingSessions } from './client-groups.js'
import type { PostgresEmulation } from './dialect-session.js'
import { type EarlierReads, EarlierStates, type Reading } from './earlier-states.js'
import { isLostCommit, isLostRead } from './ends-connection.js'
import { withholdAfterFailedSetup } from './failed-setup.js'
import { FaultSteps } from './fault-steps/fault-steps.js'
import { Lookahead } from './lookahead.js'
import { Losses } from './losses.js'
import { CLOSED, OpenSessions } from './open-sessions.js'
import { EMPTY_REPLY, withhold } from './replies.js'
import { withholdOutsideScratch } from './scratch-only.js'
import { dropRows, usesSecrets } from './secret-rows.js'
import { type ReplyJudge, StaleReplies } from './stale-replies.js'
import { limitStep } from './step-limits.js'
import { attachesDatabases, pickNodeNumber } from './turn.js'
import { sendInWorkingMode } from './working-mode.js'

export interface Execution extends PostgresEmulation, AllowedRowsOptions, ClientOptions {
  readonly scope: Scope
  /** When `limits.signal` is aborted, no further step is sent and Interrupted is thrown. */
  readonly limits: Limits
  readonly readState: boolean
  /** What is read within the plan, if `readState` is set. */
  readonly earlierReads?: EarlierReads
  /** Sends no further step once a read has found the nodes different. The history then has fewer records than the plan has steps. */
  readonly endsAtDifference?: boolean
  /** The steps that are not sent, because the reference could not finish them. */
  readonly withheldSteps?: readonly number[]
  /** The reference's records, which limit how many pages a read requests. */
  readonly expected?: readonly StepRecord[]
  /** If set, a node that has never lagged is not waited for. The execution then ends before a stale reply. */
  readonly replyJudge?: ReplyJudge
  /** See `Limits.awaitResponse`. It applies only to the step for which the whole case is waiting. */
  readonly awaitResponse?: Limits['awaitResponse']
  /** The reference's records. If set, steps are not sent once the setup that they need has failed. */
  readonly expectedSetup?: readonly StepRecord[]
  /** Opens the sessions one at a time, so that a race between logins cannot change the results. */
  readonly opensInOrder?: boolean
  /** Set for the subject only, so that a reference server never gets an invalid message. */
  readonly runsProtocolTests?: boolean
  /** Set for the subject only. A reference loses the same sessions, but none of its nodes fails. */
  readonly injectsFaults?: boolean
  readonly watch?: ExecutionObserver
  readonly checks?: readonly Check[]
  /** Called as soon as the plan loses a connection, with the records so far. */
  readonly onLost?: (lost: LostConnection) => void
  /** Called after each step, because a server may respond and then exit a moment later. */
  readonly onStep?: (progress: PlanProgress) => void
  /** Called if `limits.signal` is aborted before a statement is answered. */
  readonly onCut?: (lost: LostConnection) => void
}

export interface PlanProgress {
  readonly plan: Plan
  readonly records: readonly StepRecord[]
  /** The reads within the plan. Later ones are added to this array. */
  readonly readings?: readonly Reading[]
}

/** A connection that was lost while a plan used it. The last record belongs to the statement that lost it. */
export type LostConnection = PlanProgress

/** Observes the execution of a plan on one target. An error that it throws ends the execution. */
export interface ExecutionObserver {
  /** Set if `before` only reports progress. The target may then already be running later steps. */
  readonly isPassive?: boolean
  /** Awaited before each step, and once after the last one while every session is still open. */
  readonly before: (moment: ExecutionState) => void | Promise<void>
  /** Called for every statement that a client sends. */
  readonly sends?: () => void
  /** Called instead of `clean` after all sessions are closed, to keep what the plan created. */
  readonly keep?: (target: Target, scope: Scope) => Promise<void>
  /** Called once, however the execution ends. */
  readonly ended?: () => void
}

export interface ExecutionState {
  readonly target: Target
  readonly scope: Scope
  /** The records so far. Their count is the index of the next step. */
  readonly records: readonly StepRecord[]
  readonly readings?: PlanProgress['readings']
  readonly sessions: ReadonlyMap<string, Session>
}

/**
 * Executes a plan on one target and records the results without judging them. Everything that the
 * plan created is dropped afterwards, even if the execution was cut short. Throws Interrupted, or
 * TargetLost if the target becomes unusable.
 */
export async function executePlan(
  plan: Plan,
  target: Target,
  execution: Execution,
): Promise<History> {
  const scope = {
    stoppedNodes: target.health?.stoppedNodes,
    ...execution.scope,
    turn: pickNodeNumber(plan, target),
    ...(plan.clients && { hasClients: true }),
    ...(target.facts.topology?.databases && attachesDatabases(plan) && { hasDatabases: true }),
  }
  try {
    return await executeInScope(plan, target, { ...execution, scope })
  } finally {
    execution.watch?.ended?.()
  }
}

async function executeInScope(plan: Plan, target: Target, execution: Execution): Promise<History> {
  await target.reset(execution.scope)
  await target.log?.ready()
  try {
    const { readState, stateOptions = {}, earlierReads } = execution
    // A lake's audit reads every snapshot afterward, when its storage is certain to be up.
    const lake = hasFaultSteps(plan) ? target.lake : undefined
    const readsEarlier = readState && earlierReads && !plan.clients && !lake
    const earlier = readsEarlier ? new EarlierStates(stateOptions, earlierReads) : undefined
    const sessions = new OpenSessions(target, plan.sessions, execution.scope)
    const done = await executeIn(sessions, plan, execution, earlier).finally(() =>
      sessions.closeAll(),
    )
    const finalOptions = { ...stateOptions, differedEarlier: earlier?.differedEarlier }
    const final = readState ? await target.state(execution.scope, finalOptions) : []
    const { state, ...points } = earlier?.finish(final) ?? { state: final }
    const lakeReads = await lake?.audit(execution.scope, execution.limits, stateOptions)
    return {
      target: target.facts,
      ...done,
      ...(lakeReads && { lakeReads }),
      ...points,
      state: usesSecrets(plan) ? state.map(dropRows) : state,
    }
  } finally {
    const keep = execution.watch?.keep
    await (keep ? keep(target, execution.scope) : target.clean(execution.scope))
  }
}

/** Executes the steps of a plan in sessions that stay open afterwards. */
export async function executeIn(
  sessions: OpenSessions,
  plan: Plan,
  execution: Execution,
  earlier?: EarlierStates,
) {
  const faults = new FaultSteps(plan, { ...execution, sessions, earlier })
  try {
    const done = await executeEachStep(sessions, plan, execution, { faults, earlier })
    await faults.finish()
    return { ...done, ...(faults.records.length > 0 && { faults: faults.records }) }
  } finally {
    await faults.abort()
  }
}

async function executeEachStep(
  sessions: OpenSessions,
  plan: Plan,
  execution: Execution,
  { faults, earlier }: { readonly faults: FaultSteps; readonly earlier?: EarlierStates },
) {
  const { target } = sessions
  const checks = new Checks(execution.checks ?? [], execution)
  const losses = new Losses(execution.onLost)
  const stale = new StaleReplies(execution.replyJudge)
  await sessions.openAll(
    listSelfConnectingSessions(plan, execution.programs),
    execution.opensInOrder,
  )
  const records: StepRecord[] = []
  const progress = { plan, records, readings: earlier?.readings }
  const groups = new ClientGroups(plan, { sessions, losses }, execution)
  const { withheldSteps = [], expectedSetup } = execution
  const isStop = (at: number): boolean => faults.isReadDue(at) || withheldSteps.includes(at)
  const lookahead = new Lookahead(plan, { ...execution, sessions, checks, isStop })
  const mayBatch = !target.writersWait && (!execution.watch || execution.watch.isPassive)
  const send = async (index: number) =>
    (withheldSteps.includes(index) ? WITHHELD : undefined) ??
    (expectedSetup && !lookahead.isAnnounced(index)
      ? withholdAfterFailedSetup(plan, index, { records, reference: expectedSetup })
      : undefined) ??
    // The absent reference answers nothing, so its USE never counts as a success.
    (isAbsent(target.facts)
      ? undefined
      : withholdOutsideScratch(plan, index, { records, facts: target.facts })) ??
    sendWithCatalogLookup({ plan, stepIndex: index, records }, async (step) =>
      step?.kind === 'fault'
        ? { ...EMPTY_REPLY, effect: await faults.execute(step, index) }
        : executeStep(step, sessions, limitStep(execution, index, records.length), {
            skipsWait: stale.maySkipWait(step && sessions.get(step.session)?.session),
            spell: (one) => lookahead.spell(index, one),
            expected: execution.expected?.[index]?.outcomes,
          }),
    )
  const ahead = new BlockedWriters(send, execution.nowNs)
  for (const [stepIndex, step] of plan.steps.entries()) {
    await groups.run(stepIndex)
    await notifyBetweenSteps(progress, sessions, execution)
    await stayIdle(step, target, execution)
    if (faults.isReadDue(stepIndex)) await faults.readDue(stepIndex)
    if (execution.endsAtDifference && earlier?.hasDiverged) break
    if (mayBatch) lookahead.announceAfter(records)
    if (target.writersWait) await ahead.start(listWaitersAfter(plan, stepIndex))
    const reply = await ahead.answer(stepIndex)
    const answered = { stepIndex, session: step.session, ...reply }
    if (await stale.examine(answered, records, sessions)) break
    if (step.kind === 'statement') sessions.answered(step.session, step.statement, reply)
    const allowed = await findAllowedRows(step, reply, {
      session: sessions.get(step.session),
      execution,
    })
    const reports = await target.log?.read()
    const seen = { ...(allowed && { allowed }), ...(reports && { reports }) }
    const record = { ...answered, ...seen }
    records.push(record)
    execution.onStep?.(progress)
    losses.look({ plan, records })
    if (isCut(reply, execution.limits)) execution.onCut?.({ plan, records })
    if (isLostRead(step, reply) && (await sessions.replace(step.session, execution.limits))) {
      records[stepIndex] = { ...record, isReopened: true }
      losses.isTold = false
    }
    // Reconnect as a real client would, to find out whether the commit was applied.
    if (isLostCommit(step, reply)) await sessions.reopen(step.session, execution.limits)
    await checks.ask(stepIndex, sessions)
  }
  await groups.run(plan.steps.length)
  if (records.length === plan.steps.length) await checks.ask(plan.steps.length, sessions)
  await notifyBetweenSteps(progress, sessions, execution)
  await readLastReports(records, target)
  return {
    records,
    ...(stale.found && { staleReply: stale.found }),
    ...(sessions.writes.size > 0 && { writes: sessions.writes, sessionNodes: sessions.nodes }),
    ...(sessions.retries > 0 && { retries: sessions.retries }),
    ...(checks.records.length > 0 && { checks: checks.records }),
    ...(plan.clients && { clients: groups.events, ownLoads: groups.loads }),
  }
}

/**
 * Attributes log reports that arrive after the last response to the statement that lost its
 * connection, or else to the last statement.
 */
async function readLastReports(records: StepRecord[], { log }: Target): Promise<void> {
  if (records.length === 0) return
  const reports = (await log?.read(true)) ?? []
  const lost = records.findIndex(({ outcomes }) => outcomes.some(({ kind }) => kind === 'unknown'))
  const at = lost < 0 ? records.length - 1 : lost
  const record = records[at]
  if (record && reports.length > 0)
    records[at] = { ...record, reports: [...(record.reports ?? []), ...reports] }
}

/** Runs between steps: notifies the observer, and throws if the run was interrupted. */
async function notifyBetweenSteps(
  { records, readings }: PlanProgress,
  open: OpenSessions,
  { watch, scope, limits }: Execution,
): Promise<void> {
  if (watch)
    await watch.before({ target: open.target, scope, records, readings, sessions: open.plain() })
  if (limits.signal?.aborted) throw new Interrupted()
}

/** Waits before a step with idle time. Standalone DuckDB has no timers, so only a server needs the wait. */
async function stayIdle(
  step: Step,
  { facts }: Target,
  { limits: { signal } }: Execution,
): Promise<void> {
  const idleMs = step.kind === 'statement' && step.statement.wire?.idleMs
  if (!idleMs || facts.address === IN_PROCESS || isAbsent(facts)) return
  await pause(idleMs, undefined, { signal }).catch(() => Promise.reject(new Interrupted()))
}

interface StepOptions extends Pick<Limits, 'skipsWait'> {
  readonly spell: (one: Statement) => Statement
  readonly expected?: Reply['outcomes']
}

async function executeStep(
  step: Exclude<Step, FaultStep> | undefined,
  sessions: OpenSessions,
  execution: Execution,
  { spell, expected, skipsWait }: StepOptions,
) {
  switch (step?.kind) {
    case undefined:
      return EMPTY_REPLY
    case 'open':
      await sessions.open(step.session)
      return EMPTY_REPLY
    case 'close':
      await sessions.close(step.session)
      return EMPTY_REPLY
    case 'cancel':
      await sessions.get(step.session)?.session.cancel()
      return EMPTY_REPLY
    case 'statement': {
      if (step.statement.sql === LIVENESS_CHECK) await pause(LIVENESS_PAUSE_MS)
      const session = sessions.get(step.session)
      if (!session) return CLOSED
      const limits = { ...execution.limits, skipsWait }
      const test = execution.runsProtocolTests && step.statement.protocolTest
      const protocolTest = test && (await session.session.testProtocol?.(test, execution.limits))
      const reply = keepReadableColumns(
        step.statement,
        await sendInWorkingMode(spell(step.statement), {
          send: (one) => session.send(one, { ...execution, limits }),
          before: session.status,
          expected,
        }),
      )
      return protocolTest ? { ...reply, protocolTest } : reply
    }
    default:
      return unreachable(step)
  }
}

/** A statement that ran must be compared, even if goldeneye cannot read one of its columns. */
function keepReadableColumns({ sql }: Statement, reply: Reply): Reply {
  const last = reply.outcomes.at(-1)
  if (last?.kind !== 'error' || !last.readable) return reply
  // The statements after it were not executed.
  if (reply.outcomes.length < splitStatements(sql).length) return reply
  return { ...reply, outcomes: reply.outcomes.with(-1, last.readable) }
}

function isCut({ outcomes }: Reply, { signal }: Limits): boolean {
  const last = outcomes.at(-1)
  const isLate = last?.kind === 'unknown' && last.reason === 'timeout' && last.isSent !== false
  return isLate && signal?.aborted === true
}

const WITHHELD = withhold('the reference could not finish it')
