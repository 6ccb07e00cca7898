import { setMaxListeners } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import type { Expected, UnexpectedFailure } from '../../core/expected-failure.js'
import {
  type Failure,
  isInternalError,
  isSuccess,
  isTimeout,
  type Outcome,
} from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { statement } from '../../core/statement.js'
import { quoteString } from '../../sql/identifiers.js'
import type { ProbeRetries } from '../profile/probe-retries.js'
import { type RestartReason, retryUntilBack } from '../retry-until-back.js'
import type { RetryPolicy } from './cluster/retry/retry-policy.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { getConnectionThrottle } from './connection/connection-throttle.js'
import { pingEndpoint } from './connection/ping.js'
import { buildHookError } from './hooks/sql-hooks.js'
import { detectInvalidation, parseEarlierInvalidation } from './invalidated.js'
import type { Pooler } from './overrides.js'
import { MAY_BE_REJECTED, PgLink, type RunLimits } from './pg-link.js'
import { addPoolerStartup, resolvePooler } from './pooler.js'
import { type ConnectionSettings, formatAddress } from './settings/connection-settings.js'
import {
  detectSharedTransaction,
  forgetSettings,
  restoreSettings,
  rollBackSharedSession,
  saveOriginalSettings,
  sharesConnection,
} from './shared-session.js'

/** The timeout for goldeneye's internal statements. */
const OWN_TIMEOUT_MS = 30_000
/**
 * How long to stop querying an endpoint that did not respond. Otherwise each statement could take
 * the full timeout again.
 */
const BACKOFF_MS = 5_000

/**
 * If a second connection takes longer than this to open, the endpoint is assumed to be waiting for
 * the first to close.
 */
const SECOND_CONNECTION_TIMEOUT_MS = 5_000

/** What setup and cleanup may get. An object or the file of a database may be gone or left over, and other clients use the catalog too. */
const OF_UPKEEP: Expected = [
  'unsupported',
  'unavailable',
  'conflict',
  'catalog',
  'binder',
  'dependency',
  ({ message }) => /No such file or directory/.test(message),
]

const PING_TIMEOUT_MS = 2_000
/** A ping follows a lost connection, to find out whether the server is down. */
const OF_PING: Expected = [...MAY_BE_REJECTED, 'timeout', 'closed']
export const SET_ZONE = "SET TimeZone = 'UTC'"

/** The connections for goldeneye's internal statements, by endpoint address. */
const ownLinks = new Map<string, readonly PgLink[]>()

export function listOwnLinks(address: string): readonly PgLink[] {
  return (ownLinks.get(address) ?? []).filter((one) => one.death === undefined && !one.isReleased)
}

/** A crash closes all connections within this time. */
const CRASH_WINDOW_MS = 200

/** One endpoint, with a connection for goldeneye's internal statements that is reopened if it is lost. */
export class PgNode {
  readonly address: string
  private link: PgLink | undefined
  /** The pending connection attempt. Concurrent callers share it, so that no connection leaks. */
  private opening: Promise<PgLink> | undefined
  private isNarrow_ = false
  private readonly failedReads = new Map<string, Failure>()
  private isGone = false
  /** The failures before the first session is set up. If none ever is, the login has failed, which is no finding. */
  private held: UnexpectedFailure[] | undefined = []
  /** The connections handed out by this node, tracked until their transactions have ended. */
  private readonly issued = new Set<PgLink>()
  /**
   * Whether a closed session ran USE, which on a shared session may leave all clients in the case's
   * database.
   */
  private mayBeMoved = false
  /** Whether a session has lost its connection since the last internal statement. */
  private mayHaveCrashed = false
  /** Set after a statement got no response. */
  private silent: { readonly outcome: Outcome; readonly untilMs: number } | undefined
  readonly settings: ConnectionSettings
  /** For a question about the server. */
  readonly limits: RunLimits
  /** Aborted when the node is closed, so that no pending login outlives it. */
  private readonly closing = new AbortController()
  /** Aborted by `closing` or at the run's deadline. It is shared, because Node keeps a record of every combined signal. */
  private readonly over: AbortSignal
  /** Set during fault injection, when missing responses are expected. */
  mayFail = false
  /** Set on a cluster, for goldeneye's internal statements. */
  retries: RetryPolicy | undefined
  /** Set until the first case begins, while the statements serve to find out what the server can do. */
  probe: ProbeRetries | undefined
  /** Set by close() if the server no longer accepted a new client. */
  hasFailedLastLogin = false
  /** Set if the first connection must show that clients do not share a session, before it changes anything. */
  needsOwnSession = false
  /** Known after the first connection. */
  pooler: Pooler | undefined
  private detection: Promise<Pooler | undefined> | undefined
  /** Set while the server rejects this client's connections as a penalty. */
  ban: ConnectFailure | undefined

