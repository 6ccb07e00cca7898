import type { ClientEvent } from '../core/client.js'
import { clipLine } from '../core/clip.js'
import type { StepRecord } from '../core/history.js'
import type { AnyMismatch } from '../core/mismatch-code.js'
import { isNotListening, type Outcome } from '../core/outcome.js'
import type { Mismatch } from '../core/verdict.js'
import { statementKind } from '../sql/statement-kind.js'
import type { Described } from './describe.js'
import { latestOf } from './waits.js'

/** A statement, or a connection attempt if `sql` is absent. */
interface Request extends Pick<StepRecord, 'session' | 'invokedNs' | 'completedNs'> {
  readonly sql?: string
  readonly outcome: Outcome | undefined
}

const ENDS = 'the server exits under concurrent clients'
const CLOSES_ALL = 'the server closes every connection under concurrent clients'
const FREEZES = 'the server stops responding under concurrent clients'
const INVALIDATES = 'an internal error invalidates the database under concurrent clients'

const STATEMENTS_SHOWN_MAX = 8
const STATEMENT_LENGTH_MAX = 200

const CANNOT_CONNECT_NOW = '57P03'

/**
 * Detects that a server crashed or froze under concurrent clients. A lost connection alone is not
 * an outage, and neither is a rejected one, because the server may be full. `steps` are the plan's
 * own steps before and after the clients.
 */
export function outageIn(
  events: readonly ClientEvent[],
  nodeCount: number,
  steps: readonly StepRecord[] = [],
): Mismatch | undefined {
  const all = listRequests(events)
  const invalidated = findInvalidation(all)
  if (invalidated || hasNodeFault(events)) return invalidated
  const ofSteps = steps.map((step) => ({ ...step, outcome: step.outcomes.at(-1) }))
  const lastNs = latestOf([...all, ...ofSteps].filter(isAnswered).map((one) => one.completedNs))
  // A full server keeps its sessions and responds again later. A cluster node may have been down
  // before the case started.
  const sinceNs = all.find(isUnanswered)?.completedNs ?? (nodeCount === 1 && lastNs)
  const down =
    (sinceNs && all.find((one) => isDown(one) && one.completedNs > sinceNs)) ||
    // The server may be back before any client logs in again.
    all.find(({ outcome }) => outcome?.kind === 'unknown' && outcome.isServerDown)
  if (down) return buildOutageMismatch('crash', { code: 'outage-exit', summary: ENDS }, down, all)
  const silent = all.filter((one) => one.completedNs > lastNs)
  const login = silent.find((one) => isLogin(one) && one.invokedNs > lastNs)
  if (!login || !silent.some(isUnanswered)) return undefined
  // A proxy in front of a dead server accepts connections and then closes them.
  return silent.some(({ outcome }) => outcome?.kind === 'unknown' && outcome.reason === 'timeout')
    ? buildOutageMismatch('hang', { code: 'outage-freeze', summary: FREEZES }, login, all)
    : buildOutageMismatch('crash', { code: 'outage-disconnect', summary: CLOSES_ALL }, login, all)
}

export function hasNodeFault(events: readonly ClientEvent[]): boolean {
  return events.some((event) => event.kind === 'fault' && event.action !== 'cut')
}

/** Whether a mismatch concerns the whole server rather than one statement's result. */
export function isOutage(mismatch: AnyMismatch): boolean {
  return mismatch.code?.startsWith('outage-') === true
}

/** Lists the kinds of the statements that were sent and got no response. */
export function listKindsInFlight(events: readonly ClientEvent[]): readonly string[] {
  const unanswered = listRequests(events).filter((one) => isUnanswered(one) && isSent(one))
  return [...new Set(unanswered.map(({ sql = '' }) => statementKind(sql)))].sort()
}

/** Lists the clients' requests, except those that goldeneye itself aborted. */
function listRequests(events: readonly ClientEvent[]): readonly Request[] {
  const cutsNs = events.flatMap((event) => (event.kind === 'fault' ? event.invokedNs : []))
  return events.flatMap((event): readonly Request[] => {
    if (event.kind !== 'statement' && event.kind !== 'connection') return []
    const { session, invokedNs, completedNs } = event
    const [sql, outcome] =
      event.kind === 'statement'
        ? [event.statement.sql, event.outcomes.at(-1)]
        : [undefined, event.outcome]
    const isOwn =
      outcome?.kind === 'unknown' &&
      !outcome.isInvalidated &&
      (outcome.isCut || cutsNs.some((ns) => invokedNs <= ns && ns <= completedNs))
    return isOwn ? [] : [{ session, invokedNs, completedNs, sql, outcome }]
  })
}

/**
 * Finds the statement that invalidated the database. The other clients only learn that it was
 * invalidated earlier.
 */
function findInvalidation(all: readonly Request[]): Mismatch | undefined {
  const cause = all.find(
    ({ outcome }) =>
      outcome?.kind === 'unknown' && outcome.isInvalidated && outcome.isSent !== false,
  )
  const error = cause && getFailureDetail(cause).replace(/^.*? Error: /, '')
  const summary = `${INVALIDATES}: ${error}`
  return (
    cause &&
    buildOutageMismatch(
      'crash',
      { code: 'outage-invalidated', facts: { detail: error }, summary },
      cause,
      all,
    )
  )
}

function isAnswered(request: Request): boolean {
  return request.outcome !== undefined && request.outcome.kind !== 'unknown' && !isDown(request)
}

function isUnanswered(request: Request): boolean {
  return request.outcome?.kind === 'unknown' && !isLogin(request)
}

function isSent({ outcome }: Request): boolean {
  return outcome?.kind !== 'unknown' || outcome.isSent !== false || outcome.isInvalidated === true
}

function isLogin({ sql, outcome }: Request): boolean {
  return sql === undefined || (outcome?.kind === 'unknown' && outcome.isOpened === false)
}

function isDown({ outcome }: Request): boolean {
  if (outcome?.kind === 'error') return outcome.sqlstate === CANNOT_CONNECT_NOW
  return outcome?.kind === 'unknown' && isNotListening(outcome.detail)
}

function getFailureDetail({ outcome }: Request): string {
  if (outcome?.kind === 'error') return outcome.message
  return outcome?.kind === 'unknown' ? outcome.detail : ''
}

/**
 * Builds the mismatch. It lists each session's last statement before `proof` if that went
 * unanswered, because one of them is the likely cause.
 */
function buildOutageMismatch(
  mismatch: 'crash' | 'hang',
  described: Described,
  proof: Request,
  all: readonly Request[],
): Mismatch {
  const before = all.filter((one) => isSent(one) && one.invokedNs < proof.completedNs)
  const last = new Map([proof, ...before].map((one) => [one.session, one]))
  const running = [...last.values()].filter(isUnanswered).slice(0, STATEMENTS_SHOWN_MAX)
  const lines = running.map(
    ({ session, sql = '' }) => `${session} was running ${clipLine(sql, STATEMENT_LENGTH_MAX)}`,
  )
  return {
    kind: 'mismatch',
    mismatch,
    stepIndex: undefined,
    ...described,
    ignored: [],
    reference: 'the server keeps responding',
    subject: [getFailureDetail(proof), ...lines].join('\n'),
  }
}
