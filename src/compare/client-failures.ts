import type { ClientEvent } from '../core/client.js'
import type { Expected, UnexpectedFailure } from '../core/expected-failure.js'
import { findFaultClient, hasFaultSteps } from '../core/fault-step.js'
import type { Concurrent } from '../core/history.js'
import { hasUnknownCommit, isInternalError } from '../core/outcome.js'
import type { Profile } from '../core/profile.js'
import type { Statement } from '../core/statement.js'
import type { TargetFacts } from '../core/target.js'
import type { Mismatch } from '../core/verdict.js'
import { findUnexpectedFailure } from '../sql/unexpected-failure.js'
import { compareOutcomes } from './compare-outcomes.js'
import { buildWrongOutcome } from './outcome-kinds.js'

type ClientRequest = Extract<ClientEvent, { readonly kind: 'statement' | 'connection' }>

export interface ClientFailure {
  readonly request: ClientRequest
  readonly outcome: UnexpectedFailure['outcome']
}

const OF_ANY_CLIENT: Expected = ['conflict', 'unsupported', hasUnknownCommit]
/** A cluster may elect a leader at any time, and a node may not have an object yet. */
const ON_CLUSTER: Expected = ['unavailable', 'catalog']
/** A server may turn a client away, for example when it is full. */
const OF_LOGIN: Expected = ['rejection', 'unavailable', 'timeout', 'closed']

/**
 * Lists the failures that concurrent clients have not declared. From the first injected fault on, only an internal
 * error is one, because a session may learn of a fault long after its repair.
 */
export function listClientFailures(
  { plan, clients }: Pick<Concurrent, 'plan' | 'clients'>,
  { topology }: TargetFacts,
): readonly ClientFailure[] {
  const events = clients.flat()
  const faults = events.filter((event) => event.kind === 'fault')
  // A fault is recorded only once it is complete.
  const mayBeUnrecorded = hasFaultSteps(plan) || findFaultClient(plan) !== undefined
  const calmUntilNs = faults[0]?.invokedNs ?? (mayBeUnrecorded ? 0n : Infinity)
  const isDamaged = faults.some(({ damage }) => damage)
  return events.flatMap((request) => {
    if (request.kind !== 'statement' && request.kind !== 'connection') return []
    const outcomes = request.kind === 'statement' ? request.outcomes : [request.outcome]
    const expected = [...listDeclared(request), ...(topology ? ON_CLUSTER : [])]
    const outcome = findUnexpectedFailure(outcomes, expected)
    const counts = request.completedNs < calmUntilNs || (isInternalError(outcome) && !isDamaged)
    return outcome && counts ? { request, outcome } : []
  })
}

function listDeclared(request: ClientRequest): Expected {
  if (request.kind === 'connection') return OF_LOGIN
  const { statement, rejection, expects = [] } = request
  return [...OF_ANY_CLIENT, ...expects, ...listOwn(statement), () => rejection !== undefined]
}

function listOwn({ expect = 'ok', wire }: Statement): Expected {
  const provoked = expect === 'ok' ? [] : [expect]
  return wire?.cancelAfterMs === undefined ? provoked : [...provoked, 'interrupt', 'closed']
}

/** Describes a failure that has no result of the reference to be compared with. */
export function describeUnexpectedFailure(
  outcome: UnexpectedFailure['outcome'],
  profile: Profile,
  stepIndex?: number,
): Mismatch {
  const done = { kind: 'done', affected: undefined } as const
  const compared = compareOutcomes(done, outcome, { comparison: ANY_ROWS, profile })
  const difference =
    compared.kind === 'different' ? compared.difference : buildWrongOutcome(done, outcome)
  const summary = outcome.kind === 'error' ? 'a valid statement fails' : difference.summary
  // Nothing says whether the request has a result set.
  const facts = { ...difference.facts, outcomes: { actual: difference.facts?.outcomes?.actual } }
  const sides = { summary, facts, reference: 'success' }
  return { kind: 'mismatch', ...difference, ...sides, stepIndex, ignored: [] }
}

const ANY_ROWS = { rows: 'none', because: 'there is no result' } as const
