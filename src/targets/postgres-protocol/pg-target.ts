import { setTimeout as pause } from 'node:timers/promises'
import { assert, TargetLost, UsageError } from '../../core/errors.js'
import type { NodeControl } from '../../core/node-control.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Driver, NodeChoice } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { hasDatabasePerConnection } from '../../core/server-facts.js'
import { quoteShellWord } from '../../core/shell-word.js'
import type { NodeState, StateOptions } from '../../core/state.js'
import { hasInternalError } from '../../core/state.js'
import type {
  Kept,
  NodeAddress,
  ProcessUsage,
  Relocation,
  RelocationRequest,
  Scope,
  SessionAttempt,
  Target,
  TargetFacts,
} from '../../core/target.js'
import { Binder } from '../binder.js'
import { Containment } from '../containment/containment.js'
import { ScopeSchemas } from '../scope-schemas.js'
import { Checkpointer, Checkpoints } from './checkpoints.js'
import { DroppedScopes } from './cleanup/dropped-scopes.js'
import { findLeftovers } from './cleanup/leftovers.js'
import { buildPsqlRemovalCommand, buildPsqlShell } from './cleanup/psql.js'
import { ClusterLag } from './cluster/cluster-lag.js'
import { relocateScope } from './cluster/relocate.js'
import { ReplicationSupport } from './cluster/replication-support.js'
import { RetryPolicy } from './cluster/retry/retry-policy.js'
import { CaseTransactions, SessionRetries } from './cluster/retry/session-retries.js'
import { StateReader } from './cluster/state-reader.js'
import { ClusterNodes } from './cluster-nodes.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { connectFailureToOutcome, DEADLINE_OUTCOME } from './connection/connect-outcome.js'
import type { EmbeddedDuckDB } from './embedded-duckdb.js'
import { GlobalSettings } from './global-settings.js'
import type { ObjectHooks } from './hooks/object-hooks.js'
import { isServing } from './liveness.js'
import { MAY_BE_REJECTED, type PgLink } from './pg-link.js'
import { describeFailureReason, isFull, type PgNode } from './pg-node.js'
import { type DiskSpace, PgSession, type PgSessionHost } from './pg-session.js'
import type { ClusterKnowledge, OpenedOptions } from './pg-target-options.js'
import { PrivateDatabase, type SessionConnection } from './private-database.js'
import { NO_FILES } from './probe-node.js'
import { describeRestrictions } from './restrictions.js'
import { buildSearchPathReset, withPgLink } from './shared-session.js'

export const CANCEL_GRACE_MS = 1000
/**
 * Delays in milliseconds between attempts to reach a lost endpoint. After the last one, the target
 * is lost.
 */
const RETRY_WAITS_MS = [0, 100, 200, 400, 800, 1600, 3200]

/** Shortens the grace period for an endpoint that cannot cancel, because every hang would use all of it. */
const graceOf = ({ capabilities }: Profile) =>
  CANCEL_GRACE_MS / (capabilities.has('cancel') ? 1 : 5)

const NOTHING_KEPT = 'Nothing was kept, because the database ended with its connection.'

const isOwnScope = (schema: string) => /^goldeneye_[a-z0-9_]+$/.test(schema)

interface OpenScope {
  readonly binder: Binder
  readonly containment: Containment
  readonly checkpoints: Checkpoints | undefined
  readonly globals: GlobalSettings | undefined
  readonly hooks: ObjectHooks | undefined
  /** Set if each connection has its own database. */
  readonly database: PrivateDatabase | undefined
  readonly sessions: Set<PgSession>
  readonly room: DiskSpace
  readonly transactions: CaseTransactions
  /** The number of sessions opened so far. `any` and `follower` use it for round robin. */
  opened: number
  /** Whether a session sent a name that starts with the scope's, such as `${db:x}`. */
  hasOtherNames: boolean
  /** An internal error in a read has reached the oracles, or the reference has one too. */
  areReadsJudged?: true
}

type PgSessionStart = Pick<PgSessionHost, 'link' | 'isNotLetIn' | 'isBare'> & {
  readonly driver?: Driver
}

/** A cluster or single server that speaks the PostgreSQL protocol. */
export class PgTarget implements Target {
  readonly facts: TargetFacts
  readonly control: NodeControl | undefined
  readonly knowledge: ClusterKnowledge
  /** Filled by close(): the problems that remain on the server. */
  readonly warnings: string[] = []
  private readonly checkpointers = new Map<PgNode, Checkpointer>()
  private readonly scopes = new Map<string, OpenScope>()
  private readonly dropped: DroppedScopes
  private readonly schemas = new ScopeSchemas()
  private readonly nodes: ClusterNodes
  private readonly retries: RetryPolicy
  private readonly replication: ReplicationSupport

