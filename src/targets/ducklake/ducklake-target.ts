import { firstLine } from '../../core/clip.js'
import { TargetLost } from '../../core/errors.js'
import type { LakeRead } from '../../core/lake-audit.js'
import type { NodeControl } from '../../core/node-control.js'
import type { NodeChoice } from '../../core/plan.js'
import type { StateOptions, StateReport, StateUnavailable } from '../../core/state.js'
import {
  IN_PROCESS,
  type LakeAccess,
  type Limits,
  type Relocation,
  type RelocationRequest,
  type Scope,
  type Session,
  type Target,
  type TargetFacts,
} from '../../core/target.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import type { DuckDBTarget } from '../duckdb/duckdb-target.js'
import { auditLake } from './audit-lake.js'
import {
  buildCreateSecrets,
  buildDropSecrets,
  dropSchema,
  findConnectedNode,
  formatLakeFolder,
  type LakeCatalog,
  listCatalogNodes,
  makeSchema,
} from './lake-catalog.js'
import { LakeSession } from './lake-session.js'
import type { LakeStorage } from './s3/lake-storage.js'

/** Plans may change this process-wide setting for reading the catalog, so each case resets it. */
const READING_RESET = 'RESET GLOBAL pg_use_text_protocol'

/** The parts of a lake target. The target closes the client, but the caller closes the catalog's target. */
export interface LakeParts {
  /** A DuckDB with the extensions loaded. */
  readonly client: DuckDBTarget
  readonly catalog: LakeCatalog
  readonly storage?: LakeStorage
  readonly storageControl?: NodeControl
  readonly extensionVersion: string
}

/** DuckDB with the ducklake extension. The plan itself attaches the lake, so that an error of ATTACH is an outcome. */
export class DuckLakeTarget implements Target {
  readonly facts: TargetFacts
  readonly control: NodeControl | undefined
  readonly lake: LakeAccess

  constructor(private readonly parts: LakeParts) {
    const { client, catalog, extensionVersion, storageControl } = parts
    const { name, version, nodes } = client.facts
    this.facts = {
      name,
      version: `${version} with ducklake ${extensionVersion}`,
      profile: 'ducklake',
      address: catalog.kind === 'file' ? IN_PROCESS : catalog.target.facts.address,
      nodes,
    }
    const server = catalog.kind === 'endpoint' ? catalog : undefined
    this.control = server?.target.control
    this.lake = {
      catalog: server?.target.facts,
      failsOver:
        !!server && (server.endpoints.length > 1 || !!server.target.facts.topology?.hasEntry),
      storage: storageControl && shortenRequestsInOutage(storageControl, parts),
      findNode: () => findConnectedNode(catalog),
      audit: (...call) => this.audit(...call),
    }
  }

  /** Called after each fault. It only waits for the catalog. The client chooses its node itself. */
  async relocate(scope: Scope, request: RelocationRequest): Promise<Relocation | undefined> {
    const { catalog, storage } = this.parts
    storage?.removeAgainAtEnd(scope.schema)
    if (catalog.kind === 'file') return { home: IN_PROCESS, usable: [] }
    return catalog.target.relocate?.(scope, request)
  }

  async reset(scope: Scope): Promise<void> {
    const { client, catalog, storage } = this.parts
    await makeSchema(catalog, scope)
    try {
      await client.reset(scope)
      // Ignore errors: an extension version without this setting has nothing to reset.
      await client.administer(READING_RESET, scope)
      for (const sql of buildCreateSecrets(catalog, formatLakeFolder(storage)))
        await this.administerOrThrow(sql, scope)
      if (storage) await this.createStorageSecret(storage, scope)
    } catch (error) {
      await dropSchema(catalog, scope)
      throw error
    }
  }

  async open(node: NodeChoice, scope: Scope): Promise<Session> {
    return new LakeSession(await this.parts.client.open(node, scope), this.parts.storage)
  }

  async state(
    scope: Scope,
    options?: StateOptions,
  ): Promise<readonly (StateReport | StateUnavailable)[]> {
    const states = await this.parts.client.state(scope, options)
    for (const one of states)
      if (one.kind === 'unavailable') this.parts.storage?.throwIfFailed(one.outcome, scope.schema)
    return states
  }