  constructor(
    settings: ConnectionSettings,
    private profile: Profile,
    cancelGraceMs: number,
  ) {
    this.address = formatAddress(settings)
    const onUnexpected = (failure: UnexpectedFailure): void => {
      if (this.held) this.held.push(failure)
      else if (!this.mayFail) settings.onUnexpected?.(failure)
    }
    this.settings = { ...settings, onUnexpected }
    this.limits = { timeoutMs: OWN_TIMEOUT_MS, cancelGraceMs, expects: MAY_BE_REJECTED }
    this.over = AbortSignal.any([this.closing.signal, ...(settings.over ? [settings.over] : [])])
    setMaxListeners(0, this.over) // Each open connection listens.
  }

  /** Throws ConnectFailure. */
  connected(): Promise<PgLink> {
    if (this.link && this.link.death === undefined && !this.link.isReleased)
      return Promise.resolve(this.link)
    this.opening ??= this.reconnect().finally(() => {
      this.opening = undefined
    })
    return this.opening
  }

  private async reconnect(): Promise<PgLink> {
    this.link = await this.connect()
    this.issued.delete(this.link)
    ownLinks.set(this.address, [...listOwnLinks(this.address), this.link])
    return this.link
  }

  /** Uses this profile's session setup for all future connections. */
  async setUpAs(profile: Profile): Promise<void> {
    this.profile = profile
    await this.link?.close()
  }

  /**
   * Whether the endpoint lacks room for the internal connection alongside others. If so, it is
   * closed before another opens.
   */
  get isNarrow(): boolean {
    return this.isNarrow_
  }

  /** Whether other clients get the server connection after each transaction, so that nothing may be set on it. */
  get isPooled(): boolean {
    return this.pooler?.mode === 'transaction'
  }

  /** Opens a new connection and sends the profile's setup statements. Throws ConnectFailure. */
  async connect(startup?: ConnectionSettings['startup']): Promise<PgLink> {
    await this.rollBackAbandoned()
    try {
      const link = await this.connectAlongsideInternal(startup)
      this.reportHeld()
      return this.track(link)
    } catch (error) {
      // During a ban, only a connection that is already open can clean up.
      if (!isFull(error) && !this.ban) await this.closeInternalLinks()
      throw error
    }
  }

  private reportHeld(): void {
    const { held = [] } = this
    this.held = undefined
    for (const one of held) this.settings.onUnexpected?.(one)
  }

  private async connectAlongsideInternal(startup: ConnectionSettings['startup']): Promise<PgLink> {
    const hasInternalLink = this.link !== undefined && this.link.death === undefined
    if (!hasInternalLink) {
      let link = await this.openDetected(startup)
      if (this.isPooled) return link
      await saveOriginalSettings(this, (sql) =>
        this.sendWithRetries(sql, async () => {
          link = await this.reopenIfClosed(link, startup)
          return this.runSetupQuery(link, sql, SECOND_CONNECTION_TIMEOUT_MS)
        }),
      )
      await this.verifyOwnSession(link)
      return this.setUp(link, startup)
    }
    if (!this.isNarrow_) {
      try {
        return await this.setUp(
          await this.openThrottled({ startup, timeoutMs: SECOND_CONNECTION_TIMEOUT_MS }),
          startup,
        )
      } catch (error) {
        if (!isFull(error)) throw error
        this.isNarrow_ = true
      }
    }
    await this.link?.release()
    return this.setUp(await this.openThrottled({ startup }), startup)
  }