  constructor(
    private readonly options: OpenedOptions,
    hosts: readonly PgNode[],
  ) {
    const { profile, layout, probeName } = options
    const { topology } = layout
    this.nodes = new ClusterNodes(hosts, profile, layout)
    const nodes = this.nodes.all
    this.retries = new RetryPolicy(options.cluster)
    this.knowledge = options.knowledge ?? {
      states: new StateReader(profile, topology),
      lag: new ClusterLag(topology?.maxLagMs ?? 0),
    }
    this.replication = new ReplicationSupport(this.nodes, options, this.knowledge.lag)
    this.dropped = new DroppedScopes(profile, topology?.maxLagMs)
    // Marker tables stay until the end, and a node may miss the DROP of a probe.
    if (topology) this.dropped.dropAtEnd(probeName)
    const control = options.control?.(this.nodes)
    this.control = control && {
      ...control,
      act: (...call) => {
        for (const one of nodes) one.mayFail = true
        this.nodes.leaders.invalidate()
        return control.act(...call)
      },
    }
    this.facts = {
      name: options.name,
      version: options.version,
      duckdb: options.duckdb?.version,
      profile: options.profile.name,
      address: hosts.map((node) => node.address).join(','),
      nodes: nodes.map((node) => node.address),
      ...(topology && { topology }),
      ...(options.cluster?.conflicts && { conflicts: options.cluster.conflicts }),
      ...(options.server && { server: options.server }),
      ...(options.containment.isDisposable && { isDisposable: true }),
    }
  }

  get reported() {
    return this.options.reported
  }

  get writersWait(): boolean {
    return !this.options.profile.capabilities.has('optimistic-writes')
  }

  /** The given profile, or the probed one for a generic endpoint. */
  get profile(): Profile {
    return this.options.profile
  }

  get duckdb(): EmbeddedDuckDB | undefined {
    return this.options.duckdb
  }

  /** User-facing messages about what the endpoint does not allow, and how to fix it. */
  get restrictions(): readonly string[] {
    const { address, settings, isNarrow, pooler } = this.nodes.all[0] as PgNode
    return describeRestrictions({ ...this.options, address, user: settings.user, isNarrow, pooler })
  }

  /** What clean() could not drop, with the reason. */
  get leftovers(): readonly string[] {
    return this.dropped.leftovers
  }

  async reset(scope: Scope): Promise<void> {
    this.assertOwnScope(scope)
    for (const node of this.nodes.all) {
      node.mayFail = false
      node.probe = scope.isProbe ? this.options.probe : undefined
    }
    await this.verifyNotBanned()
    const over = this.nodes.all[0]?.settings.over
    let outcome: Outcome | undefined
    for (const waitMs of RETRY_WAITS_MS) {
      // Stop waiting for the endpoint after the run's deadline.
      if (waitMs > 0) await pause(waitMs, undefined, { signal: over }).catch(() => undefined)
      if (outcome && over?.aborted) break
      const node = await this.nodes.homeOf(scope)
      const send = (sql: string) => node.query(sql)
      // Check the server even without a schema: if it has exited, every statement of the case would fail.
      const creates = this.hasSchemas && !this.isPerConnection
      outcome = await (creates ? this.schemas.create(scope.schema, send) : send('SELECT 1'))
      if (!creates && outcome.kind !== 'unknown') return
      if (isSuccess(outcome)) return this.prepareScope(scope, node)
      this.nodes.abandonHome(scope)
      if (
        outcome.kind === 'error' &&
        !(await node.endAborted()) &&
        node === (await this.nodes.homeOf(scope))
      )
        break
      // Only a server restart helps. The caller decides how long to wait for it.
      if (outcome.kind === 'unknown' && outcome.isInvalidated) break
    }
    throw new TargetLost(this.options.name, outcome ? describeFailureReason(outcome) : 'no answer')
  }

  /** The connection for goldeneye's own statements survives a ban, but no case could open a session. */
  private async verifyNotBanned(): Promise<void> {
    for (const node of this.nodes.all) {
      if (node.ban) await withPgLink(node.connect(), async () => undefined)
      if (node.ban) throw new TargetLost(this.options.name, node.ban.message)
    }
  }

