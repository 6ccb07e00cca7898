import { AssertionFailure, TargetLost } from '../core/errors.js'
import { isSuccess, type Outcome, type Reply } from '../core/outcome.js'
import type { SessionSpec } from '../core/plan.js'
import { type Statement, statement } from '../core/statement.js'
import type { Limits, Scope, Session, Target } from '../core/target.js'
import { leavesSessionState } from '../sql/session-state.js'
import { splitTexts } from '../sql/split.js'
import { changesSetting, isCommitOrRollback, statementKind } from '../sql/statement-kind.js'
import { DialectSession } from './dialect-session.js'
import { DONE, replyWith } from './replies.js'
import { countWrites } from './write-counts.js'
import { buildErrorOutcome } from './write-progress.js'

/**
 * A reduced plan may use a session that it has closed. Both sides then get this reply without
 * contacting the target.
 */
export const CLOSED = replyWith(buildErrorOutcome('the plan has closed this session'))

export class OpenSessions {
  /** On a cluster, the number of acknowledged writes by node address. */
  readonly writes = new Map<string, number>()
  readonly nodes = new Map<string, string>()
  /** On a cluster, the number of requests that wrote outside a transaction. Each is at least one entry of its log. */
  autocommits = 0
  retries = 0
  /** See `Scope.spreadsWriters`. */
  spreadsWriters = false
  private readonly open_ = new Map<string, DialectSession>()
  private readonly states = new Map<string, SessionState>()

  constructor(
    readonly target: Target,
    private specs: readonly SessionSpec[],
    readonly scope: Scope,
  ) {}

  get(name: string): DialectSession | undefined {
    return this.open_.get(name)
  }

  get areIdle(): boolean {
    return [...this.open_.values()].every(({ isIdle }) => isIdle)
  }

  /** The name of the node that a session is connected to, or its address. */
  nodeOf(name: string): string | undefined {
    const address = this.get(name)?.session.node
    return address && (this.target.control?.nameAt(address) ?? address)
  }

  isWriter(name: string): boolean {
    return this.specOf(name).node === 'writer'
  }

  plain(): ReadonlyMap<string, Session> {
    return new Map([...this.open_].map(([name, { session }]) => [name, session]))
  }

  async openMore(specs: readonly SessionSpec[]): Promise<void> {
    this.specs = specs
    await this.openAll()
  }

  async openAll(except: ReadonlySet<string> = new Set(), isInOrder = false): Promise<void> {
    const wanted = this.specs.filter(({ name }) => !except.has(name))
    if (isInOrder) for (const { name } of wanted) await this.open(name)
    else await Promise.all(wanted.map((spec) => this.open(spec.name)))
  }

  async open(name: string): Promise<void> {
    if (this.open_.has(name)) return
    const { node, driver, tenant } = this.specOf(name)
    const scope = { ...this.scope, tenant, spreadsWriters: this.spreadsWriters }
    this.open_.set(name, new DialectSession(await this.target.open(node, scope, driver)))
  }

  async attempt(name: string, onConnected: () => void, address?: string): Promise<Outcome> {
    const { target, scope, spreadsWriters } = this
    const { node: choice, tenant } = this.specOf(name)
    const node = address === undefined ? choice : { address }
    if (!target.attempt) {
      await this.open(name)
      onConnected()
      return DONE
    }
    const tried = await target.attempt(node, { ...scope, tenant, spreadsWriters }, onConnected)
    if (tried.kind === 'refused') return tried.outcome
    this.open_.set(name, new DialectSession(tried.session))
    return DONE
  }

  async close(name: string): Promise<void> {
    this.states.delete(name)
    const open = this.open_.get(name)
    this.open_.delete(name)
    await open?.session.close()
  }

  /** Records a reply, to track the state that a session would lose with its connection. */
  answered(name: string, statement: Statement, reply: Reply): void {
    const state = this.states.getOrInsertComputed(name, () => new SessionState())
    state.answered(statement, reply)
    this.recordWrites(name, statement, reply)
  }

  get writeCount(): number {
    return this.writes.values().reduce((sum, count) => sum + count, 0)
  }

