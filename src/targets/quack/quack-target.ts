import { TargetLost } from '../../core/errors.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { NodeChoice } from '../../core/plan.js'
import type { StateOptions, StateReport, StateUnavailable } from '../../core/state.js'
import type { Scope, Session, Target, TargetFacts } from '../../core/target.js'
import { quoteString } from '../../sql/identifiers.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import { Containment } from '../containment/containment.js'
import type { ContainmentRules } from '../containment/rules.js'
import { toAlternateScope } from '../own-names.js'
import { Checkpointer, Checkpoints } from '../postgres-protocol/checkpoints.js'
import { dropLeftovers } from '../postgres-protocol/cleanup/leftovers.js'
import { type Deployment, needsCheckpoints } from '../postgres-protocol/deployment.js'
import type { EmbeddedDuckDB } from '../postgres-protocol/embedded-duckdb.js'
import { describeFailureReason } from '../postgres-protocol/pg-node.js'
import { quack } from '../profile/quack.js'
import { ScopeSchemas } from '../scope-schemas.js'
import { readState } from '../state-queries.js'
import { buildOwnConnectionName, type QuackServer } from './quack-server.js'
import { QuackSession } from './quack-session.js'

export interface QuackParts {
  readonly server: QuackServer
  readonly reader: StatementReader
  readonly containment: ContainmentRules
  readonly duckdb: EmbeddedDuckDB | undefined
  readonly facts: TargetFacts
  readonly deployment: Deployment
  /** Provides the name of the checkpoint connections, which outlive a case. */
  readonly probe: Scope
}

interface OpenScope {
  readonly containment: Containment
  readonly checkpoints: Checkpoints | undefined
  readonly sessions: Set<QuackSession>
  opened: number
}

/** A shared DuckDB server, reached over DuckDB's own protocol. */
export class QuackTarget implements Target {
  /** What clean() could not drop, with the reason. */
  readonly leftovers: string[] = []
  /** Filled by close(): the checkpoints that still failed. */
  readonly warnings: string[] = []
  private readonly checkpointer = new Checkpointer((sql) => this.queryAlone(sql))
  private readonly scopes = new Map<string, OpenScope>()
  private readonly schemas = new ScopeSchemas()
  private connectionCount = 0

  constructor(private readonly parts: QuackParts) {}

  get facts(): TargetFacts {
    return this.parts.facts
  }

  get deployment(): Deployment {
    return this.parts.deployment
  }

  get duckdb(): EmbeddedDuckDB | undefined {
    return this.parts.duckdb
  }

  async reset(given: Scope): Promise<void> {
    const scope = toAlternateScope(given)
    const { server } = this.parts
    const reason = await server.begin(scope)
    if (reason !== undefined) throw new TargetLost(this.facts.name, reason)
    // Avoid `administer`, which would resend the same SQL if the response is lost.
    const send = (sql: string) => server.ask(buildOwnConnectionName(scope), sql)
    const made = await this.schemas.create(scope.schema, send)
    if (!isSuccess(made)) {
      await server.client.clean(scope)
      throw new TargetLost(this.facts.name, describeFailureReason(made))
    }
    const home = await this.schemas.databaseOf(scope.schema, this.facts.address, send)
    this.scopeOf(scope).containment.homeDatabase = home
  }

  async open(node: NodeChoice, given: Scope): Promise<Session> {
    const scope = toAlternateScope(given)
    const { server } = this.parts
    const open = this.scopeOf(scope)
    open.opened += 1
    const connection = `${scope.schema}_s${open.opened}`
    const client = await server.client.open(node, scope)
    const refusal =
      (await server.connect(connection)) ?? (await this.setUpConnection(connection, scope))
    const session: QuackSession = new QuackSession(
      {
        client,
        connection,
        refusal,
        reader: this.parts.reader,
        ...open,
        onClose: async () => {
          open.sessions.delete(session)
          await server.disconnect(connection)
        },
      },
      this.facts.address,
    )
    open.sessions.add(session)
    return session
  }

  async state(
    given: Scope,
    { volatileColumns, isAfterFault, missingCatalog, tables }: StateOptions = {},
  ): Promise<readonly (StateReport | StateUnavailable)[]> {
    const scope = toAlternateScope(given)
    const from = {
      schema: scope.schema,
      mayHaveMacros: true,
      duckdb: this.facts.duckdb,
      volatileColumns,
      isAfterFault,
      missingCatalog,
      tables,
    }
    return [await readState(this.facts.address, from, (sql) => this.query(sql, scope))]
  }

  async clean(given: Scope): Promise<void> {
    const scope = toAlternateScope(given)
    const { sessions, checkpoints } = this.scopeOf(scope)
    for (const session of [...sessions]) await session.close()
    const node = { query: (sql: string) => this.query(sql, scope) }
    const how = { profile: quack, isRisky: checkpoints?.isRisky === true }
    this.leftovers.push(...(await dropLeftovers(node, scope.schema, how)).kept)
    await checkpoints?.afterCleanup()
    this.scopes.delete(scope.schema)
    await this.parts.server.client.clean(scope)
  }

  async close(): Promise<void> {
    const warning = await this.checkpointer.finish(this.facts.address)
    if (warning !== undefined) this.warnings.push(warning)
    await this.parts.server.client.close()
  }

  /** Sends a statement on a connection that belongs to no case. */
  private async queryAlone(sql: string): Promise<Outcome> {
    const { server, probe } = this.parts
    this.connectionCount += 1
    const connection = `${probe.schema}_k${this.connectionCount}`
    const detail = await server.connect(connection)
    if (detail !== undefined) return { kind: 'unknown', reason: 'connection-lost', detail }
    return server.ask(connection, sql).finally(() => server.disconnect(connection))
  }

  private query(sql: string, scope: Scope): Promise<Outcome> {
    return this.parts.server.administer(sql, scope)
  }

  /**
   * Sets a new connection's time zone to UTC and its search path to the scope's schema. Returns the
   * reason on failure.
   */
  private async setUpConnection(
    connection: string,
    { schema }: Scope,
  ): Promise<string | undefined> {
    const { server } = this.parts
    // Ignore errors: without its time zone extension, DuckDB uses UTC anyway.
    await server.ask(connection, "SET TimeZone = 'UTC'")
    const placed = await server.ask(connection, `SET search_path = ${quoteString(schema)}`)
    return isSuccess(placed) ? undefined : describeFailureReason(placed)
  }

  private scopeOf(scope: Scope): OpenScope {
    const known = this.scopes.get(scope.schema)
    if (known) return known
    const open = {
      containment: new Containment(this.parts.reader, this.parts.containment),
      checkpoints: needsCheckpoints(this.parts.deployment)
        ? new Checkpoints(async () => this.checkpointer)
        : undefined,
      sessions: new Set<QuackSession>(),
      opened: 0,
    }
    this.scopes.set(scope.schema, open)
    return open
  }
}