  private async verifyOwnSession(link: PgLink): Promise<void> {
    if (!this.needsOwnSession) return
    this.needsOwnSession = false
    if (!(await sharesConnection(this, link))) return
    await link.close()
    throw new ConnectFailure(
      `${this.address} runs all clients on one connection, so goldeneye's ROLLBACK would undo their writes.`,
      'If its database is disposable, name it with --scratch. If this is a connection pool, declare "server.pooler" in the config file.',
    )
  }

  /** A server may close the connection when a query calls a function that it lacks. */
  private async reopenIfClosed(
    link: PgLink,
    startup: ConnectionSettings['startup'],
  ): Promise<PgLink> {
    return link.death === undefined ? link : this.openThrottled({ startup })
  }

  private sendWithRetries(
    sql: string,
    send: () => Promise<Outcome>,
    isAnswer?: (error: Failure) => boolean,
  ): Promise<Outcome> {
    const rules = {
      isAnswer,
      isDown: () => this.hasCrashed(),
      awaitServer: () => this.awaitReturn(),
    }
    return this.probe?.send(sql, send, rules) ?? send()
  }

  /** Waits for a server that has crashed during the probe. Returns false if it stays away. */
  private async awaitReturn(): Promise<boolean> {
    if (this.held && !(await this.isDown())) return false
    this.reportHeld()
    const { settings } = this
    const restart = async (trouble: RestartReason) =>
      (await settings.restart?.(settings, trouble)) === true
    const patience = {
      nowMs: () => performance.now(),
      pause,
      awayMsMax: settings.awayMsMax,
      restart,
    }
    const reach = async (): Promise<void> => {
      this.isGone ||= this.over.aborted
      if (!this.isGone && (await this.isUnreachable())) throw new Error('it is down')
    }
    await retryUntilBack(reach, patience, () => undefined).catch(() => {
      this.isGone = true
    })
    return !this.isGone
  }

  /** Looks for a pooler on the first connection, before anything is set there. */
  private async openDetected(startup: ConnectionSettings['startup']): Promise<PgLink> {
    const link = await this.openThrottled({ startup })
    this.detection ??= resolvePooler(link, this.settings, (sql, send) =>
      this.sendWithRetries(sql, send),
    )
    this.pooler = await this.detection.catch(async (error: unknown) => {
      await link.close()
      throw error
    })
    return this.reopenIfClosed(link, startup)
  }

  private async openLink(settings: ConnectionSettings): Promise<PgLink> {
    try {
      // A pooler rejects most of the startup parameters that drivers send.
      const plain = this.pooler ? { ...settings, startup: undefined } : settings
      const link = await PgLink.open(addPoolerStartup(plain, this.pooler))
      link.sendsExtendedCommands = this.profile.commands === 'extended'
      link.discardsOnClose = this.pooler?.mode === 'session'
      this.ban = undefined
      return link
    } catch (error) {
      this.ban = error instanceof ConnectFailure && error.obstacle === 'banned' ? error : undefined
      throw error
    }
  }

  /**
   * Makes a single connection attempt, ignoring earlier failures. Returns the outcome instead of a
   * connection if a setup statement fails.
   */
  async attempt(onConnected: () => void): Promise<PgLink | Outcome> {
    const link = this.track(await this.openLink(this.settings))
    this.reportHeld()
    onConnected()
    if (this.isPooled) return link
    for (const setup of this.profile.sessionSetup) {
      const outcome = await link.query(setup, this.limits)
      if (isSuccess(outcome)) continue
      await link.close()
      return outcome
    }
    return (await this.runConnectHook(link)) ?? link
  }

