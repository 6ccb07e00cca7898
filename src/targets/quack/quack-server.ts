import { TargetLost } from '../../core/errors.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { maskEchoedSecret } from '../../core/secret.js'
import type { Scope } from '../../core/target.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import type { DuckDBTarget } from '../duckdb/duckdb-target.js'
import { describeFailureReason } from '../postgres-protocol/pg-node.js'
import { buildQuackCall, unwrapQuackOutcome } from './call.js'

/** A server's address and access token. */
export interface QuackEndpoint {
  /** Such as `quack:db.example:9494`. */
  readonly address: string
  readonly token: string
  /** By default, DuckDB uses HTTPS for every host except localhost. */
  readonly usesTls?: boolean
}

/**
 * The server, accessed through a DuckDB client. Each connection is a database that the client has
 * attached under a name.
 */
export class QuackServer {
  constructor(
    readonly client: DuckDBTarget,
    private readonly place: QuackEndpoint,
  ) {}

  /** Returns the reason if the connection fails. */
  async connect(connection: string): Promise<string | undefined> {
    const { address, token, usesTls } = this.place
    const tls = usesTls === undefined ? '' : `, DISABLE_SSL ${!usesTls}`
    const sql = `ATTACH ${quoteString(address)} AS ${quoteIdentifier(connection)} (TYPE quack, TOKEN ${quoteString(token)}${tls})`
    const outcome = await this.run(sql)
    return isSuccess(outcome)
      ? undefined
      : maskEchoedSecret(describeFailureReason(outcome), token, [address])
  }

  async disconnect(connection: string): Promise<void> {
    await this.run(`DETACH DATABASE IF EXISTS ${quoteIdentifier(connection)}`)
  }

  async ask(connection: string, sql: string): Promise<Outcome> {
    return unwrapQuackOutcome(sql, await this.run(buildQuackCall(connection, sql)))
  }

  /** Opens the connection that `administer` uses. Returns the reason if that fails. */
  async begin(scope: Scope): Promise<string | undefined> {
    await this.client.reset(scope)
    const reason = await this.connect(buildOwnConnectionName(scope))
    if (reason !== undefined) await this.client.clean(scope)
    return reason
  }

  /**
   * Sends one of goldeneye's internal statements. If the client or the server was lost, reconnects
   * and retries once.
   */
  async administer(sql: string, scope: Scope): Promise<Outcome> {
    const connection = buildOwnConnectionName(scope)
    const outcome = await this.ask(connection, sql)
    if (outcome.kind !== 'unknown') return outcome
    await this.client.clean(scope)
    const detail = await this.begin(scope)
    return detail === undefined ? this.ask(connection, sql) : { ...outcome, detail }
  }

  private async run(sql: string): Promise<Outcome> {
    try {
      return await this.client.run(sql)
    } catch (error) {
      if (!(error instanceof TargetLost)) throw error
      return { kind: 'unknown', reason: 'connection-lost', detail: error.reason }
    }
  }
}

export function buildOwnConnectionName({ schema }: Scope): string {
  return `${schema}_own`
}
