import { assert } from '../core/errors.js'
import { BURSTS } from './bursts.js'
import { CATALOGS } from './catalogs.js'
import { ATTACHED, TRANSACTIONS } from './cluster.js'
import type { ClusterFault, ClusterMutant } from './cluster-fault.js'
import { COMMITS } from './commits.js'
import { COPIES } from './copies.js'
import { CURSORS } from './cursors.js'
import { DISGUISED } from './disguised.js'
import { ENDPOINTS } from './endpoints.js'
import { INTROSPECTION } from './introspection.js'
import { ISOLATION } from './isolation.js'
import { LOST_OBJECTS } from './lost-objects.js'
import { MESSAGES } from './messages.js'
import { PREPARED } from './prepared.js'
import type { Fault, ProxyMutant } from './proxy/fault.js'
import { QUERIES } from './queries.js'
import { RECOVERY, REPLICATION } from './replication.js'
import { CHOSEN_ROWS, INTERMITTENT, LARGE_ANSWERS } from './results.js'
import { ROBUSTNESS } from './robustness.js'
import { SESSIONS } from './sessions.js'
import { STORAGE } from './storage.js'
import { TENANTS } from './tenants.js'
import { VALUES } from './values.js'
import { WRITES } from './writes.js'

/** All mutants, grouped by the layer in which the bug appears. */
const AREAS = {
  values: VALUES,
  wire: { ...MESSAGES, ...PREPARED, ...COPIES, ...LARGE_ANSWERS },
  robustness: ROBUSTNESS,
  sql: { ...CHOSEN_ROWS, ...CURSORS, ...QUERIES, ...WRITES },
  transaction: { ...TRANSACTIONS, ...DISGUISED },
  replication: REPLICATION,
  recovery: RECOVERY,
  'fault-steps': LOST_OBJECTS,
  attach: { ...ATTACHED, ...STORAGE },
  session: SESSIONS,
  tenant: TENANTS,
  writes: BURSTS,
  isolation: ISOLATION,
  catalog: { ...COMMITS, ...CATALOGS },
  introspection: INTROSPECTION,
  endpoint: ENDPOINTS,
  intermittent: INTERMITTENT,
}

type MutantArea = keyof typeof AREAS
export type MutantName = { [Area in MutantArea]: keyof (typeof AREAS)[Area] }[MutantArea]

/** A deliberately injected bug. */
export interface Mutant {
  readonly name: MutantName
  readonly area: MutantArea
  readonly summary: string
}

const DEFINITIONS = new Map<string, Mutant & (ProxyMutant | ClusterMutant)>(
  Object.entries(AREAS).flatMap(([area, mutants]) =>
    Object.entries<ProxyMutant | ClusterMutant>(mutants).map(([name, mutant]) => [
      name,
      { ...mutant, name: name as MutantName, area: area as MutantArea },
    ]),
  ),
)

/** Every mutant, in the order in which `goldeneye list mutants` prints them. */
export const MUTANTS: readonly Mutant[] = [...DEFINITIONS.values()].map(
  ({ name, area, summary }) => ({ name, area, summary }),
)

/** The proxy fault that turns a healthy server into this mutant. */
export function getProxyFault(name: MutantName): Fault {
  const found = DEFINITIONS.get(name)
  assert(found && 'fault' in found, `no proxy can make ${name}`)
  return found.fault
}

/** The lab's cluster fault for this mutant, or undefined for proxy mutants. */
export function getClusterFault(name: MutantName): ClusterFault | undefined {
  const found = DEFINITIONS.get(name)
  return found && 'cluster' in found ? found.cluster : undefined
}

/** The cluster fault that the lab injects centrally, and only one at a time. Nodes inject `logs-volatile` themselves. */
export function getCentralFault(name: MutantName): ClusterFault | undefined {
  const fault = getClusterFault(name)
  return fault?.kind === 'logs-volatile' ? undefined : fault
}

/** These leave lasting changes in the database or server process, so they are allowed only in the lab. */
const ONLY_FOR_LAB: ReadonlySet<MutantName> = new Set([
  ...(['search-path-ignored', 'use-ignored', 'create-schema-ignored', 'rollback-ignored'] as const),
  ...(['describe-executes', 'half-applied-statement', 'aborted-commit-keeps'] as const),
  ...(['copy-in-keeps-rows-before-error', 'alias-leaks', 'prepared-names-leak'] as const),
  ...(['uncommitted-snapshot-seen', 'session-stays', 'file-stays-open', 'memory-stays'] as const),
  ...(['temporary-tables-stay', 'explain-executes', 'wal-lost'] as const),
  ...(['enum-as-ordinal', 'copy-in-binary-null-is-zero', 'stale-plan-after-ddl'] as const),
  ...(['batch-answered-once', 'error-ends-transaction', 'settings-ignored'] as const),
  'failed-parse-repeats-write',
  ...(Object.keys(TENANTS) as (keyof typeof TENANTS)[]),
])

/**
 * These run statements in a different transaction or after an error, where an unqualified name may
 * refer to a different table.
 */
const FOR_OWN_SERVERS: ReadonlySet<MutantName> = new Set([
  ...(['batch-goes-on-after-error', 'error-skips-nothing', 'pipelined-execute-lost'] as const),
  ...(['lost-race-answered-ok', 'commit-rows-twice', 'failed-commit-keeps-rows'] as const),
  ...(['failed-batch-keeps-beginning', 'ddl-not-rolled-back'] as const),
  ...(['place-leaks', 'place-survives'] as const),
])

/** Whether this mutant also works on a PostgreSQL that goldeneye starts, not just in the lab. */
export function isProxyMutant(name: MutantName): boolean {
  return getClusterFault(name) === undefined && !ONLY_FOR_LAB.has(name)
}

/** Whether this mutant is safe on a server that goldeneye did not start. */
export function isForAnyServer(name: MutantName): boolean {
  return isProxyMutant(name) && !FOR_OWN_SERVERS.has(name)
}

/** Called whenever a mutant makes the server behave differently. */
export type OnActed = (name: MutantName) => void

/** The enabled mutants. Empty for a healthy lab. */
export type Mutations = ReadonlySet<MutantName>

export const NO_MUTATIONS: Mutations = new Set()
