import {
  agree,
  buildInconclusive,
  type FaultEvent,
  isSuccess,
  type Verdict,
} from '../../../src/building-blocks.js'
import { collectWrites, findEndOfFault, formatSeconds } from '../history.js'
import { buildViolation, explainUntested, type FaultHistory } from './fault-history.js'
import { isRejectedLogin } from './node-reads.js'

/** A period in which some nodes had no majority. It starts once the faults were verified. */
interface Minority {
  readonly fault: FaultEvent
  readonly has: (node: string | undefined) => boolean
  readonly fromNs: bigint
  readonly toNs: bigint
}

/** No write may be both sent and acknowledged while its node is in the minority. */
export function judgeQuorum(history: FaultHistory): Verdict {
  const minority = findIsolation(history) ?? findLostMajority(history)
  if (!minority)
    return explainUntested(
      history,
      'the killed nodes were restarted before a minority could be tested',
    )
  const { fault, has, fromNs, toNs } = minority
  const isDuring = ({ node, invokedNs }: { node?: string; invokedNs: bigint }) =>
    has(node) && invokedNs > fromNs && invokedNs < toNs
  const sent = collectWrites(history.events).filter(isDuring)
  const acknowledged = sent.filter((one) => one.isAcknowledged && one.completedNs < toNs)
  const last = acknowledged.at(-1)
  if (last) {
    const what =
      fault.action === 'isolate'
        ? `split brain: ${last.node} acknowledged writes while it was cut off from the other nodes`
        : `no quorum: ${last.node} acknowledged writes while a majority of the nodes was down`
    return buildViolation({
      code: 'minority-write',
      variant: fault.action,
      summary: what,
      reference: 'a node without a majority rejects or blocks every write',
      subject: `${acknowledged.length} of ${sent.length} writes acknowledged, the last ${formatSeconds(last.completedNs - fromNs)} after the fault`,
    })
  }
  const isTurnedAway = history.events.some((one) => isRejectedLogin(one) && isDuring(one))
  return sent.length > 0 || isTurnedAway
    ? agree()
    : buildInconclusive(
        'no write reached the minority; the fault must leave it reachable for clients',
      )
}

function findIsolation({ faults }: FaultHistory): Minority | undefined {
  const fault = faults.find(({ action, outcome }) => action === 'isolate' && isSuccess(outcome))
  const end = fault && findEndOfFault(fault, faults)
  if (!fault || !end) return undefined
  return {
    fault,
    has: (node) => node === fault.node,
    fromNs: fault.completedNs,
    toNs: end.invokedNs,
  }
}

/** A supervisor may restart killed nodes, so they count as down only until a connection attempt that none of them answered. */
function findLostMajority({ events, faults, nodeCount }: FaultHistory): Minority | undefined {
  const kills = faults.filter(({ action, outcome }) => action === 'kill' && isSuccess(outcome))
  const fault = kills.at(-1)
  const down = new Set(kills.map(({ node }) => node))
  if (!fault || down.size * 2 < nodeCount) return undefined
  const attempts = events
    .filter((event) => event.kind === 'connection')
    .filter(({ node, invokedNs }) => down.has(node) && invokedNs > fault.completedNs)
  const [first] = attempts
  if (!first || attempts.some(({ outcome }) => outcome.kind !== 'unknown')) return undefined
  const has = (node: string | undefined) => node !== undefined && !down.has(node)
  return { fault, has, fromNs: fault.completedNs, toNs: first.invokedNs }
}
