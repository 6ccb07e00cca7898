import { UsageError } from '../../core/errors.js'
import type { Scope } from '../../core/target.js'
import { getSharedStatementReader } from '../containment/reader.js'
import { type ContainmentRules, UNPROTECTED } from '../containment/rules.js'
import { type DuckDBTargetOptions, openDuckDBTarget } from '../duckdb/duckdb-target.js'
import { findLoadableExtensions } from '../duckdb/extension-files.js'
import { getFirstCell } from '../first-cell.js'
import {
  verifySchemaIsolation,
  verifyUnprotectedDatabase,
} from '../postgres-protocol/cleanup/schema-isolation.js'
import {
  findDefaultCatalogs,
  narrowCatalogs,
  verifyCatalogs,
} from '../postgres-protocol/default-catalog.js'
import { findTraits } from '../postgres-protocol/deployment.js'
import { detectEmbeddedDuckDB } from '../postgres-protocol/embedded-duckdb.js'
import { quack } from '../profile/quack.js'
import type { RunQuery } from '../state/table-contents.js'
import { type QuackEndpoint, QuackServer } from './quack-server.js'
import { QuackTarget } from './quack-target.js'

/** quack implements the protocol, and connects through httpfs. */
const EXTENSIONS = ['httpfs', 'quack']

const HINT =
  'pass the folder that contains httpfs.duckdb_extension and quack.duckdb_extension with --extension-dir, see docs/guides/quack.md'

export interface QuackClientOptions
  extends Pick<DuckDBTargetOptions, 'name' | 'label' | 'directory' | 'secrets' | 'onReplaced'> {
  readonly place: QuackEndpoint
  readonly extensionDirectory: string | undefined
  /** The scope for goldeneye's internal statements. */
  readonly probe: Scope
}

export interface QuackOptions extends QuackClientOptions {
  readonly containment: ContainmentRules
  /** The database named with `--unprotected`, in which statements may change anything. */
  readonly unprotected: string | undefined
  /** The database that the user declared disposable. */
  readonly scratch?: string
}

/** Connects to a running server. Throws UsageError if the server or the client extension cannot be used. */
export async function openQuackTarget(options: QuackOptions): Promise<QuackTarget> {
  const server = await connectQuack(options)
  try {
    return await createTarget(server, options)
  } catch (error) {
    await server.client.close()
    throw error
  }
}

/** Connects without creating anything on the server. The caller must close the client. */
export async function connectQuack(options: QuackClientOptions): Promise<QuackServer> {
  const client = await openClient(options)
  const { place, probe } = options
  const server = new QuackServer(client, place)
  const refusal = await server.begin(probe)
  if (refusal === undefined) return server
  await client.close()
  throw new UsageError(
    `${place.address} cannot be used: ${refusal}`,
    /\bSSL\b/.test(refusal)
      ? `if the server speaks plain HTTP, use '${place.address}?sslmode=disable', which sends the token unencrypted`
      : 'check that the server is running, and that GOLDENEYE_QUACK_TOKEN is set to its token',
  )
}

async function openClient({ extensionDirectory, ...options }: QuackClientOptions) {
  if (extensionDirectory === undefined)
    throw new UsageError('the location of the quack extension is not set', HINT)
  const found = findLoadableExtensions(extensionDirectory, EXTENSIONS)
  if (found.kind === 'missing')
    throw new UsageError(`the quack extension cannot be loaded: ${found.reason}`, HINT)
  const { files: extensions, module } = found
  const { name, label, directory, secrets, onReplaced } = options
  return openDuckDBTarget({
    name,
    label,
    directory,
    secrets,
    onReplaced,
    extensions,
    module,
    reachesEndpoint: true,
    // QuackSession already checks the statement inside the call.
    containment: UNPROTECTED,
  }).catch((error: Error) => {
    throw new UsageError(`the quack extension cannot be loaded: ${error.message}`, HINT)
  })
}

async function createTarget(server: QuackServer, options: QuackOptions): Promise<QuackTarget> {
  const { unprotected, containment, probe, scratch } = options
  const { address } = options.place
  const ask: RunQuery = (sql) => server.administer(sql, probe)
  await verifyUnprotectedDatabase(unprotected, { address, query: ask })
  const candidates = await findDefaultCatalogs(ask)
  if (unprotected === undefined) {
    verifyCatalogs(address, candidates, scratch)
    await verifySchemas(probe, address, ask)
  }
  const catalogs = await narrowCatalogs(candidates, `${probe.schema}_home`, ask)
  const deployment = { catalogs, scratch }
  for (const trait of findTraits(deployment, quack)) containment.traits?.add(trait)
  const versionText = getFirstCell(await ask('SELECT version()')) ?? 'unknown'
  const duckdb = await detectEmbeddedDuckDB(ask, { versionText, profile: quack })
  const reader = await getSharedStatementReader()
  await containment.functions?.learnFrom(ask, reader)
  await server.client.clean(probe)
  const { name } = server.client.facts
  const known = { name, version: versionText, duckdb: duckdb?.version, profile: quack.name }
  const facts = {
    ...known,
    address,
    nodes: [address],
    ...(containment.isDisposable && { isDisposable: true as const }),
  }
  return new QuackTarget({ server, reader, containment, duckdb, facts, deployment, probe })
}

async function verifySchemas({ schema }: Scope, address: string, ask: RunQuery): Promise<void> {
  const refusal = await verifySchemaIsolation(`${schema}_place`, address, ask)
  if (refusal === undefined) return
  throw new UsageError(
    `${address} does not allow creating schemas: ${refusal.message}`,
    'use a server that allows CREATE SCHEMA; each case runs in its own schema',
  )
}
