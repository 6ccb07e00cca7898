import { acknowledgedWrites } from '../../oracles/acknowledged-writes/acknowledged-writes.js'
import { catalogConvergence } from '../../oracles/catalog-convergence/catalog-convergence.js'
import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { clientErrors } from '../../oracles/client-errors/client-errors.js'
import { commitOrder } from '../../oracles/commit-order/commit-order.js'
import { commitProtocol } from '../../oracles/commit-protocol/commit-protocol.js'
import { constants } from '../../oracles/constants/constants.js'
import { defaultSchema } from '../../oracles/default-schema/default-schema.js'
import { differential } from '../../oracles/differential/differential.js'
import { failover as failoverOracle } from '../../oracles/failover/failover.js'
import { clusterGuarantees } from '../../oracles/failover/guarantees/cluster-guarantees.js'
import { constraints } from '../../oracles/integrity/constraints.js'
import { indexReads } from '../../oracles/integrity/index-reads.js'
import { prunedReads } from '../../oracles/integrity/pruned-reads.js'
import { internalErrors } from '../../oracles/internal-errors/internal-errors.js'
import { introspection as introspectionOracle } from '../../oracles/introspection/introspection.js'
import { isolation } from '../../oracles/isolation/isolation.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { leaks } from '../../oracles/leaks/leaks.js'
import { noOutage } from '../../oracles/no-outage/no-outage.js'
import { noStall } from '../../oracles/no-stall/no-stall.js'
import { nodeAgreement } from '../../oracles/node-agreement/node-agreement.js'
import { partitioning } from '../../oracles/partitioning/partitioning.js'
import { reopening } from '../../oracles/reopening/reopening.js'
import { robustness } from '../../oracles/robustness/robustness.js'
import { serverLog } from '../../oracles/server-log/server-log.js'
import { sessionIsolation } from '../../oracles/session-isolation/session-isolation.js'
import { settings } from '../../oracles/settings/settings.js'
import { state } from '../../oracles/state/state.js'
import { tableModel } from '../../oracles/table-model/table-model.js'
import { tenantIsolation } from '../../oracles/tenant-isolation/tenant-isolation.js'
import { wire } from '../../oracles/wire/wire.js'
import { attachStormConcurrent } from '../../workloads/attach-storm/at-once/concurrent-storm.js'
import { attachStorm } from '../../workloads/attach-storm/attach-storm.js'
import { deliveries } from '../../workloads/deliveries/deliveries.js'
import { drivers } from '../../workloads/drivers/drivers.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { ducklakeMetadata } from '../../workloads/ducklake-metadata/ducklake-metadata.js'
import { ducklakeWriters } from '../../workloads/ducklake-writers/ducklake-writers.js'
import { failover } from '../../workloads/failover/failover.js'
import { introspection } from '../../workloads/introspection/introspection.js'
import { largeResults } from '../../workloads/large-results/large-results.js'
import { nodePostgres } from '../../workloads/node-postgres/node-postgres.js'
import { protocolRobustness } from '../../workloads/protocol-robustness/protocol-robustness.js'
import { protocolStates } from '../../workloads/protocol-states/protocol-states.js'
import { queries } from '../../workloads/queries/queries.js'
import { tenants } from '../../workloads/tenants/tenants.js'
import { transactions } from '../../workloads/transactions/transactions.js'
import {
  largeWrites,
  rareStatements,
  replication,
} from '../../workloads/typed-mutations/presets.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import { types } from '../../workloads/types/types.js'
import { replicationConcurrent } from '../../workloads/write-bursts/concurrent.js'
import { writeBursts } from '../../workloads/write-bursts/write-bursts.js'
import { getCustomWorkloadsAndOracles } from '../config/find-config.js'
import { UsageError } from '../core/errors.js'
import { unknownNameError } from '../core/nearest.js'
import type { Oracle } from '../core/verdict.js'
import type { Workload } from '../core/workload.js'

