import { join, resolve } from 'node:path'
import { TargetLost, UsageError } from '../../core/errors.js'
import type { Outcome } from '../../core/outcome.js'
import type { NodeChoice } from '../../core/plan.js'
import type { StateOptions, StateReport, StateUnavailable } from '../../core/state.js'
import {
  IN_PROCESS,
  type Kept,
  type ProcessUsage,
  type Scope,
  type Session,
  type Target,
  type TargetFacts,
} from '../../core/target.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import { Binder, type BinderOptions, type SecretSource } from '../binder.js'
import { Containment } from '../containment/containment.js'
import { getSharedStatementReader } from '../containment/reader.js'
import { type ContainmentRules, OWN_PROCESS } from '../containment/rules.js'
import { getFirstCell } from '../first-cell.js'
import { sumProcessTreeUsage } from '../processes/usage.js'
import { readState } from '../state-queries.js'
import { resolveCopiesFolder } from '../user-files.js'
import { AnnouncedStatements } from './announced-statements.js'
import { DuckDBChild } from './child-process.js'
import { DuckDBSession, type ProcessLoss } from './duckdb-session.js'
import { buildStateNotSavedResult, keepAsFiles } from './keep-as-files.js'
import { prepareLibraryEnvironment } from './other-versions.js'
import type { InstanceSettings } from './protocol.js'
import { StatementLog } from './statement-log.js'
import { extractDuckDBVersion } from './version.js'

export interface DuckDBTargetOptions {
  /** Its role in a run, such as `reference`; also the name of its node. */
  readonly name: string
  /** Its name in reports; `name` by default. */
  readonly label?: string
  /**
   * Holds the statement log `<name>.last.sql` and the files that plans write to `${dir:x}`. Created
   * if missing.
   */
  readonly directory: string
  readonly threads?: number
  /** DuckDB settings, global: `{ preserve_insertion_order: 'false', disabled_optimizers: 'filter_pushdown' }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>
  /** Files of extensions that are loaded before anything else, signed or not; nothing is ever installed. */
  readonly extensions?: readonly string[]
  /**
   * Lifts the file access restrictions, which would stop a DuckLake client from connecting to a
   * catalog on an endpoint.
   */
  readonly reachesEndpoint?: boolean
  /** Prefixes in object storage that the file access restrictions allow. */
  readonly remoteFolders?: readonly string[]
  readonly redirectPaths?: BinderOptions['redirectPaths']
  /**
   * Reuses prepared statements. Off by default, because DuckDB 1.5.6 then returns wrong values with
   * ORDER BY.
   */
  readonly reusesPrepared?: boolean
  /** Another installed DuckDB, see `installedDuckDBs`. */
  readonly module?: string
  /** The file of a DuckDB library that is used instead of the installed one. */
  readonly library?: string
  /**
   * Stores the database in a file of this storage version, such as `v1.0.0`, which limits the
   * supported types. Default: in memory.
   */
  readonly storage?: string
  readonly secrets?: SecretSource
  /** What plans may do outside their own schemas. The reference uses the subject's rules. */
  readonly containment?: ContainmentRules
  /** How long an interrupted statement may take to stop; 2000 by default. */
  readonly interruptGraceMs?: number
  /** Called after a dead process has been replaced, with the reason why it ended. */
  readonly onReplaced?: (death: string) => void
}

const INTERRUPT_GRACE_MS = 2000
const START_ATTEMPTS_MAX = 3

/** Standalone DuckDB in a child process. Throws UsageError when DuckDB refuses the settings. */
export async function openDuckDBTarget(options: DuckDBTargetOptions): Promise<DuckDBTarget> {
  const settings = buildInstanceSettings(options)
  const reader = await getSharedStatementReader()
  try {
    const child = await DuckDBChild.start(settings)
    const version = await child.run('SELECT version()')
    return new DuckDBTarget(options, settings, {
      child,
      reader,
      version: getFirstCell(version) ?? 'unknown',
    })
  } catch (error) {
    throw new UsageError(
      `DuckDB failed to start: ${(error as Error).message}`,
      options.library === undefined
        ? 'Check the settings of the reference.'
        : `Check that ${options.library} is a DuckDB library for this platform.`,
    )
  }
}

function buildInstanceSettings(options: DuckDBTargetOptions): InstanceSettings {
  const { threads, settings = {}, reusesPrepared = false } = options
  const { extensions, module, library, directory, storage, reachesEndpoint } = options
  return {
    folders: reachesEndpoint
      ? undefined
      : [
          resolveTargetFolder(options),
          resolveCopiesFolder(directory),
          ...(options.remoteFolders ?? []),
        ],
    module,
    library,
    environment: library === undefined ? undefined : prepareLibraryEnvironment(library, directory),
    creation: {
      ...(extensions === undefined ? {} : UNSIGNED),
      ...(threads === undefined ? {} : { threads: String(threads) }),
    },
    file: storage === undefined ? undefined : { folder: resolveTargetFolder(options), storage },
    global: Object.fromEntries(Object.entries(settings).map(([k, v]) => [k, String(v)])),
    reusesPrepared,
    extensions,
  }
}

