import type { ClientEvent, ClientStatement } from '../../core/client.js'
import { isToldToRetry, RACE_SQLSTATES } from '../../core/error-class.js'
import type { History, StepRecord } from '../../core/history.js'
import { appendAll } from '../../core/long-lists.js'
import type { Outcome, Reply } from '../../core/outcome.js'
import { isNoAnswer } from '../../core/outcome.js'
import type { Plan, Step } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import { listPossibleErrorClasses } from '../../sql/sqlstate-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isInUnreportedTransaction } from '../../sql/unreported-transaction.js'
import { type Attempt, attemptsOf, newestOrder, ordersIn, type TellsOrder } from './attempts.js'
import { markFaultRejections } from './fault-rejections.js'
import { faultsOf } from './order.js'

/**
 * A step of the serial plan with the subject's result. `position` is that of the commit whose state
 * it reads.
 */
interface SerialStep {
  readonly step: Step
  readonly record: Omit<StepRecord, 'stepIndex'>
  readonly position: number | undefined
}

/**
 * Arranges the clients' transactions in commit order. If there is no usable order, only the steps
 * before the clients remain.
 */
export function serializeClients(plan: Plan, { records, clients = [] }: History) {
  const order = newestOrder(clients.flatMap(ordersIn))
  const groups = clients.map(markFaultRejections).map(attemptsOf)
  const faults = faultsOf(order, groups.flat())
  const starts = [...new Set(plan.clients?.map(({ at }) => at))].sort((a, b) => a - b)
  const leftOut = new Map<string, number>()
  const all: SerialStep[] = []
  for (const [index, at] of [0, ...starts].entries()) {
    if (index > 0 && (faults.length > 0 || !order)) break
    if (index > 0 && order)
      appendAll(all, serializeAttempts(groups[index - 1] ?? [], order, leftOut))
    appendAll(all, pairStepsWithRecords(plan, records.slice(at, starts[index])))
  }
  const { clients: _, ...rest } = plan
  const features = [...new Set([...plan.features, ...clients.flatMap(collectFactNotes)])]
  return {
    plan: { ...rest, steps: all.map(({ step }) => step), features },
    records: all.map(({ record }, stepIndex) => ({ ...record, stepIndex })),
    positions: all.map(({ position }) => position),
    faults,
    leftOut: [...leftOut].map(([because, count]) => ({ because, count })),
  }
}

function pairStepsWithRecords(
  { steps }: Plan,
  records: readonly StepRecord[],
): readonly SerialStep[] {
  return records.flatMap((record) => {
    const step = steps[record.stepIndex]
    return step ? [{ step, record, position: undefined }] : []
  })
}

function collectFactNotes(events: readonly ClientEvent[]): readonly string[] {
  return events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === 'fact' ? [event.note.what] : [],
  )
}

/** How much of an attempt is replayed. */
type ReplayExtent = 'wholly' | 'its reads' | { readonly not: string }

/** SQLSTATEs of a transaction that lost a conflict or was already aborted. */
const LOST_STATES = new Set([...RACE_SQLSTATES, '40P01', '25P02'])

/**
 * Orders the attempts by the position that they read, with each position's winner last. The writes
 * of an attempt that lost a conflict are not replayed.
 */
function serializeAttempts(
  attempts: readonly Attempt[],
  order: TellsOrder,
  leftOut: Map<string, number>,
): readonly SerialStep[] {
  const winners = findWinningAttempts(attempts, order)
  const leave = (because: string) => leftOut.set(because, (leftOut.get(because) ?? 0) + 1)
  return attempts
    .toSorted((a, b) => compareAttempts(a, b, winners))
    .flatMap((attempt) => {
      const how = decideReplayExtent(attempt, winners.has(attempt))
      if (typeof how === 'object') {
        leave(how.not)
        return []
      }
      if (how === 'wholly' && attempt.end === 'failed' && attempt.statements.some(isCommit)) {
        leave('a COMMIT that failed for a reason other than a conflict')
      }
      return buildTransactionSteps(attempt, how, winners.has(attempt))
    })
}