/** Every workload of goldeneye. Only this file knows all workloads and all oracles. */
export const WORKLOADS: readonly Workload[] = [
  types,
  ducklakeMetadata,
  ducklakeClient,
  attachStorm,
  typedMutations,
  nodePostgres,
  deliveries,
  protocolStates,
  drivers,
  queries,
  largeResults,
  ducklakeWriters,
  writeBursts,
  transactions,
  failover,
  rareStatements,
  largeWrites,
  attachStormConcurrent,
  tenants,
  introspection,
  replication,
  replicationConcurrent,
]
/** These may crash a server, so they are in no default list and run only if the user names them. */
export const OPT_IN_WORKLOADS: readonly Workload[] = [protocolRobustness]
/** A finding is attributed to the first oracle that detects it, so more specific oracles come first. */
export const ORACLES: readonly Oracle[] = [
  serverLog,
  noOutage,
  robustness,
  commitOrder,
  commitProtocol,
  clusterGuarantees,
  acknowledgedWrites,
  isolation,
  sessionIsolation,
  tenantIsolation,
  catalogConvergence,
  failoverOracle,
  noStall,
  leaks,
  differential,
  internalErrors,
  introspectionOracle,
  lakeModel,
  reopening,
  catalogInvariants,
  constraints,
  indexReads,
  partitioning,
  constants,
  settings,
  tableModel,
  nodeAgreement,
  state,
  prunedReads,
  wire,
  defaultSchema,
  clientErrors,
]

/** The built-in workloads plus those in the user's config file. Throws UsageError on a duplicate name. */
export function listAllWorkloads(): readonly Workload[] {
  return concatUniqueNames(WORKLOADS, getCustomWorkloadsAndOracles().workloads, 'workload')
}

/** Every workload that the user can name, including the opt-in ones. */
export function listNameableWorkloads(): readonly Workload[] {
  return concatUniqueNames(listAllWorkloads(), OPT_IN_WORKLOADS, 'workload')
}

/** The named workloads, or all but the opt-in ones if `names` is empty. Throws UsageError for an unknown name. */
export function selectWorkloads(names: readonly string[]): readonly Workload[] {
  if (names.length === 0) return listAllWorkloads()
  return selectByName(listNameableWorkloads(), names, 'workload')
}

/** Sizes that can stall an ordinary server are sent only if the user names `large-writes`. */
export function allowsExtremeSizes(names: readonly string[] = []): boolean {
  return names.includes(largeWrites.name)
}

export function listAllOracles(): readonly Oracle[] {
  return concatUniqueNames(ORACLES, getCustomWorkloadsAndOracles().oracles, 'oracle')
}

/**
 * The named oracles, or all if `names` is empty. `state` implies `node-agreement`, because
 * released commands and suites rely on it to compare the nodes. Throws UsageError for an unknown name.
 */
export function selectOracles(names: readonly string[]): readonly Oracle[] {
  return selectByName(
    listAllOracles(),
    names.includes(state.name) ? [...names, nodeAgreement.name] : names,
    'oracle',
  )
}

/** The oracles of a selection that the user asked for. Empty for the default selection. */
export function listNamedOracles(selected: readonly Oracle[]): readonly Oracle[] {
  if (ORACLES.every((one) => selected.includes(one))) return []
  return selected.filter((one) => one !== nodeAgreement || !selected.includes(state))
}

function concatUniqueNames<T extends { readonly name: string }>(
  ours: readonly T[],
  theirs: readonly T[],
  noun: string,
): readonly T[] {
  const all = [...ours, ...theirs]
  const twice = all.find(({ name }, index) => all.findIndex((one) => one.name === name) < index)
  if (!twice) return all
  throw new UsageError(`two ${noun}s are named "${twice.name}"`, 'rename yours')
}

/**
 * Selects the named items in the order of `all`, or all items if `names` is empty. Throws
 * UsageError for an unknown name.
 */
export function selectByName<T extends { readonly name: string }>(
  all: readonly T[],
  names: readonly string[],
  noun: string,
): readonly T[] {
  if (names.length === 0) return all
  const unknown = names.find((name) => !all.some((one) => one.name === name))
  const known = all.map(({ name }) => name)
  if (unknown !== undefined) throw unknownNameError(`there is no ${noun}`, unknown, known)
  return all.filter(({ name }) => names.includes(name))
}

/** Whether a workload may send cancel requests. No names means all workloads, and a custom one may do anything. */
export function mayCancel(names: readonly string[] = []): boolean {
  const without = WORKLOADS.filter(
    ({ features = [] }) => !features.some((one) => one.includes('cancel')),
  )
  return names.length === 0 || !names.every((name) => without.some((one) => one.name === name))
}