/** The target's folder, which has a subfolder for each scope. */
function resolveTargetFolder({ directory, name }: DuckDBTargetOptions): string {
  return resolve(directory, name)
}

/**
 * Settings for custom-built extensions: allow unsigned ones, and disable automatic installing and
 * loading.
 */
const UNSIGNED = {
  allow_unsigned_extensions: 'true',
  autoinstall_known_extensions: 'false',
  autoload_known_extensions: 'false',
}

/** The resources of one scope between `reset` and `clean`. */
interface OpenScope {
  readonly binder: Binder
  readonly containment: Containment
  readonly announced: AnnouncedStatements
  readonly sessions: Set<DuckDBSession>
}

export class DuckDBTarget implements Target {
  readonly facts: TargetFacts
  private child: DuckDBChild
  private readonly reader: StatementReader
  private readonly statementLog: StatementLog
  private readonly scopes = new Map<string, OpenScope>()
  private readonly lost: ProcessLoss[] = []
  private starting: Promise<void> | undefined
  private renewing: Promise<void> | undefined
  private sessionCount = 0
  private isClosed = false
  /** Set when a scope could not be cleaned; the next renewal then always makes a fresh instance. */
  private mustRenew = false

  constructor(
    private readonly options: DuckDBTargetOptions,
    private readonly settings: InstanceSettings,
    {
      child,
      reader,
      version,
    }: { readonly child: DuckDBChild; readonly reader: StatementReader; readonly version: string },
  ) {
    this.child = child
    this.reader = reader
    this.statementLog = new StatementLog(join(options.directory, `${options.name}.last.sql`))
    const { name, label = name } = options
    const duckdb = extractDuckDBVersion(version)
    const place = { address: IN_PROCESS, nodes: [name] }
    this.facts = { name: label, version, duckdb, profile: 'duckdb', ...place }
  }

  get incidents(): readonly ProcessLoss[] {
    return this.lost
  }

  /** The id of the current child process, for callers that inject faults. */
  get processId(): number | undefined {
    return this.child.pid
  }

  async reset(scope: Scope): Promise<void> {
    this.scopeOf(scope) // Registered first, because the instance is not renewed while a scope is open.
    await this.renewing
    await this.revive()
    const made = await this.child
      .run(`CREATE SCHEMA ${quoteIdentifier(scope.schema)}`)
      .catch((error: Error) => ({ kind: 'error' as const, message: error.message }))
    if (made.kind === 'error') throw new TargetLost(this.options.name, made.message)
  }

  async open(_node: NodeChoice, scope: Scope): Promise<Session> {
    const { binder, containment, announced, sessions } = this.scopeOf(scope)
    this.sessionCount += 1
    const number = this.sessionCount
    const session: DuckDBSession = new DuckDBSession(number, {
      child: this.child,
      binder,
      containment,
      announced,
      interruptGraceMs: this.options.interruptGraceMs ?? INTERRUPT_GRACE_MS,
      log: (n, statement) => this.statementLog.write(`${scope.schema}/${n}`, statement),
      onIncident: (incident) => this.lost.push(incident),
      onClose: () => sessions.delete(session),
    })
    sessions.add(session)
    // If the process has died, the session reports that with its first statement.
    await this.child
      .request({ op: 'open', session: number, schema: scope.schema })
      .catch((error: Error) => {
        if (error.name !== 'ChildDied') throw new TargetLost(this.options.name, error.message)
      })
    return session
  }

  /**
   * Runs one of goldeneye's own statements with the scope's placeholders bound. Throws TargetLost
   * if the process has died.
   */
  async administer(sql: string, scope: Scope): Promise<Outcome> {
    const { binder } = this.scopeOf(scope)
    return binder.redactOutcome(await this.run(binder.bind(sql)))
  }

  /** Like `administer`, but without placeholders. */
  async run(sql: string): Promise<Outcome> {
    try {
      return await this.child.run(sql)
    } catch (error) {
      throw new TargetLost(this.options.name, (error as Error).message)
    }
  }

  async loadedVersion(extension: string): Promise<string | undefined> {
    const found = await this.child.run(
      `SELECT extension_version FROM duckdb_extensions() WHERE loaded AND extension_name = ${quoteString(extension)}`,
    )
    return getFirstCell(found)
  }

  usage(): ProcessUsage | undefined {
    return this.child.pid === undefined ? undefined : sumProcessTreeUsage([this.child.pid])
  }

