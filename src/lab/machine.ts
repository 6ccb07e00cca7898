import { mkdirSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { CHANGES_ROWS } from '../mutants/shapes.js'
import type { Description } from '../targets/duckdb/describe.js'
import type { EngineResult } from './engine.js'
import { EngineError, type EngineSession, type Login } from './engine.js'
import type { Abort, Describe, Entry, Execute } from './entry.js'
import { findWrittenFile } from './local/full-path.js'
import type { LocalEngine } from './local-engine.js'
import type { ReadGate } from './read-gate.js'
import { classifyInterruptibility } from './statement/interruption.js'
import { UnsavedDatabases } from './unsaved-databases.js'

/** DuckDB's CHECKPOINT fails while another connection reads. */
const NEEDS_EXCLUSIVE = /^\s*(force\s+checkpoint|checkpoint|vacuum)\b/i
/** How long the reads-early mutants delay a write. */
const STALE_MS = 30

const INTERRUPTED = new EngineError('INTERRUPT Error: Interrupted!', 'interrupt')
export const NO_MAJORITY = new EngineError('no majority of the nodes is up', 'other', '57P03')

interface MachineOptions {
  readonly engine: LocalEngine
  readonly gate: ReadGate
  /** The index of the last entry that the database already contains. */
  readonly index: number
  /** Appends an entry to the log. It comes back through `push`, in log order. */
  readonly log: (entry: Entry) => void
  /** Whether a mutant makes this node acknowledge writes before applying them. */
  readonly readsEarly: () => boolean
  /** Called between two entries. May be slow. */
  readonly between?: (index: number) => Promise<void>
}

/** A cluster session, with its own connection on this node. */
export interface MachineSession {
  readonly login: Login
  readonly engine: EngineSession
  /** The session's setting statements, in order. */
  readonly settings: string[]
  /** Whether it has temporary objects or prepared statements. */
  hasTemporary: boolean
}

/** A client that waits for a statement submitted to the log. */
interface WaitingClient {
  readonly resolve: (answer: EngineResult | Description) => void
  readonly reject: (error: EngineError) => void
}

/**
 * A node's state machine. It executes log entries on DuckDB one at a time and returns results to
 * this node's clients.
 */
export class Machine {
  readonly sessions = new Map<string, MachineSession>()
  /** Resolves when all entries received so far have been executed. */
  done: Promise<void> = Promise.resolve()
  /** The index of the last entry that was started. */
  index: number
  private running: { readonly id: string; readonly engine: EngineSession } | undefined
  private readonly clients = new Map<string, WaitingClient>()
  /** Indexes of statements that were interrupted before this node reached them. */
  private readonly interrupted = new Set<number>()
  private readonly unsaved = new UnsavedDatabases()

  constructor(private readonly options: MachineOptions) {
    this.index = options.index
  }

  /**
   * Whether a snapshot is possible: no transaction is open, and no state exists that a snapshot
   * cannot store.
   */
  get isQuiet(): boolean {
    const sessions = [...this.sessions.values()]
    const isIdle = ({ engine, hasTemporary }: MachineSession) =>
      engine.status() === 'I' && !hasTemporary
    return !this.unsaved.hasAny && sessions.every(isIdle)
  }

  push(entries: readonly Entry[]): void {
    for (const entry of entries) {
      if (entry.kind === 'abort') this.stop(entry.index)
      this.done = this.done.then(() => this.next(entry))
    }
  }

  /** Runs a call after the entries received so far, and before any later one. */
  betweenEntries<T>(call: () => Promise<T>): Promise<T> {
    const result = this.done.then(call)
    this.done = result.then(() => undefined)
    return result
  }

  /** Makes every node execute or describe a statement, and returns this node's result. */
  submit(entry: Execute): Promise<EngineResult>
  submit(entry: Describe): Promise<Description>
  submit(entry: Execute | Describe): Promise<EngineResult | Description> {
    const { session } = entry
    const answer = new Promise<EngineResult | Description>((resolve, reject) => {
      this.clients.set(session, { resolve, reject })
      this.options.log(entry)
    })
    return answer.finally(() => this.clients.delete(session))
  }

  refuse(session: string): void {
    this.clients.get(session)?.reject(NO_MAJORITY)
  }

  interrupt(session: string): void {
    if (this.running?.id === session) this.running.engine.cancel()
  }

  /** Whether there is a committed sequence. */
  async hasSequences(): Promise<boolean> {
    const session = await this.options.engine.open()
    const { rows } = await session.execute('SELECT 1 FROM duckdb_sequences() LIMIT 1', [])
    await session.close()
    return rows.length > 0
  }

  async session(id: string, login: Login): Promise<MachineSession> {
    const known = this.sessions.get(id)
    if (known) return known
    const engine = await this.options.engine.open()
    const session = { login, engine, settings: [], hasTemporary: false }
    this.sessions.set(id, session)
    return session
  }

  async restore({ id, login, settings }: SavedSession): Promise<void> {
    const session = await this.session(id, login)
    session.settings.push(...settings)
    for (const sql of settings) await executeIgnoringErrors(session.engine, sql)
  }

  /** Closes the sessions whose ids start with the prefix. */
  async close(idPrefix: string): Promise<void> {
    for (const [id, { engine }] of this.sessions) {
      if (!id.startsWith(idPrefix)) continue
      this.sessions.delete(id)
      if (engine.status() !== 'I') await executeIgnoringErrors(engine, 'ROLLBACK')
      await engine.close()
    }
  }

  private stop(index: number): void {
    if (index > this.index) this.interrupted.add(index)
    else if (index === this.index) this.running?.engine.cancel()
  }

  private async next(entry: Entry): Promise<void> {
    this.index += 1
    if (entry.kind === 'close') await this.close(entry.sessions)
    else if (entry.kind === 'abort') await this.abort(entry)
    else if (entry.kind === 'describe') await this.describe(entry)
    else if (!this.interrupted.delete(this.index)) await this.execute(entry)
    await this.options.between?.(this.index)
  }

  private async describe({ session: id, login, sql, types }: Describe): Promise<void> {
    const { engine } = await this.session(id, login)
    const client = this.clients.get(id)
    const declared = types.map((type) => type || undefined)
    await engine.describe(sql, declared).then(client?.resolve, (error) => {
      if (!(error instanceof EngineError)) throw error
      client?.reject(error)
    })
  }

  private async execute(entry: Execute): Promise<void> {
    const { session: id, sql, login, leaves, times = 1 } = entry
    const session = await this.session(id, login)
    const client = this.clients.get(id)
    this.running = { id, engine: session.engine }
    try {
      // Reject a skipped entry as if it was never logged, so that its client retries.
      if (times === 0) client?.reject(NO_MAJORITY)
      else if (client) client.resolve(await this.executeForClient(session, entry))
      else for (let left = times; left > 0; left -= 1) await this.executeOnce(session, entry)
      if (leaves === 'setting') session.settings.push(sql)
      session.hasTemporary ||= leaves === 'temporary'
      this.unsaved.track(sql)
    } catch (error) {
      if (!(error instanceof EngineError)) throw error
      if (client && error.errorClass === 'interrupt') this.logAbort(id, sql)
      else client?.reject(error)
    } finally {
      this.running = undefined
    }
  }

  /**
   * Executes an entry for a local client. The reads-early mutants return a write's result before
   * applying it.
   */
  private async executeForClient(session: MachineSession, entry: Execute): Promise<EngineResult> {
    const { engine } = session
    const isEarly = this.options.readsEarly() && engine.status() === 'I'
    if (!isEarly || !CHANGES_ROWS.test(entry.sql)) return this.executeOnce(session, entry)
    await engine.execute('BEGIN', [])
    const result = await this.executeOnce(session, entry).finally(() =>
      engine.execute('ROLLBACK', []),
    )
    const later = () => this.executeOnce(session, entry).then(() => undefined, ignoreEngineError)
    this.done = this.done.then(() => pause(STALE_MS)).then(later)
    return result
  }

  private executeOnce(
    { engine }: MachineSession,
    { sql, parameters }: Execute,
  ): Promise<EngineResult> {
    const file = findWrittenFile(sql)
    // DuckDB creates the file but not its folder.
    if (file) mkdirSync(dirname(file), { recursive: true })
    // Otherwise the files of all cases pile up, and every snapshot copies them.
    const [, finishedCase] = /^DROP SCHEMA "(goldeneye_\w+)" CASCADE$/.exec(sql) ?? []
    if (finishedCase) rmSync(finishedCase, { recursive: true, force: true })
    const run = () => engine.execute(sql, parameters)
    return NEEDS_EXCLUSIVE.test(sql) ? this.options.gate.exclusively(run) : run()
  }

  /**
   * Logs an abort entry. The client gets its error only when that entry executes, so all nodes
   * agree on the transaction's state.
   */
  private logAbort(session: string, sql: string): void {
    const undoes = classifyInterruptibility(sql) !== 'always'
    this.options.log({ kind: 'abort', session, index: this.index, undoes })
  }

  /** Forces an error, so that the transaction fails on every node however far the statement got. */
  private async abort({ session, undoes }: Abort): Promise<void> {
    const engine = this.sessions.get(session)?.engine
    if (engine && engine.status() !== 'I') {
      if (undoes) for (const sql of ['ROLLBACK', 'BEGIN']) await executeIgnoringErrors(engine, sql)
      if (engine.status() === 'T')
        await executeIgnoringErrors(engine, "SELECT error('interrupted')")
    }
    this.clients.get(session)?.reject(INTERRUPTED)
  }
}

async function executeIgnoringErrors(engine: EngineSession, sql: string): Promise<void> {
  await engine.execute(sql, []).catch(ignoreEngineError)
}

function ignoreEngineError(error: unknown): void {
  if (!(error instanceof EngineError)) throw error
}

/** An idle session. Its settings are enough to restore it. */
export interface SavedSession {
  readonly id: string
  readonly login: Login
  readonly settings: readonly string[]
}