  /** If the node is unavailable, closes the connection and returns the outcome. Throws UsageError if the hook fails. */
  async runConnectHook(link: PgLink): Promise<Outcome | undefined> {
    for (const sql of this.settings.afterConnect ?? []) {
      const outcome = await link.query(sql, { ...this.limits, expects: ['anything'] })
      if (isSuccess(outcome)) continue
      await link.close()
      if (outcome.kind !== 'error' || this.mayFail) return outcome
      throw buildHookError('afterConnect', `on ${this.address}`, { sql, message: outcome.message })
    }
    return undefined
  }

  private track(link: PgLink): PgLink {
    this.issued.add(link)
    return link
  }

  /**
   * Rolls back the transactions of lost connections. If all clients share one session, these would
   * block the others.
   */
  private async rollBackAbandoned(): Promise<void> {
    const gone = [...this.issued].filter(({ death }) => death !== undefined)
    for (const link of gone) this.issued.delete(link)
    this.mayBeMoved ||= gone.some(({ transaction }) => transaction.hasSentUse)
    this.mayHaveCrashed ||= gone.some(({ isLost }) => isLost)
    if (!gone.some(({ transaction }) => transaction.isOpen)) return
    if (this.isNarrow_) await this.link?.release()
    const { kind } = await detectSharedTransaction(this.settings)
    if (kind !== 'none') await rollBackSharedSession(this.settings)
  }

  /**
   * Restores the default database before internal statements only. If a case's session ends up in
   * another case's database, that is a bug and must stay visible.
   */
  private async restoreDefaultDatabase(): Promise<void> {
    if (!this.mayBeMoved) return
    this.mayBeMoved = false
    if (this.isNarrow_) await this.link?.release()
    await restoreSettings(this, false)
  }

  /**
   * Rolls back an aborted transaction on a shared session, which would make every new client fail.
   * Returns true if there was one.
   */
  async endAborted(): Promise<boolean> {
    const { kind } = await detectSharedTransaction(this.settings)
    return kind === 'aborted' && (await rollBackSharedSession(this.settings)) !== undefined
  }

  /**
   * Closes all internal connections, because some servers keep a session's changes for as long as
   * any connection is open.
   */
  private async closeInternalLinks(): Promise<void> {
    const links = ownLinks.get(this.address) ?? []
    ownLinks.delete(this.address)
    await Promise.all(links.map((link) => link.release()))
  }

  private openThrottled({ startup, timeoutMs }: OpenOptions): Promise<PgLink> {
    const { connectTimeoutMs = timeoutMs } = this.settings
    const settings = { ...this.settings, startup, connectTimeoutMs, over: this.over }
    return getConnectionThrottle(this.settings).open(() => this.openLink(settings))
  }

  /** A pooler, or a server that runs one session at a time, may keep a new client waiting. */
  private runSetupQuery(link: PgLink, sql: string, timeoutMs = OWN_TIMEOUT_MS): Promise<Outcome> {
    const mayWait = this.pooler || this.isNarrow_ || timeoutMs < OWN_TIMEOUT_MS
    const expects: Expected = mayWait ? [...MAY_BE_REJECTED, 'timeout'] : MAY_BE_REJECTED
    return link.query(sql, { ...this.limits, timeoutMs, expects })
  }

  private async setUp(opened: PgLink, startup: ConnectionSettings['startup']): Promise<PgLink> {
    if (this.isPooled) return opened
    let link = opened
    const statements = [SET_ZONE, ...this.profile.sessionSetup]
    for (const [at, sql] of statements.entries()) {
      const outcome = await this.sendWithRetries(sql, async () => {
        if (link.death === undefined) return this.runSetupQuery(link, sql)
        link = await this.openThrottled({ startup })
        for (const earlier of statements.slice(0, at)) await this.runSetupQuery(link, earlier)
        return this.runSetupQuery(link, sql)
      })
      // Without its time zone, a session's times are compared in the endpoint's own.
      if (isSuccess(outcome) || (sql === SET_ZONE && outcome.kind === 'error')) continue
      await link.close()
      if (sql !== SET_ZONE)
        throw new ConnectFailure(
          `${this.address} refuses "${sql}": ${describeFailureReason(outcome)}.`,
          `Check that the profile "${this.profile.name}" matches this server, or choose a different one.`,
        )
      await this.endAborted()
      throw new ConnectFailure(
        `${this.address} accepted the login, but the first query failed: ${describeFailureReason(outcome)}.`,
        'Check the server log.',
      )
    }
    const failure = await this.runConnectHook(link)
    if (!failure) return link
    throw new ConnectFailure(
      `${this.address} did not complete the hook afterConnect: ${describeFailureReason(failure)}.`,
      'Check the server log.',
    )
  }

