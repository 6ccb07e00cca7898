import type { StateOptions } from '../../core/state.js'
import type { Scope, Target } from '../../core/target.js'
import { quoteString } from '../../sql/identifiers.js'
import { moveToAddress } from '../postgres-protocol/cluster-nodes.js'
import type { ConnectionSettings } from '../postgres-protocol/settings/connection-settings.js'
import { toLibpqParameters } from '../postgres-protocol/settings/libpq-parameters.js'
import type { LakeStorage } from './s3/lake-storage.js'

/** Where a lake keeps its catalog: in a DuckDB file of its scope, or in a schema of an endpoint. */
export type LakeCatalog =
  | { readonly kind: 'file' }
  | {
      readonly kind: 'endpoint'
      /** Creates and drops the scope's schema on the endpoint. */
      readonly target: Target
      /** The hosts to which the client connects; it uses the one that takes writes. */
      readonly endpoints: readonly ConnectionSettings[]
    }

/** The secret with which a plan attaches the lake: `ATTACH 'ducklake:${db:lake}' AS ${db:lake}`. */
const LAKE_SECRET = '${db:lake}'
/** The secret that the lake's secret refers to, with the connection settings of the endpoint. */
const ENDPOINT_SECRET = '${db:endpoint}'
const LOCAL_FOLDER = '${dir:lake}'

/**
 * Builds the statements that create a scope's secrets. Only the endpoint secret holds the password,
 * and it stays in memory. If `folder` is null, an existing lake keeps its data path.
 */
export function buildCreateSecrets(
  catalog: LakeCatalog,
  folder: string | null = LOCAL_FOLDER,
): readonly string[] {
  const place = [
    "METADATA_SCHEMA '${schema}'",
    ...(folder ? [`DATA_PATH '${folder}/data/'`] : []),
    ...(catalog.kind === 'file'
      ? ["METADATA_PATH '${dir:lake}/catalog.ducklake'"]
      : [
          `METADATA_PATH ${quoteString(printConnectionOptions(catalog.endpoints))}`,
          `METADATA_PARAMETERS MAP {'TYPE': 'postgres', 'SECRET': '${ENDPOINT_SECRET}'}`,
        ]),
  ]
  const lake = `CREATE SECRET ${LAKE_SECRET} (TYPE ducklake, ${place.join(', ')})`
  if (catalog.kind === 'file') return [lake]
  return [buildEndpointSecret(catalog.endpoints), lake]
}

export function formatLakeFolder(storage: LakeStorage | undefined): string {
  return storage?.formatUrl('${schema}') ?? LOCAL_FOLDER
}

/** Waits until the nodes have caught up, and returns the catalog as each one alone serves it. The node that took the writes is first. */
export async function listCatalogNodes(
  catalog: LakeCatalog,
  scope: Scope,
  options: StateOptions | undefined,
): Promise<ReadonlyMap<string, LakeCatalog>> {
  if (catalog.kind === 'file' || catalog.target.facts.topology?.tables !== 'replicated')
    return new Map([['the catalog', catalog]])
  const { target, endpoints } = catalog
  const states = await target.state(scope, { ...options, expected: [] })
  return new Map(
    states.map(({ node }) => [
      target.control?.nameAt(node) ?? node,
      { ...catalog, endpoints: [moveToAddress(endpoints[0] as ConnectionSettings, node)] },
    ]),
  )
}

/** The address of the node that a new connection of the client reaches. Only known if the nodes can be controlled. */
export async function findConnectedNode(catalog: LakeCatalog): Promise<string | undefined> {
  if (catalog.kind === 'file') return undefined
  const { control, facts } = catalog.target
  if (facts.topology?.writes !== 'leader') return facts.nodes[0]
  return control?.addressOf((await control.leader()) ?? '')
}

export function buildDropSecrets({ kind }: LakeCatalog): readonly string[] {
  const names = kind === 'file' ? [LAKE_SECRET] : [LAKE_SECRET, ENDPOINT_SECRET]
  return names.map((name) => `DROP SECRET IF EXISTS ${name}`)
}

/** Older clients reject these options in a secret. Every client accepts them as a libpq connection string. */
function printConnectionOptions(endpoints: readonly ConnectionSettings[]): string {
  const { host, port, dbname, user, ...options } = toLibpqParameters(endpoints)
  return Object.entries(options)
    .flatMap(([name, value]) => (value ? [`${name}=${value.replaceAll(/[\\'\s]/g, '\\$&')}`] : []))
    .join(' ')
}

/** The extension passes these options on to libpq. */
function buildEndpointSecret(endpoints: readonly ConnectionSettings[]): string {
  const [first] = endpoints as readonly [ConnectionSettings]
  const { host, port, dbname, user } = toLibpqParameters(endpoints)
  const options = { host, port, dbname, user, password: first.password }
  const settings = Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name.toUpperCase()} ${quoteString(value)}`],
  )
  return `CREATE SECRET ${ENDPOINT_SECRET} (TYPE postgres, ${settings.join(', ')})`
}

/** Creates the catalog's schema on an endpoint. For a file catalog, the client creates it. */
export async function makeSchema(catalog: LakeCatalog, scope: Scope): Promise<void> {
  if (catalog.kind === 'endpoint') await catalog.target.reset(scope)
}

export async function dropSchema(catalog: LakeCatalog, scope: Scope): Promise<void> {
  if (catalog.kind === 'endpoint') await catalog.target.clean(scope)
}