  async state(
    { schema }: Scope,
    options: StateOptions = {},
  ): Promise<readonly (StateReport | StateUnavailable)[]> {
    const node = this.options.name
    try {
      const mayHaveMacros = this.scopes.get(schema)?.binder.mayHaveMacros ?? true
      return [
        await readState(
          node,
          { ...options, schema, mayHaveMacros, duckdb: this.facts.duckdb },
          (sql) => this.child.run(sql, 'read'),
        ),
      ]
    } catch (error) {
      return [{ node, kind: 'unavailable', reason: (error as Error).message }]
    }
  }

  async clean(scope: Scope): Promise<void> {
    const open = this.scopes.get(scope.schema)
    for (const session of [...(open?.sessions ?? [])]) await session.close()
    open?.binder.removeDirectories()
    // If the process has died, or dies here, nothing is left to drop.
    await this.dropScope(scope.schema).catch(() => undefined)
    // The scope stays registered until now, so that no other one renews the instance under its cleanup.
    this.scopes.delete(scope.schema)
    await this.renew().catch(() => undefined)
  }

  /** Keeps the scope as database files in `folder`, because no other process can reach a database in memory. */
  async keep(scope: Scope, folder: string, { isCopy } = { isCopy: false }): Promise<Kept> {
    const kept =
      this.child.death === undefined
        ? await keepAsFiles(
            scope.schema,
            { folder, name: this.options.name, scratch: resolveTargetFolder(this.options) },
            (sql) => this.child.run(sql),
          ).catch((error: Error) => buildStateNotSavedResult(error.message))
        : buildStateNotSavedResult(this.child.death)
    if (!isCopy) await this.clean(scope)
    return kept
  }

  async close(): Promise<void> {
    if (this.isClosed) return
    this.isClosed = true
    await this.child.close('the target was closed')
    for (const { binder } of this.scopes.values()) binder.removeDirectories()
    this.statementLog.close()
  }

  private scopeOf({ schema }: Scope): OpenScope {
    const known = this.scopes.get(schema)
    if (known) return known
    const { directory, secrets } = this.options
    const files = {
      directory: resolveTargetFolder(this.options),
      copies: resolveCopiesFolder(directory),
    }
    const binder = new Binder(schema, {
      files: { kind: 'shared', ...files },
      secrets,
      redirectPaths: this.options.redirectPaths,
    })
    const rules = this.options.containment ?? OWN_PROCESS
    const containment = new Containment(this.reader, rules)
    const scope: OpenScope = {
      binder,
      containment,
      announced: new AnnouncedStatements(),
      sessions: new Set(),
    }
    this.scopes.set(schema, scope)
    return scope
  }

  private async dropScope(schema: string): Promise<void> {
    const prefix = quoteString(`${schema}_`)
    const found = await this.child.run(`
      SELECT 'DETACH DATABASE', database_name, NULL FROM duckdb_databases()
      WHERE starts_with(database_name, ${prefix})
      UNION ALL
      SELECT 'DROP SCHEMA', database_name, schema_name FROM duckdb_schemas()
      WHERE NOT starts_with(database_name, ${prefix})
        AND (schema_name = ${quoteString(schema)} OR starts_with(schema_name, ${prefix}))`)
    if (found.kind !== 'rows') this.renewLater()
    for (const [verb, database, name] of found.kind === 'rows' ? found.rows : []) {
      const outcome = await this.child.run(
        name === null || name === undefined
          ? `${verb} ${quoteIdentifier(database as string)}`
          : `${verb} ${quoteIdentifier(database as string)}.${quoteIdentifier(name)} CASCADE`,
      )
      if (outcome.kind === 'error') this.renewLater()
    }
  }

  private renewLater(): void {
    this.mustRenew = true
  }

  private async renew(): Promise<void> {
    if (this.scopes.size > 0 || this.child.death !== undefined) return
    const isForced = this.mustRenew
    this.mustRenew = false
    this.renewing = this.child
      .request({ op: 'renew', isForced })
      .then(() => undefined)
      .finally(() => {
        this.renewing = undefined
      })
    await this.renewing
  }

  /** Restarts the process if it has died. Concurrent callers share one restart. */
  private async revive(): Promise<void> {
    if (this.child.death === undefined) return
    this.starting ??= this.restart().finally(() => {
      this.starting = undefined
    })
    await this.starting
  }

  private async restart(): Promise<void> {
    let reason = ''
    const death = this.child.death ?? 'it ended'
    for (let attempt = 0; attempt < START_ATTEMPTS_MAX; attempt += 1) {
      try {
        this.child = await DuckDBChild.start(this.settings)
        this.options.onReplaced?.(death)
        return
      } catch (error) {
        reason = (error as Error).message
      }
    }
    throw new TargetLost(this.options.name, `the process could not be restarted: ${reason}`)
  }
}
