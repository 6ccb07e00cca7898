import { serializeClients } from '../../compare/serial/serialize.js'
import type { CheckRecord } from '../../core/check.js'
import type { ClientEvent } from '../../core/client.js'
import type { Evidence, History } from '../../core/history.js'
import { UNDONE_BY } from '../../core/node-control.js'
import type { Plan } from '../../core/plan.js'
import type { Target } from '../../core/target.js'
import { executeOnTarget, type OneSide } from './one-side.js'
import { REPLAY_TIMEOUT_FACTOR, type RetriedReference, retryReference } from './retry-reference.js'

/**
 * Builds the evidence for a concurrent run by replaying its statements serially on the reference.
 * If the reference is lost, only the replay is retried.
 */
export async function buildConcurrentEvidence(
  plan: Plan,
  ran: History,
  on: { readonly target: Target; readonly asReference: OneSide },
): Promise<{ readonly evidence: Evidence; readonly lost: readonly string[] }> {
  const { plan: serial, records, faults, positions, leftOut } = serializeClients(plan, ran)
  const isWhole = faults.length === 0
  const { history: reference, lost } = await replaySerialOrder(serial, on)
  const { clients = [], ownLoads } = ran
  const concurrent = { plan, clients, ownLoads, positions, leftOut }
  const evidence: Evidence = {
    plan: serial,
    reference: isWhole ? reference : { ...reference, state: [] },
    subject: {
      target: ran.target,
      records,
      state: ran.state,
      writes: ran.writes,
      retries: ran.retries,
      checks: ran.checks && moveFinalChecks(serial, plan, ran.checks),
    },
    concurrent,
    faults: formatInjectedFaults(clients.flat()),
  }
  return { evidence, lost }
}

/**
 * Executes the serial order on the reference. Each retry gets a new scope, because a crashed
 * process may have left objects in the old one.
 */
function replaySerialOrder(
  serial: Plan,
  { target, asReference }: { readonly target: Target; readonly asReference: OneSide },
): Promise<RetriedReference> {
  const { settings } = asReference
  const withLongerTimeout = { ...settings, timeoutMs: settings.timeoutMs * REPLAY_TIMEOUT_FACTOR }
  let times = 0
  const run = () => {
    const scope = times === 0 ? asReference.scope : undefined
    times += 1
    return executeOnTarget(serial, target, {
      ...asReference,
      scope,
      settings: withLongerTimeout,
      readsOnlyAtEnd: true,
    })
  }
  return retryReference(run, () => settings.signal?.aborted === true)
}

/** Moves the checks that were sent at the end of `plan` to the end of another form of it. */
export function moveFinalChecks(
  { steps }: Plan,
  plan: Plan,
  checks: readonly CheckRecord[],
): readonly CheckRecord[] {
  return checks.map(({ check, outcome }) => {
    const isEnd = check.after === plan.steps.length
    return { check: isEnd ? { ...check, after: steps.length } : check, outcome }
  })
}

function formatInjectedFaults(events: readonly ClientEvent[]): string | undefined {
  const actions = events.flatMap((event) =>
    event.kind === 'fault' && (event.action in UNDONE_BY || event.action === 'cut')
      ? [event.action]
      : [],
  )
  return actions.length === 0 ? undefined : [...new Set(actions)].join(', ')
}