  private async prepareScope(scope: Scope, node: PgNode): Promise<void> {
    try {
      await this.replication.begin(scope, node)
      if (!this.isPerConnection) await this.findHomeDatabase(scope, node)
      await this.scopeOf(scope).hooks?.adoptNew()
    } catch (error) {
      // A hook has failed, and callers do not clean a scope that could not be reset.
      this.dropped.dropAtEnd(scope.schema)
      throw error
    }
  }

  private async findHomeDatabase(
    scope: Scope,
    node: Pick<PgNode, 'address' | 'query'>,
    schemas = this.schemas,
  ): Promise<void> {
    this.scopeOf(scope).containment.homeDatabase = this.profile.capabilities.has('duckdb-catalog')
      ? await schemas.databaseOf(scope.schema, node.address, (sql) => node.query(sql))
      : undefined
  }

  /** Creates the scope's schema in the database of one connection. Returns the outcome if that fails. */
  private async preparePrivateDatabase(
    scope: Scope,
    node: PgNode,
    link: PgLink,
  ): Promise<Outcome | undefined> {
    const query = (sql: string): Promise<Outcome> => node.queryOn(link, sql)
    const schemas = new ScopeSchemas()
    const outcome = await schemas.create(scope.schema, query)
    if (!isSuccess(outcome)) return outcome
    await this.findHomeDatabase(scope, { address: node.address, query }, schemas)
    return undefined
  }

  async open(choice: NodeChoice, scope: Scope, driver?: Driver): Promise<PgSession> {
    this.assertOwnScope(scope)
    const open = this.scopeOf(scope)
    // Increment before the first await, because a plan's sessions are opened concurrently.
    const opened = open.opened++
    try {
      const peer =
        choice === 'peer'
          ? await this.replication.addPeer(scope, () => open.binder.mayHaveMacros)
          : undefined
      const node = peer ?? (await this.nodes.forSession(choice, { opened, mayLag: false }, scope))
      const connect = () => this.connectInSchema(node, scope, driver)
      const connection = await (open.database?.enter(connect) ?? connect())
      return this.createSession(node, scope, { ...connection, driver })
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      return this.createSession(this.nodes.all[0] as PgNode, scope, { link: error.message })
    }
  }

  async attempt(
    choice: NodeChoice | NodeAddress,
    scope: Scope,
    onConnected: () => void,
  ): Promise<SessionAttempt> {
    this.assertOwnScope(scope)
    const open = this.scopeOf(scope)
    if (open.database) {
      const session = await this.open('any', scope)
      onConnected()
      return { kind: 'open', session }
    }
    const opened = open.opened++
    try {
      const node = await this.nodes.forSession(choice, { opened, mayLag: true }, scope)
      const link = await node.attempt(onConnected)
      if ('kind' in link) return { kind: 'refused', outcome: link }
      return { kind: 'open', session: this.createSession(node, scope, { link, isBare: true }) }
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      const isOver = this.nodes.all[0]?.settings.over?.aborted
      return {
        kind: 'refused',
        outcome: isOver ? DEADLINE_OUTCOME : connectFailureToOutcome(error),
      }
    }
  }

  private createSession(
    node: PgNode,
    scope: Scope,
    { link, isNotLetIn, isBare, driver }: PgSessionStart,
  ): PgSession {
    const open = this.scopeOf(scope)
    const { topology } = this.facts
    const { copies } = this.options
    // A second connection would be refused, or would wait for this session's transaction.
    const isAlone =
      node.isNarrow || (!this.isPerConnection && !this.profile.capabilities.has('multi-session'))
    const session: PgSession = new PgSession({
      link,
      isNotLetIn,
      isBare,
      isDriver: driver !== undefined,
      node: node.address,
      binder: open.binder,
      containment: open.containment,
      checkpoints: open.checkpoints,
      globals: open.globals,
      isPooled: node.isPooled,
      resetSql: this.options.containment.isOwnServer ? undefined : buildSearchPathReset(node),
      cancelGraceMs: this.options.cancelGraceMs ?? graceOf(this.profile),
      onClose: () => open.sessions.delete(session),
      isServing: () => isServing(node),
      onLost: () => node.detectCrash(),
      onTimeout: () => this.dropped.markLocked(scope.schema),
      onSend: (sql) => {
        open.hasOtherNames ||= sql.includes(`${scope.schema}_`)
      },
      shell: open.database ? undefined : () => buildPsqlShell(node.settings, scope.schema),
      wantsPostgresWords: this.options.profile.sql === 'postgres',
      hasNoPlace: !this.hasSchemas,
      isMoved: this.options.profile.movesSessions,
      room: open.room,
      hooks: open.hooks,
      checkCopy:
        copies && ((form, own) => copies.check(form, { node, link: isAlone ? own : undefined })),
      enterNode: () => this.replication.enter(scope, node),
      onWrite: () => this.replication.recordWrite(scope),
      barrier: this.replication.createSessionBarrier(scope, node),
      retries:
        topology &&
        new SessionRetries({
          policy: this.retries,
          transactions: open.transactions,
          node,
          followsLeader: topology.writes === 'leader',
        }),
      rejections: this.options.cluster?.rejections,
      onReset: (reset) => node.runConnectHook(reset),
      catchUp: this.options.catchUp,
    })
    open.sessions.add(session)
    return session
  }