  recordWrites(name: string, statement: Statement, reply: Reply): void {
    this.retries += reply.retries ?? 0
    const node = this.target.facts.topology && this.get(name)?.session.node
    if (!node) return
    this.nodes.set(name, node)
    const count = countWrites(statement, reply)
    this.writes.set(node, (this.writes.get(node) ?? 0) + count)
    if (count > 0 && this.get(name)?.isIdle) this.autocommits += 1
  }

  /**
   * Reconnects a session and restores its settings, which the other side still has. Returns whether
   * that succeeded.
   */
  async reopen(name: string, limits: Limits): Promise<boolean> {
    const state = this.states.get(name)
    await this.close(name)
    await this.open(name)
    if (state) this.states.set(name, state)
    let isRestored = true
    for (const setting of state?.settings ?? [])
      if (!(await this.executes(name, setting, limits))) isRestored = false
    return isRestored
  }

  /** Closes a session. Returns a function that opens it again with nothing but its settings. */
  async suspend(name: string): Promise<(limits: Limits) => Promise<void>> {
    const state = this.states.get(name)
    await this.close(name)
    return async (limits) => {
      if (state) this.states.set(name, state.keepOnlySettings())
      await this.open(name)
      for (const setting of state?.settings ?? []) await this.executes(name, setting, limits)
    }
  }

  async reopenAll(limits: Limits): Promise<void> {
    await Promise.all([...this.open_.keys()].map((name) => this.reopen(name, limits)))
  }

  /**
   * Reconnects a session and returns whether it can continue as before. It cannot if it had state
   * other than settings, or if the server is gone.
   */
  async replace(name: string, limits: Limits): Promise<boolean> {
    if (this.states.get(name)?.isReplaceable === false) return false
    try {
      return (
        (await this.reopen(name, limits)) &&
        (await this.executes(name, statement('SELECT 1'), limits))
      )
    } catch (error) {
      if (error instanceof TargetLost) return false
      throw error
    }
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.open_.keys()].map((name) => this.close(name)))
  }

  private specOf(name: string): SessionSpec {
    const spec = this.specs.find((candidate) => candidate.name === name)
    if (!spec) throw new AssertionFailure(`the plan uses session ${name} without declaring it`)
    return spec
  }

  private async executes(name: string, sent: Statement, limits: Limits): Promise<boolean> {
    const reply = await this.get(name)?.session.send(sent, limits)
    return reply?.outcomes.every(isSuccess) === true
  }
}

/** Settings that end with the transaction. */
const LOCAL = /^set\s+(?:local|transaction|constraints)\b/i

/** The maximum number of settings to restore. A session with more is not replaced. */
const SETTINGS_MAX = 200

/** Infers from a session's statements what state it would lose with its connection. */
export class SessionState {
  private readonly done = new Map<string, Statement>()
  private isOpen = false
  private hasUnrestorableState = false

  get isReplaceable(): boolean {
    return !this.isOpen && !this.hasUnrestorableState
  }

  get settings(): readonly Statement[] {
    return [...this.done.values()]
  }

  keepOnlySettings(): this {
    this.isOpen = false
    return this
  }

  answered(statement: Statement, reply: Reply): void {
    for (const text of splitTexts(statement.sql)) {
      const kind = statementKind(text)
      if (changesSetting(kind)) this.set(text, statement, reply)
      else if (kind === 'BEGIN') this.isOpen = true
      else if (leavesSessionState(text)) this.hasUnrestorableState = true
      if (isCommitOrRollback(kind)) this.isOpen = false
    }
  }

  private set(text: string, statement: Statement, { outcomes }: Reply): void {
    if (LOCAL.test(text) || !outcomes.every(isSuccess)) return
    // A rollback may undo the setting.
    if (this.isOpen || this.done.size >= SETTINGS_MAX) this.hasUnrestorableState = true
    // A function or subquery may return a different value the second time.
    if (text.includes('(')) this.hasUnrestorableState = true
    this.done.delete(text)
    this.done.set(text, { ...statement, sql: text })
  }
}
