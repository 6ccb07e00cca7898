import { UsageError } from '../../../core/errors.js'
import { NODE_ORACLE } from '../../../core/verdict.js'
import {
  formatUndeliveredWrites,
  type UndeliveredWrites,
} from '../../../report/cluster/undelivered-writes.js'
import type { Expectations } from './expectation.js'

/**
 * A recorded failure is expected from then on, so a cluster that replicates nothing would pass
 * every check. Throws UsageError if the nodes differ after most of the cases that leave objects.
 */
export function rejectDivergedNodes(
  cases: readonly Expectations[],
  undelivered?: UndeliveredWrites,
): void {
  const compared = cases
    .map((expectations) => [...expectations.values()])
    .filter((all) =>
      all.some(({ name }) => name.startsWith('object:') || name.startsWith('nodes:')),
    )
    .map((all) => all.filter(({ section }) => section === `oracle ${NODE_ORACLE}`))
    .filter((ofNodes) => ofNodes.length > 0)
  const diverged = compared.filter((all) => all.some(({ symptoms }) => symptoms !== undefined))
  if (diverged.length * 2 > compared.length)
    throw new UsageError(
      `nothing was recorded, because the nodes differ after ${diverged.length} of ${compared.length} cases, and such a suite could not detect broken replication`,
      `${undelivered ? `${formatUndeliveredWrites(undelivered)}; otherwise ` : ''}fix the replication; to record it anyway, add --accept-divergence`,
    )
}
