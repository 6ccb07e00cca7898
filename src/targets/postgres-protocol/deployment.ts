import type { Profile } from '../../core/profile.js'
import type { StorageKind } from '../../core/server-facts.js'
import type { ServerTrait } from '../containment/rules.js'
import { type Catalog, mayBeFile } from './default-catalog.js'
import { dropCapabilities } from './probe-node.js'

/** How a server is deployed. It limits what can be tested safely, whichever profile the user named. */
export interface Deployment {
  /** The candidates for the default catalog. */
  readonly catalogs: readonly Catalog[]
  /** The database that the user declared disposable. */
  readonly scratch: string | undefined
  /** Whether a pooler in transaction mode is in front of the server. */
  readonly isPooled?: boolean
}

export function findTraits(
  { catalogs, scratch, isPooled }: Deployment,
  { sql }: Profile,
): readonly ServerTrait[] {
  const traits: ServerTrait[] = isPooled ? ['transaction-pool'] : []
  if (sql === 'postgres') traits.push('postgres')
  else if (catalogs.some((one) => mayBeFile(one) && one.name !== scratch))
    traits.push('duckdb-file')
  return traits
}

/** In a DuckLake, CHECKPOINT would expire snapshots and delete files. */
export function needsCheckpoints(deployment: Pick<Deployment, 'catalogs'>): boolean {
  return deployment.catalogs.some(({ storage }) => storage === 'file') && !isLake(deployment)
}

export function restrictProfile(profile: Profile, deployment: Deployment): Profile {
  const stored = isLake(deployment)
    ? dropCapabilities(profile, 'returning', 'on-conflict')
    : profile
  // A late cancel request could hit the next client of the server connection.
  return deployment.isPooled
    ? { ...dropCapabilities(stored, 'cancel'), movesSessions: true }
    : stored
}

/** The storage of the candidate that needs the most care. Undefined if it is unknown. */
export function getStorageKind({ catalogs }: Deployment): StorageKind | undefined {
  const kind = (['ducklake', 'file', 'unknown', 'memory'] as const).find((one) =>
    catalogs.some(({ storage }) => storage === one),
  )
  return kind === 'unknown' ? undefined : kind
}

function isLake({ catalogs }: Pick<Deployment, 'catalogs'>): boolean {
  return catalogs.some(({ storage }) => storage === 'ducklake')
}
