import { describeUnexpectedFailure, listClientFailures } from '../../compare/client-failures.js'
import { buildInternalError } from '../../compare/internal-error.js'
import type { ClientEvent, ClientStatement } from '../../core/client.js'
import { findFaultClient } from '../../core/fault-step.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import { isInternalError } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { mismatchesIn, type Oracle, OUTAGE_ORACLE } from '../../core/verdict.js'
import type { Sides, Trial } from './trial-settings.js'
import { unanswered } from './unanswered.js'

/** The requests that a plan's clients had completed when the plan was cut off, by group. */
export interface CutClients {
  readonly plan: Plan
  readonly clients: readonly (readonly ClientEvent[])[]
}

/**
 * Unfinished clients have no serial order to replay, so only what is wrong in any order is judged: the first
 * failure that a client has not declared, or else a crash of the server.
 */
export function judgeCutClients(
  cut: CutClients,
  sides: Sides,
  oracles: readonly Oracle[],
): Trial | undefined {
  const hasFaults = findFaultClient(cut.plan) !== undefined
  const [failed] = listClientFailures(cut, sides.subject.facts)
  const request = failed?.request.kind === 'statement' ? failed.request : undefined
  const evidence = buildEvidence(cut, sides, request)
  if (failed) {
    const { outcome } = failed
    const verdict =
      outcome.kind === 'error' && isInternalError(outcome)
        ? buildInternalError(
            outcome,
            request && 0,
            outcome.message.replace(/^.*? Error: /, '').split('\n')[0] ?? '',
          )
        : describeUnexpectedFailure(outcome, sides.profile, request && 0)
    return { evidence, verdicts: [{ oracle: unanswered, verdict }] }
  }
  const oracle = oracles.find(({ name }) => name === OUTAGE_ORACLE)
  const [verdict] = oracle ? mismatchesIn(oracle.judge(evidence, sides.profile)) : []
  const isCrash = hasFaults ? verdict?.code === 'outage-invalidated' : verdict?.mismatch === 'crash'
  return oracle && verdict && isCrash ? { evidence, verdicts: [{ oracle, verdict }] } : undefined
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