  relocate(scope: Scope, request: RelocationRequest): Promise<Relocation | undefined> {
    const { nodes, replication, options } = this
    return relocateScope(scope, request, { nodes, replication, options })
  }

  usage(): ProcessUsage | undefined {
    return this.options.usage?.()
  }

  async state(scope: Scope, options: StateOptions = {}): Promise<readonly NodeState[]> {
    const states = await this.readStates(scope, options)
    const { expected = 'unknown' } = options
    const open = this.scopes.get(scope.schema)
    if (open && [...states, ...(expected === 'unknown' ? [] : expected)].some(hasInternalError))
      open.areReadsJudged = true
    return states
  }

  private async readStates(scope: Scope, options: StateOptions): Promise<readonly NodeState[]> {
    const { schema } = scope
    const { states } = this.knowledge
    // The case's own sessions hold all the connections that such a server allows.
    if (options.tables && this.nodes.all.some(({ isNarrow }) => isNarrow)) return []
    const mayHaveMacros = this.scopes.get(schema)?.binder.mayHaveMacros ?? true
    const wanted = { ...options, schema, mayHaveMacros, duckdb: this.facts.duckdb }
    const database = this.scopes.get(schema)?.database
    if (database) {
      const reader = await database.openReader()
      return reader ? states.read([reader], wanted) : []
    }
    const servers = options.servers?.addresses.map((address) => this.nodes.createNodeAt(address))
    if (servers) return states.readAndClose(servers, wanted)
    const read = async () => {
      const nodes = await this.nodes.having(scope)
      for (const { address } of nodes) await this.options.catchUp?.wait(address)
      return states.read(nodes, wanted)
    }
    return this.replication.compareNodes(scope, read, options)
  }

  async clean(scope: Scope): Promise<void> {
    this.assertOwnScope(scope)
    const open = this.scopes.get(scope.schema)
    for (const node of this.nodes.all) node.settleReads(scope.schema, open?.areReadsJudged === true)
    try {
      await Promise.all([...(open?.sessions ?? [])].map((session) => session.close()))
      await open?.hooks?.releaseAll()
    } finally {
      await this.dropScope(scope, open)
    }
  }

  private async dropScope(scope: Scope, open: OpenScope | undefined): Promise<void> {
    await open?.database?.close(scope.schema, this.profile)
    open?.binder.removeDirectories()
    this.scopes.delete(scope.schema)
    if (this.isPerConnection) return this.nodes.release(scope)
    const isRisky = open?.checkpoints?.isRisky === true
    await open?.globals?.restore()
    // A scope without sessions was filled by another client, whose statements are unknown.
    const isOnlySchema = this.hasSchemas && !!open && open.opened > 0 && !open.hasOtherNames
    await this.dropped.drop(
      await this.replication.awaitHome(scope),
      scope.schema,
      isRisky,
      isOnlySchema,
    )
    await open?.checkpoints?.afterCleanup()
    this.nodes.release(scope)
    this.replication.release(scope)
  }