  /**
   * Sends one of goldeneye's internal statements. The outcome is `unknown` if the node is unreachable.
   * A user's hook never becomes a finding, even if it gets no response.
   */
  async query(sql: string, options: QueryOptions = {}): Promise<Outcome> {
    const { isRetried = true } = options
    if (this.silent && performance.now() < this.silent.untilMs) return this.silent.outcome
    const startedMs = performance.now()
    const ask = () => this.ask(sql, options)
    const outcome = await (isRetried && !this.mayFail && this.retries
      ? this.retries.send(ask)
      : ask())
    const nowMs = performance.now()
    const isSilent = outcome.kind === 'unknown' && nowMs - startedMs > BACKOFF_MS
    this.silent = isSilent ? { outcome, untilMs: nowMs + BACKOFF_MS } : undefined
    return outcome
  }

  private async ask(sql: string, options: QueryOptions): Promise<Outcome> {
    const { isHook, isAnswer } = options
    const send = async (): Promise<Outcome> => {
      await this.rollBackAbandoned()
      await this.restoreDefaultDatabase()
      await this.detectClosedLink()
      return this.queryOn(await this.connected(), sql, options)
    }
    try {
      return await (isHook ? send() : this.sendWithRetries(sql, send, isAnswer))
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      const lost = { kind: 'unknown', reason: 'connection-lost', detail: error.message } as const
      // If the server has ended between two statements, only this refused connection shows it. It is reported once.
      if (error.obstacle === 'absent' && this.link && !isHook) {
        this.link = undefined
        const outcome = { ...lost, isSent: false } as const
        if (!this.over.aborted)
          this.settings.onUnexpected?.({ statements: [statement(sql)], outcome })
      }
      return parseEarlierInvalidation(error.message) ?? lost
    }
  }

  /** Sends one of goldeneye's internal statements on a given connection to this node. */
  async queryOn(link: PgLink, sql: string, options: QueryOptions = {}): Promise<Outcome> {
    const { isHook, expects = this.probe ? MAY_BE_REJECTED : OF_UPKEEP } = options
    const judged = { ...this.limits, expects: ['anything'] } as const
    const outcome = await link.query(sql, isHook ? judged : { ...this.limits, expects })
    const crash = await detectInvalidation(outcome, (next) => link.query(next, judged))
    const isHeld = !crash && expects.includes('internal') && !this.mayFail
    if (isHeld && outcome.kind === 'error' && isInternalError(outcome))
      this.failedReads.set(sql, outcome)
    return crash ?? outcome
  }

  /** Reports the internal errors that the reads of a scope have met, unless they are judged elsewhere. */
  settleReads(schema: string, isJudged: boolean): void {
    for (const [sql, outcome] of this.failedReads) {
      if (!new RegExp(`${schema}(?![a-z0-9])`).test(sql)) continue
      this.failedReads.delete(sql)
      if (!isJudged) this.settings.onUnexpected?.({ statements: [statement(sql)], outcome })
    }
  }

  /**
   * The connections of a crashed server close one by one, so the internal connection may still look
   * open. A trivial query finds out, or the next internal statement would be blamed for the crash too.
   */
  private async detectClosedLink(): Promise<void> {
    if (!this.mayHaveCrashed || this.mayFail) return
    this.mayHaveCrashed = false
    await this.link?.query('SELECT 1', {
      ...this.limits,
      timeoutMs: PING_TIMEOUT_MS,
      expects: OF_PING,
    })
  }

