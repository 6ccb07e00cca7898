import { isSuccess, type Outcome } from '../../core/outcome.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { PgLink } from './pg-link.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** A node that does not answer a trivial query within this time counts as unresponsive. */
const TIMEOUT_MS = 10_000

/** Never reached: the witness cuts its connection first, so it sends no cancel request. */
const LIMITS = { timeoutMs: 60_000, cancelGraceMs: 0, expects: ['anything'] } as const

/** A connection that is opened before a fault and shows what happens to the clients of a node. */
export class NodeWitness {
  private constructor(private readonly link: PgLink) {}

  /** Returns undefined if the node does not accept the connection or does not answer on it. */
  static async open(settings: ConnectionSettings): Promise<NodeWitness | undefined> {
    try {
      // The end of the run must not close this connection: that would look like the effect of a fault.
      const link = await PgLink.open({ ...settings, over: undefined, connectTimeoutMs: TIMEOUT_MS })
      const witness = new NodeWitness(link)
      if (isSuccess(await witness.query('SELECT 1'))) return witness
      witness.close()
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
    }
    return undefined
  }

  async query(sql: string, timeoutMs = TIMEOUT_MS): Promise<Outcome> {
    const timer = setTimeout(() => this.link.cut(), timeoutMs)
    return this.link.query(sql, LIMITS).finally(() => clearTimeout(timer))
  }

  async isUnresponsive(timeoutMs = TIMEOUT_MS): Promise<boolean> {
    return !isSuccess(await this.query('SELECT 1', timeoutMs))
  }

  /** Whether the server sent PostgreSQL's message for an orderly shutdown. A killed process sends nothing. */
  get sawCleanShutdown(): boolean {
    return /due to administrator command/.test(this.link.death ?? '')
  }

  /** The version that the server announced at login. */
  get serverVersion(): string | undefined {
    return this.link.reported.get('server_version')
  }

  close(): void {
    this.link.cut()
  }
}

export async function acceptsClients(endpoint: ConnectionSettings): Promise<boolean> {
  const witness = await NodeWitness.open(endpoint)
  witness?.close()
  return witness !== undefined
}