function findWinningAttempts(
  attempts: readonly Attempt[],
  { commits }: TellsOrder,
): ReadonlySet<Attempt> {
  const places = new Map(commits.map(({ key, position }) => [key, position]))
  return new Set(
    attempts.filter(({ write, end }) => {
      if (!write || end === 'failed' || end === 'rolled-back') return false
      return places.get(write.key) === write.position
    }),
  )
}

function compareAttempts(a: Attempt, b: Attempt, winners: ReadonlySet<Attempt>): number {
  const [left, right] = [a.position ?? -1, b.position ?? -1]
  if (left !== right) return left - right
  const won = Number(winners.has(a)) - Number(winners.has(b))
  return won === 0 ? Number(a.beganNs - b.beganNs) : won
}

function decideReplayExtent(attempt: Attempt, hasWon: boolean): ReplayExtent {
  if (attempt.position === undefined)
    return { not: 'transactions that ended before their first read' }
  if (hasWon) return 'wholly'
  if (attempt.statements.some(isUnanswered)) return { not: 'transactions with a missing response' }
  if (!attempt.write) return 'wholly'
  if (attempt.statements.some(isRejected)) return 'its reads'
  return attempt.end === 'failed' && !hasLostConflict(attempt) ? 'wholly' : 'its reads'
}

/** A cluster may reject any statement of a transaction, which must then have no effect. */
function isRejected({ rejection }: ClientStatement): boolean {
  return rejection === 'transient' || rejection === 'declared'
}

function isUnanswered({ outcomes }: ClientStatement): boolean {
  return outcomes.some(isNoAnswer)
}

function hasLostConflict({ statements }: Attempt): boolean {
  const last = statements.at(-1)?.outcomes.at(-1)
  if (last?.kind !== 'error') return true
  const isClass = last.errorClass === 'constraint' || last.errorClass === 'transaction'
  // If the endpoint does not distinguish error classes, clients rely on the message.
  const asksForRetry = listPossibleErrorClasses(last).length === 0 && isToldToRetry(last.message)
  return isClass || asksForRetry || LOST_STATES.has(last.sqlstate ?? '')
}

function isCommit({ statement: { sql } }: ClientStatement): boolean {
  return statementKind(sql) === 'COMMIT'
}

function buildTransactionSteps(
  attempt: Attempt,
  how: 'wholly' | 'its reads',
  hasWon: boolean,
): SerialStep[] {
  const { session, statements, readCount, endedNs, position = 0 } = attempt
  const replayed = how === 'wholly' ? statements.filter(isReplayed) : statements.slice(0, readCount)
  const rejectedAt = hasWon ? -1 : replayed.findIndex(isRejected)
  const sent = rejectedAt < 0 ? replayed : replayed.slice(0, rejectedAt)
  // A failed COMMIT is not replayed, because it must not succeed on the reference.
  function isReplayed(one: ClientStatement): boolean {
    return hasWon || attempt.write === undefined || !isCommit(one)
  }
  const steps = sent.map((one): SerialStep => {
    const { statement: text, ...reply } = one
    const record =
      hasWon && one === sent.at(-1) ? { ...reply, ...resolveCommitOutcome(reply) } : reply
    return { step: { kind: 'statement', session, statement: text }, record, position }
  })
  const isUntold = sent.reduce(
    (was, one) => isInUnreportedTransaction(was, one.statement.sql, one),
    false,
  )
  if (hasWon || (sent.at(-1)?.status === 'I' && !isUntold)) return steps
  const step: Step = { kind: 'statement', session, statement: statement('ROLLBACK') }
  // The client's own transaction ended with its failure, or with a ROLLBACK that is not part of the attempt.
  const record = { session, invokedNs: endedNs, completedNs: endedNs, ...ROLLED_BACK }
  return [...steps, { step, record, position }]
}

const ROLLED_BACK: Reply = {
  outcomes: [{ kind: 'done', affected: undefined, tag: 'ROLLBACK' }],
  status: 'I',
}

/** A COMMIT with an unknown outcome succeeded if its commit is in the order. */
function resolveCommitOutcome({ outcomes, status, rejection }: Reply): Reply {
  const isOpen = outcomes.at(-1)?.kind === 'unknown' || rejection === 'transient'
  if (!isOpen) return { outcomes, status }
  const committed: Outcome = { kind: 'done', affected: undefined, tag: 'COMMIT' }
  return { outcomes: [committed], status: 'I', rejection: undefined }
}