  /**
   * Whether more than one connection has ended: the server has also closed the idle internal one, as a
   * quick restart does, or it serves no new client.
   */
  async hasCrashed(): Promise<boolean> {
    const { link } = this
    if (link && link.death !== undefined && !link.isReleased && !link.isLost) return true
    return this.isUnreachable()
  }

  private async isUnreachable(): Promise<boolean> {
    try {
      const timeoutMs = SECOND_CONNECTION_TIMEOUT_MS
      const fresh = await this.openLink({ ...this.settings, connectTimeoutMs: timeoutMs })
      const outcome = await fresh.query('SELECT 1', { ...this.limits, timeoutMs, expects: OF_PING })
      await fresh.close()
      return outcome.kind === 'unknown' && !isTimeout(outcome)
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      return error.obstacle !== 'crowded'
    }
  }

  /**
   * Call it when a session has lost its connection. Returns whether the server has crashed: the idle internal
   * connection ends at the same moment, which shows even if the server is back at once. Without that connection,
   * or behind a pooler, only a server that no longer listens is known to have crashed.
   */
  async detectCrash(): Promise<boolean | undefined> {
    const { link, settings } = this
    if (this.mayFail || !settings.onCrash) return undefined
    if (!link || link.isLost || this.pooler) return (await this.isDown()) || undefined
    const lostMs = performance.now()
    if (link.death === undefined && !link.isReleased) {
      const asked = link.query('SELECT 1', { ...this.limits, expects: OF_PING })
      if ((await Promise.race([asked, pause(CRASH_WINDOW_MS)]))?.kind === 'rows') return false
    }
    const isTogether = Math.abs((link.diedAtMs ?? Infinity) - lostMs) <= CRASH_WINDOW_MS
    const isExplained =
      link.isReleased || this.over.aborted || /idle|time-?out/i.test(link.death ?? '')
    if (!isTogether || isExplained) return (await this.isDown()) || undefined
    settings.onCrash()
    return true
  }

  private async isDown(): Promise<boolean> {
    return (await pingEndpoint(this.settings, PING_TIMEOUT_MS)) === 'absent'
  }

  async useSchema(link: PgLink, schema: string): Promise<Outcome> {
    return link.query(`SET search_path = ${quoteString(schema)}`, this.limits)
  }

  /**
   * Restores the settings through a new login, and closes the node. If there is room, the internal
   * connection stays open until then: some servers close their database with the last connection,
   * and a login at that moment races with the shutdown.
   */
  async close(): Promise<void> {
    this.settleReads('', false)
    const hasRoom = this.link !== undefined && this.link.death === undefined && !this.isNarrow_
    if (hasRoom) await this.rollBackAbandoned()
    const isRestored = hasRoom && (await restoreSettings(this, true))
    await this.link?.close()
    this.closing.abort()
    await this.opening?.catch(() => undefined)
    await this.rollBackAbandoned()
    if (this.link && !isRestored) this.hasFailedLastLogin = !(await restoreSettings(this, true))
    forgetSettings(this)
  }
}

interface QueryOptions {
  readonly isHook?: boolean
  /** Whether a cluster's retryable errors are retried. */
  readonly isRetried?: boolean
  /** Whether an error answers the question, so that the probe does not retry it. */
  readonly isAnswer?: (error: Failure) => boolean
  /** By default, a request of the startup probe may be rejected, and any other one is upkeep. */
  readonly expects?: Expected
}

interface OpenOptions {
  readonly startup: ConnectionSettings['startup']
  readonly timeoutMs?: number
}

/**
 * Whether the endpoint currently accepts no more connections. Some endpoints just leave the next
 * client waiting.
 */
export function isFull(error: unknown): boolean {
  return error instanceof ConnectFailure && ['crowded', 'starting'].includes(error.obstacle ?? '')
}

/** Describes why an outcome is not a success. */
export function describeFailureReason(outcome: Outcome): string {
  if (outcome.kind === 'error') return outcome.message
  if (outcome.kind === 'violation') return `it breaks the protocol: ${outcome.what}`
  return outcome.kind === 'unknown' ? outcome.detail : outcome.kind
}
