import { POOL_MODES, type ServerFacts } from '../../core/server-facts.js'
import type { Catalog } from './default-catalog.js'

/** The facts from the config file. Detection still runs, so that a less safe value is never applied silently. */
export interface Overrides extends ServerFacts {
  /** Called before a less safe value takes effect. */
  readonly warn: (warning: string) => void
}

export function overridePooler(
  detected: Pooler['mode'] | undefined,
  overrides: Overrides | undefined,
  address: string,
): Pooler['mode'] | undefined {
  if (!overrides?.pooler) return detected
  const { pooler, warn } = overrides
  if (POOL_MODES.indexOf(pooler) < POOL_MODES.indexOf(detected ?? 'none'))
    warn(
      `warning: "server.pooler" is "${pooler}", but ${address} looks like a pooler in ${detected} mode; if it is one, session state may reach other clients`,
    )
  return pooler === 'none' ? undefined : pooler
}

/** A detected DuckLake stays one, because only `scratch` may allow writes to it. */
export function overrideStorage(
  catalog: Catalog,
  overrides: Overrides | undefined,
  address: string,
): Catalog {
  if (!overrides?.storage || overrides.storage === catalog.storage) return catalog
  const { storage, warn } = overrides
  const conflict = `warning: "server.storage" is "${storage}", but the database ${catalog.name} on ${address}`
  if (catalog.storage === 'ducklake') {
    warn(`${conflict} is a DuckLake, so the setting is ignored`)
    return catalog
  }
  if (storage !== 'file' && catalog.storage !== 'memory')
    warn(
      `${conflict} ${catalog.storage === 'file' ? 'looks like' : 'may be'} a file; if it is one, a crash during this run can leave it unable to open`,
    )
  return { ...catalog, storage }
}

/** A connection pooler between goldeneye and the server. */
export interface Pooler {
  /** How long a client keeps its server connection. */
  readonly mode: 'session' | 'transaction'
  readonly isPostgres: boolean
}
