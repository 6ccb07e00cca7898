import { isSuccess, type Outcome } from '../../model/outcome.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { PgLink } from './pg-link.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** A node that does not answer a trivial query within this time counts as unresponsive. */
export const UNRESPONSIVE_MS = 2_000

const CONNECT_TIMEOUT_MS = 10_000

/** Never reached: the witness cuts its connection first, so it sends no cancel request. */
const LIMITS = { timeoutMs: 60_000, cancelGraceMs: 0 }

/** A connection that is opened before a fault and shows what happens to the clients of a node. */
export class NodeWitness {
  private constructor(private readonly link: PgLink) {}

  /** Returns undefined if the node does not accept the connection or does not answer on it. */
  static async open(settings: ConnectionSettings): Promise<NodeWitness | undefined> {
    try {
      const link = await PgLink.open({ ...settings, connectTimeoutMs: CONNECT_TIMEOUT_MS })
      const witness = new NodeWitness(link)
      if (isSuccess(await witness.query('SELECT 1', CONNECT_TIMEOUT_MS))) return witness
      witness.close()
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
    }
    return undefined
  }

  async query(sql: string, timeoutMs = UNRESPONSIVE_MS): Promise<Outcome> {
    const timer = setTimeout(() => this.link.cut(), timeoutMs)
    return this.link.query(sql, LIMITS).finally(() => clearTimeout(timer))
  }

  async isUnresponsive(): Promise<boolean> {
    return !isSuccess(await this.query('SELECT 1'))
  }

  /** Whether the server announced an orderly shutdown in PostgreSQL's words. A killed process announces nothing. */
  get sawCleanShutdown(): boolean {
    return /due to administrator command/.test(this.link.death ?? '')
  }

  close(): void {
    this.link.cut()
  }
}
