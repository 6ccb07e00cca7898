import { setTimeout as pause } from 'node:timers/promises'
import { version } from '@duckdb/node-api'
import type { TransactionStatus } from '../core/outcome.js'
import { splitStatements } from '../sql/split.js'
import { statementKind } from '../sql/statement-kind.js'
import type { Description } from '../targets/duckdb/describe.js'
import { extractDuckDBVersion, isSinceDuckDB2 } from '../targets/duckdb/version.js'
import {
  EngineError,
  type EngineParameter,
  type EngineResult,
  type EngineSession,
} from './engine.js'
import { type Machine, type MachineSession, NO_MAJORITY } from './machine.js'
import type { ReadGate } from './read-gate.js'
import { type ReadLevel, readLevelStatement } from './read-level.js'
import { bindVolatile } from './statement/bind-volatile.js'
import { classifyHandling } from './statement/classify.js'
import { classifyInterruptibility } from './statement/interruption.js'

/** How long a statement waits for a majority. This is long enough for a node to restart. */
const MAJORITY_WAIT_MS = 3_000
const RETRY_MS = 50

export interface SessionHost {
  readonly machine: Machine
  readonly gate: ReadGate
  /** Resolves when the node has executed every acknowledged write. Throws if there is no majority. */
  readonly catchUp: () => Promise<void>
  /** Whether a mutant leaves volatile functions for each node to evaluate. */
  readonly logsVolatile: (sql: string) => boolean
  /** Ends the session on all nodes. */
  readonly end: () => void
}

/**
 * A client's session. Its node serves reads locally. Everything else is replicated to all nodes
 * through the log.
 */
export class ClusterSession implements EngineSession {
  private level: ReadLevel = 'local'
  /** Interrupts the current statement, if possible. */
  private interrupt: (() => void) | undefined
  private isLogged = false

  constructor(
    private readonly id: string,
    private readonly session: MachineSession,
    private readonly host: SessionHost,
  ) {}

  private get engine(): EngineSession {
    return this.session.engine
  }

  async split(sql: string): Promise<readonly string[]> {
    const texts = splitStatements(sql).map(({ text }) => text)
    // Bypass DuckDB for the read level: it is not a DuckDB setting, and DuckDB 2.0 rejects setting
    // names with a dot.
    if (texts.some((text) => readLevelStatement(text, this.level))) return texts
    return this.engine.split(sql).catch(async (error: unknown) => {
      // Since 2.0, a syntax error aborts the transaction, but only if DuckDB is asked to run the text.
      if (this.status() === 'T' && isSinceDuckDB2(extractDuckDBVersion(version())))
        await this.log("SELECT error('syntax error')", [], undefined).catch(() => undefined)
      throw error
    })
  }

  async describe(sql: string, types: readonly (string | undefined)[]): Promise<Description> {
    const level = readLevelStatement(sql, this.level)
    if (level) return { parameters: [], columns: level.result.columns }
    // DuckDB creates an export's folder as soon as it binds the statement.
    const handling = statementKind(sql) === 'EXPORT' ? classifyHandling(sql) : undefined
    if (handling?.kind === 'refuse') throw buildCannotReplicateError(handling.because)
    if (this.status() !== 'T') return this.read(() => this.engine.describe(sql, types))
    const entry = {
      session: this.id,
      login: this.session.login,
      sql,
      types: types.map((one) => one ?? ''),
    }
    return retryUntilMajority(() => this.host.machine.submit({ kind: 'describe', ...entry }))
  }

  async execute(sql: string, parameters: readonly EngineParameter[]): Promise<EngineResult> {
    const level = readLevelStatement(sql, this.level)
    if (level) {
      this.level = level.level
      return level.result
    }
    const handling = classifyHandling(sql)
    if (handling.kind === 'refuse') throw buildCannotReplicateError(handling.because)
    // Reads in a transaction are logged, because a failed read must abort the transaction on every node.
    if (handling.kind === 'read' && this.status() === 'I')
      return this.interruptible(
        () => this.engine.cancel(),
        () => this.read(() => this.engine.execute(sql, parameters)),
      )
    const isPlain = handling.kind === 'read' || handling.kind === 'logged'
    return this.log(sql, parameters, isPlain ? undefined : handling.kind)
  }

  status(): TransactionStatus {
    return this.engine.status()
  }

  cancel(): void {
    this.interrupt?.()
  }

  async close(): Promise<void> {
    if (this.isLogged) this.host.end()
    else await this.host.machine.close(this.id)
  }

  private async read<T>(call: () => Promise<T>): Promise<T> {
    const { gate, catchUp } = this.host
    if (this.level === 'linearizable' && this.status() === 'I') await retryUntilMajority(catchUp)
    return gate.read(call)
  }

  private async log(
    sql: string,
    parameters: readonly EngineParameter[],
    leaves: 'setting' | 'temporary' | undefined,
  ): Promise<EngineResult> {
    const { id, session } = this
    const { login } = session
    const isOpen = this.status() === 'T'
    const bound =
      this.status() === 'E' || this.host.logsVolatile(sql)
        ? sql
        : await bindVolatile(sql, (calls) => this.evaluate(calls))
    const entry = { kind: 'execute', session: id, login, sql: bound, parameters, leaves } as const
    this.isLogged = true
    return this.interruptible(
      () => void (isOpen && this.interruptLogged(sql)),
      () => retryUntilMajority(() => this.host.machine.submit(entry)),
    )
  }

  /**
   * Interrupts a logged statement in a transaction. An autocommit write is never interrupted,
   * because another node may have committed it.
   */
  private async interruptLogged(sql: string): Promise<void> {
    const { machine, gate } = this.host
    const { interrupt } = this
    const interruption = classifyInterruptibility(sql)
    const mayUseSequence =
      interruption === 'without-sequences' && (await gate.read(() => machine.hasSequences()))
    // By now the statement may have finished, and the client may be waiting for the next one.
    if (interruption !== 'never' && !mayUseSequence && this.interrupt === interrupt)
      machine.interrupt(this.id)
  }

  private async interruptible<T>(interrupt: () => void, call: () => Promise<T>): Promise<T> {
    this.interrupt = interrupt
    return call().finally(() => {
      this.interrupt = undefined
    })
  }

  /**
   * Evaluates on the session's own connection, because now() is its transaction's start time and
   * dates depend on its time zone.
   */
  private async evaluate(expressions: readonly string[]): Promise<readonly string[]> {
    const shown = expressions.map((_, at) => `CAST(e${at} AS VARCHAR), typeof(e${at})`).join(', ')
    const named = expressions.map((expression, at) => `${expression} AS e${at}`).join(', ')
    const { rows } = await this.engine.execute(`SELECT ${shown} FROM (SELECT ${named})`, [])
    const [row = []] = rows
    return expressions.map((_, at) => `CAST('${row[2 * at]}' AS ${row[2 * at + 1]})`)
  }
}

async function retryUntilMajority<T>(call: () => Promise<T>): Promise<T> {
  for (let left = MAJORITY_WAIT_MS; ; left -= RETRY_MS) {
    try {
      return await call()
    } catch (error) {
      if (error !== NO_MAJORITY || left <= 0) throw error
      await pause(RETRY_MS)
    }
  }
}

function buildCannotReplicateError(because: string): EngineError {
  return new EngineError(
    `Not implemented Error: the lab cannot replicate this: ${because}`,
    'not-implemented',
    '0A000',
  )
}
