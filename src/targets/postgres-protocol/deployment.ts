import type { Profile } from '../../model/profile.js'
import type { ServerTrait } from '../containment/containment.js'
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

function isLake({ catalogs }: Pick<Deployment, 'catalogs'>): boolean {
  return catalogs.some(({ storage }) => storage === 'ducklake')
}