  /** Closes the scope's sessions but leaves its objects and folders in place. */
  async keep(scope: Scope): Promise<Kept> {
    if (this.isPerConnection) {
      await this.clean(scope)
      return { shells: [], cleanUp: [], notes: [NOTHING_KEPT] }
    }
    const open = this.scopes.get(scope.schema)
    await Promise.all([...(open?.sessions ?? [])].map((session) => session.close()))
    this.scopes.delete(scope.schema)
    const node = await this.nodes.homeOf(scope)
    const found = await findLeftovers(node, this.options.profile, scope.schema)
    const rows = found.kind === 'rows' ? found.rows : [['DROP SCHEMA', scope.schema] as const]
    const folder = open?.binder.madeFolder
    return {
      shells: [buildPsqlShell(node.settings, scope.schema)],
      cleanUp: [
        ...rows.map(([verb, name]) =>
          buildPsqlRemovalCommand(node.settings, verb ?? '', name ?? ''),
        ),
        ...(folder === undefined ? [] : [`rm -r ${quoteShellWord(folder)}`]),
      ],
      notes: [],
    }
  }

  async close(): Promise<void> {
    const sessions = [...this.scopes.values()].flatMap((scope) => [...scope.sessions])
    // A failing hook must not prevent the cleanup.
    const warn = (error: unknown): void => {
      if (!(error instanceof UsageError)) throw error
      this.warnings.push(`warning: ${error.message}`)
    }
    await Promise.all(sessions.map((session) => session.close().catch(warn)))
    await this.replication.releaseMarkers().catch(warn)
    for (const [schema, { binder, database }] of this.scopes) {
      await database?.close(schema, this.profile)
      binder.removeDirectories()
    }
    await this.dropped.finish(this.nodes)
    for (const address of this.facts.topology ? this.dropped.uncleanNodes : [])
      this.warnings.push(
        `warning: the node ${address} still has objects of this run; run clean with that address in --subject`,
      )
    for (const [{ address }, checkpointer] of this.checkpointers) {
      const warning = await checkpointer.finish(address)
      if (warning !== undefined) this.warnings.push(warning)
    }
    await Promise.all(this.nodes.all.map((node) => node.close()))
    for (const { address } of this.nodes.all.filter((node) => node.hasFailedLastLogin))
      this.warnings.push(
        `warning: ${address} did not accept a login at the end of the run; check that the server still works`,
      )
    await this.options.catchUp?.close()
  }

  /** Without schemas, only cases that create nothing can run. */
  private get hasSchemas(): boolean {
    return this.profile.capabilities.has('schemas')
  }

  private get isPerConnection(): boolean {
    return hasDatabasePerConnection(this.options.server)
  }

  private assertOwnScope({ schema }: Scope): void {
    assert(isOwnScope(schema), `the schema ${schema} is not ours to create and drop`)
  }

  private scopeOf(caseScope: Scope): OpenScope {
    const { schema } = caseScope
    const known = this.scopes.get(schema)
    if (known) return known
    const { files = NO_FILES, secrets, containment, duckdb } = this.options
    const isOwnDuckDB = containment.isOwnServer && duckdb !== undefined
    const scope = {
      binder: new Binder(schema, { files, secrets }),
      containment: new Containment(this.options.reader, this.options.containment),
      checkpoints: this.options.isInFile
        ? new Checkpoints(() => this.findCheckpointer(caseScope))
        : undefined,
      globals: isOwnDuckDB ? new GlobalSettings(this.nodes.all) : undefined,
      hooks: this.replication.createHooks(caseScope),
      database: this.isPerConnection ? new PrivateDatabase(this.nodes.all[0] as PgNode) : undefined,
      sessions: new Set<PgSession>(),
      room: {},
      transactions: new CaseTransactions(),
      opened: 0,
      hasOtherNames: false,
    }
    this.scopes.set(schema, scope)
    return scope
  }

  /** Opens a connection in the scope's schema, or returns the reason why it failed. */
  private async connectInSchema(
    node: PgNode,
    scope: Scope,
    driver?: Driver,
  ): Promise<SessionConnection> {
    try {
      const link = await node.connect(driver?.startup)
      if (!this.hasSchemas || node.isPooled) return { link }
      const failure = this.isPerConnection && (await this.preparePrivateDatabase(scope, node, link))
      const outcome = failure || (await node.useSchema(link, scope.schema))
      if (isSuccess(outcome)) return { link }
      await link.close()
      return { link: describeFailureReason(outcome) }
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      return {
        link: error.message,
        isNotLetIn: error.obstacle === 'banned' || (node.isNarrow && isFull(error)),
      }
    }
  }

  private async findCheckpointer(scope: Scope): Promise<Checkpointer> {
    const node = await this.nodes.homeOf(scope)
    return this.checkpointers.getOrInsertComputed(
      node,
      () => new Checkpointer((sql) => node.query(sql, { expects: MAY_BE_REJECTED })),
    )
  }
}