  /** Writes and reads a file through the client, which has its own TLS and HTTP code. Returns the reason if that fails. */
  async probeStorage(scope: Scope): Promise<string | undefined> {
    const { client, storage } = this.parts
    if (!storage) return undefined
    const file = `'${storage.formatUrl(scope.schema)}/probe.parquet'`
    await this.createStorageSecret(storage, scope)
    try {
      for (const sql of [`COPY (SELECT 1) TO ${file}`, `FROM read_parquet(${file})`]) {
        const outcome = await client.run(sql)
        if (outcome.kind === 'error') return firstLine(storage.maskKeys(outcome.message))
      }
      return undefined
    } finally {
      await storage.remove(scope.schema)
      await client.run(`DROP SECRET ${nameStorageSecret(scope)}`)
    }
  }

  async clean(scope: Scope): Promise<void> {
    const { client, catalog, storage } = this.parts
    const ofStorage = storage ? [`DROP SECRET IF EXISTS ${nameStorageSecret(scope)}`] : []
    for (const sql of [...buildDropSecrets(catalog), ...ofStorage]) {
      // A process that died has lost its secrets.
      await client.administer(sql, scope).catch(() => undefined)
    }
    await client.clean(scope)
    await storage?.remove(scope.schema)
    await dropSchema(catalog, scope)
  }

  async close(): Promise<void> {
    await this.parts.client.close()
  }

  private async audit(
    scope: Scope,
    limits: Limits,
    options?: StateOptions,
  ): Promise<readonly LakeRead[]> {
    const { client, catalog, storage } = this.parts
    const reads: LakeRead[] = []
    // If the client has died, the session reports that.
    const prepare = (sql: string) => client.administer(sql, scope).catch(() => undefined)
    const session = await this.open('leader', scope)
    try {
      // Empty the cache, which would hide a file that the storage has damaged.
      await prepare('SET GLOBAL enable_external_file_cache = false')
      await prepare('RESET GLOBAL enable_external_file_cache')
      for (const [node, alone] of await listCatalogNodes(catalog, scope, options)) {
        for (const sql of [...buildDropSecrets(catalog), ...buildCreateSecrets(alone, null)])
          await prepare(sql)
        reads.push(
          ...(await auditLake(session, { node, folder: formatLakeFolder(storage), limits })),
        )
      }
      return reads
    } finally {
      await session.close()
    }
  }

  /** Binds no placeholders, because a key may contain text that looks like one. */
  private async createStorageSecret(storage: LakeStorage, scope: Scope): Promise<void> {
    const options = storage.printSecretOptions(scope.schema)
    const outcome = await this.parts.client.run(
      `CREATE SECRET ${nameStorageSecret(scope)} (${options})`,
    )
    // The later lines quote the statement.
    if (outcome.kind === 'error')
      throw new TargetLost(this.facts.name, storage.maskKeys(outcome.message.split('\n')[0] ?? ''))
  }

  private async administerOrThrow(sql: string, scope: Scope): Promise<void> {
    const outcome = await this.parts.client.administer(sql, scope)
    if (outcome.kind === 'error') throw new TargetLost(this.facts.name, outcome.message)
  }
}

function nameStorageSecret({ schema }: Scope): string {
  return `${schema}_storage`
}

/** By default, the client waits two minutes for a silent server, which would be reported as a hang. */
function shortenRequestsInOutage(
  control: NodeControl,
  { client, storage }: LakeParts,
): NodeControl {
  return wrapWithOverrides(control, {
    act: async (action, node) => {
      if (storage) storage.mayFail = action === 'stop-storage'
      const settings =
        action === 'stop-storage'
          ? ['SET GLOBAL http_timeout = 2', 'SET GLOBAL http_retries = 0']
          : ['RESET GLOBAL http_timeout', 'RESET GLOBAL http_retries']
      // The storage must be repaired even if the client has died.
      for (const sql of settings) await client.run(sql).catch(() => undefined)
      await control.act(action, node)
    },
  })
}
