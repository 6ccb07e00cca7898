import { describeOutcome, summarizeSides } from '../../compare/describe.js'
import type { ClientEvent, ClientStatement } from '../../core/client.js'
import { findFaultClient } from '../../core/fault-step.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import { isInternalError } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { type Mismatch, mismatchesIn, type Oracle, OUTAGE_ORACLE } from '../../core/verdict.js'
import { findLostOutcome } from '../ends-connection.js'
import type { Sides, Trial } from './trial-settings.js'
import { buildLossMismatch, unanswered } from './unanswered.js'

/** The requests that a plan's clients had completed when the plan was cut off, by group. */
export interface CutClients {
  readonly plan: Plan
  readonly clients: readonly (readonly ClientEvent[])[]
}

/**
 * Unfinished clients have no serial order to replay, so only what is wrong in any order is judged: the first
 * internal error or lost connection, or else a crash of the server.
 */
export function judgeCutClients(
  cut: CutClients,
  sides: Sides,
  oracles: readonly Oracle[],
): Trial | undefined {
  // A fault is recorded only once it is complete, so any lost connection may be its effect.
  const hasFaults = findFaultClient(cut.plan) !== undefined
  const sent = cut.clients.flat().filter((event) => event.kind === 'statement')
  const failed =
    sent.find(({ outcomes }) => outcomes.some(isInternalError)) ??
    (hasFaults ? undefined : sent.find(hasLostConnection))
  const evidence = buildEvidence(cut, sides, failed)
  if (failed) {
    const lost = { plan: evidence.plan, records: evidence.subject.records }
    const verdict = findInternalError(failed) ?? buildLossMismatch(lost, sides.profile)
    return { evidence, verdicts: [{ oracle: unanswered, verdict }] }
  }
  const oracle = oracles.find(({ name }) => name === OUTAGE_ORACLE)
  const [verdict] = oracle ? mismatchesIn(oracle.judge(evidence, sides.profile)) : []
  const isCrash = hasFaults ? verdict?.code === 'outage-invalidated' : verdict?.mismatch === 'crash'
  return oracle && verdict && isCrash ? { evidence, verdicts: [{ oracle, verdict }] } : undefined
}

/** A server may reject a login, and may close the connection after a cancel request or an invalid message. */
function hasLostConnection(event: ClientStatement): boolean {
  const lost = findLostOutcome(event)
  return lost !== undefined && lost.isSent !== false && !lost.isCut && !event.statement.wire
}

function findInternalError({ outcomes }: ClientStatement): Mismatch | undefined {
  const failure = outcomes.find(isInternalError)
  if (failure?.kind !== 'error') return undefined
  const [detail = ''] = failure.message.replace(/^.*? Error: /, '').split('\n')
  return {
    kind: 'mismatch',
    mismatch: 'invariant',
    stepIndex: 0,
    code: 'internal-error',
    facts: { detail, ...summarizeSides(undefined, failure) },
    summary: `an internal error, ${detail}`,
    reference: 'any other answer',
    subject: describeOutcome(failure),
    ignored: [],
  }
}

/** The serial plan has at most the statement that failed. */
function buildEvidence(cut: CutClients, sides: Sides, failed?: ClientStatement): Evidence {
  const { clients: _, ...plan } = cut.plan
  const sent = failed ? [failed] : []
  const records = sent.map((one): StepRecord => ({ ...one, stepIndex: 0 }))
  return {
    plan: {
      ...plan,
      steps: sent.map(({ session, statement }) => ({ kind: 'statement', session, statement })),
    },
    reference: { target: sides.reference.facts, records: [], state: [] },
    subject: { target: sides.subject.facts, records, state: [] },
    concurrent: { ...cut, positions: [], leftOut: [] },
  }
}
