import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { significantTokens, wordOf } from '../../sql/lexer.js'
import { changesSearchPath, readSetting } from '../../sql/setting.js'
import { splitStatements } from '../../sql/split.js'
import { changesSetting, isRead, statementKind } from '../../sql/statement-kind.js'
import { isPostgresOnlySetting } from '../containment/settings.js'
import { dropLeftovers } from './cleanup/leftovers.js'
import type { ReadableNode } from './cluster/state-reader.js'
import { OF_STATE_READ } from './cluster/state-reader.js'
import { MAY_BE_REJECTED, type PgLink } from './pg-link.js'
import { type PgNode, SET_ZONE } from './pg-node.js'
import type { PgSessionHost } from './pg-session.js'

export type SessionConnection = Pick<PgSessionHost, 'link' | 'isNotLetIn'>

const NO_SECOND_CONNECTION: SessionConnection = {
  link: 'it needs a second connection, which would have a different database',
  isNotLetIn: true,
}

/**
 * The database of one case, on a server that gives each connection its own. The connection outlives
 * the case's session, because only it can read the final state.
 */
export class PrivateDatabase {
  private link: PgLink | undefined
  private hasSession = false
  private hasWrites = false
  /** For each setting that the session has changed: the statement that undoes the change. */
  private readonly resets = new Map<string, string>()

  constructor(private readonly node: PgNode) {}

  /** Returns the connection for a new session. It calls `connect` only if an empty database is right for the session. */
  async enter(connect: () => Promise<SessionConnection>): Promise<SessionConnection> {
    if (this.hasSession) return NO_SECOND_CONNECTION
    if (this.link && this.hasWrites)
      return this.link.death === undefined ? NO_SECOND_CONNECTION : { link: this.link }
    this.hasSession = true
    await this.link?.close()
    this.resets.clear()
    const { link, isNotLetIn } = await connect()
    this.link = typeof link === 'string' ? undefined : link
    if (this.link) return { link: this.lend(this.link) }
    this.hasSession = false
    return { link, isNotLetIn }
  }

  private lend(link: PgLink): PgLink {
    return wrapWithOverrides(link, {
      run: async (sent, limits) => {
        const reply = await link.run(sent, limits)
        this.observe(sent.text, reply.outcomes)
        return reply
      },
      close: async () => {
        this.hasSession = false
      },
    })
  }

  private observe(sql: string, outcomes: readonly Outcome[]): void {
    for (const [at, { text }] of splitStatements(sql).entries()) {
      const kind = statementKind(text)
      this.hasWrites ||= !changesSetting(kind) && !isRead(text)
      const hasFailed = outcomes.slice(0, at + 1).some((one) => one.kind === 'error')
      if (/^(?:SET|RESET|PRAGMA|DISCARD)\b/.test(kind) && !hasFailed) this.trackSetting(text)
    }
  }

  /**
   * Returns what reads the database as a new connection would. Returns undefined while the session's
   * transaction or settings would change what it sees.
   */
  async openReader(): Promise<ReadableNode | undefined> {
    const { link, node, resets } = this
    if (!link) return undefined
    if (this.hasSession && (link.transaction.isOpen || resets.size > 0)) return undefined
    // Closing the connection would have rolled back its transaction. A ROLLBACK fails if there was none.
    if (link.transaction.isOpen) await node.queryOn(link, 'ROLLBACK')
    const failure = await this.resetSettings(link)
    const query = async (sql: string): Promise<Outcome> =>
      failure ?? node.queryOn(link, sql, { expects: OF_STATE_READ })
    return { address: node.address, mayFail: node.mayFail, query }
  }

  /** Returns the outcome if a setting remains, which could make correct tables look wrong. */
  private async resetSettings(link: PgLink): Promise<Outcome | undefined> {
    for (const [name, sql] of [...this.resets].reverse()) {
      const outcome = await this.node.queryOn(link, sql, { expects: MAY_BE_REJECTED })
      if (!isSuccess(outcome)) return outcome
      this.resets.delete(name)
    }
    return undefined
  }

  /** Drops the case's objects first, in case the server gives the database to a later client. */
  async close(schema: string, profile: Profile): Promise<void> {
    const { link, node } = this
    if (!link) return
    const query = (sql: string): Promise<Outcome> => node.queryOn(link, sql)
    try {
      if (link.death !== undefined) return
      if (link.transaction.isOpen) await query('ROLLBACK')
      await dropLeftovers({ query }, schema, { profile, isRisky: false })
    } finally {
      await link.close()
    }
  }

  private trackSetting(sql: string): void {
    const tokens = significantTokens(sql)
    const { scope, name: token, isAssigned } = readSetting(tokens)
    const name = normalizeIdentifier(token?.text)
    // The state is read in UTC, which is not the server's default.
    if (['timezone', 'time', 'all'].includes(name)) {
      if (/'UTC'\s*$/i.test(sql)) this.resets.delete('timezone')
      else this.resets.set('timezone', SET_ZONE)
    } else if (wordOf(tokens[0]) === 'RESET') this.resets.delete(name)
    else if (
      isAssigned &&
      scope !== 'LOCAL' &&
      !changesSearchPath(sql) &&
      !isPostgresOnlySetting(name)
    )
      this.resets.set(name, `RESET ${scope ? `${scope} ` : ''}${token?.text}`)
  }
}
