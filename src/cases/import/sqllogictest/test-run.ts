import type { ErrorClass } from '../../../core/error-class.js'
import type { SourceStatement } from '../../../core/input.js'
import { formatLimit, STATEMENTS_MAX, TEXT_LENGTH_MAX } from '../../../core/limits.js'
import { createLookupTable } from '../../../core/word-table.js'
import { INERT } from '../skips.js'
import type { LoopVariables } from './conditions.js'
import { evaluateRequirement } from './requirements.js'
import { replaceKeywords, replaceVariables, type SqlLogicEnvironment } from './substitute.js'

export type UnrolledStep =
  | {
      readonly kind: 'statement'
      readonly session: string
      readonly sql: string
      readonly line: number
      readonly mayFail?: boolean
      readonly expect?: ErrorClass
      readonly expected?: SourceStatement['expected']
    }
  | { readonly kind: 'open' | 'close'; readonly session: string }

export interface LoopIteration {
  readonly variables: LoopVariables
  /**
   * The session for records that name no connection: the main one, or one per iteration of a
   * concurrent loop.
   */
  readonly session: string
  readonly isConcurrent: boolean
}

const MAIN_SESSION = 'a'
export const OUTSIDE_LOOP: LoopIteration = {
  variables: new Map(),
  session: MAIN_SESSION,
  isConcurrent: false,
}

/** Thrown to skip the rest of a file, or all of it with `isWhole`. The skipped statements are counted. */
export class SkipRestOfFile extends Error {
  constructor(
    readonly reason: string,
    readonly isWhole = false,
  ) {
    super(reason)
  }
}

type Control = (words: readonly string[], line: number, turn: LoopIteration) => void

/** The state of a file's interpretation: its steps so far, its sessions and its requirements. */
export class TestRun {
  steps: UnrolledStep[] = []
  readonly skipped: {
    readonly reason: string
    readonly text: string
    readonly line: number
    readonly isIdle: boolean
  }[] = []
  readonly extensions = new Set<string>()
  private readonly used = new Set<string>()
  private readonly closed = new Set<string>()
  /** The variables that the file has required or set. Other environment variables never reach a statement. */
  private readonly environment = new Map<string, string>()
  /** The database file that `load` has opened, whose contents survive a restart. */
  private storedFile: string | undefined
  /** Whether the file was reopened read-only. The case's schema stays writable. */
  private isReadOnly = false
  /** Whether the statements so far have only changed settings. */
  private isEmpty = true
  /** The number of records and loop iterations so far, and the total length of their SQL. */
  private recordCount = 0
  private length = 0

  constructor(private readonly surroundings: SqlLogicEnvironment) {}

  /** `isIdle`: the file's own runner would skip it, too. */
  skip(reason: string, text: string, line: number, isIdle = false): void {
    this.skipped.push({ reason, text, line, isIdle })
  }

  count(): void {
    this.recordCount += 1
    if (this.recordCount > STATEMENTS_MAX) throw new SkipRestOfFile(TOO_MANY)
  }

  /** Adds a statement. `connection` is the name used in the file. */
  statement({ sql, connection, ...more }: SentStatement, turn: LoopIteration): void {
    const session =
      connection === undefined
        ? turn.session
        : connection === MAIN_SESSION
          ? `${connection}_`
          : connection.replaceAll(',', '_')
    const text = this.text(sql, turn)
    this.length += text.length
    if (this.length > TEXT_LENGTH_MAX) throw new SkipRestOfFile(TOO_LONG)
    if (this.isReadOnly && more.mayFail) {
      this.skip('expects a read-only database', text, more.line, true)
      return
    }
    this.isEmpty &&= ONE_SETTING.test(text)
    this.used.add(session)
    if (this.closed.delete(session)) this.steps.push({ kind: 'open', session })
    this.steps.push({ kind: 'statement', session, sql: text, ...more })
  }

  close(session: string): void {
    if (!this.used.has(session) || this.closed.has(session)) return
    this.closed.add(session)
    this.steps.push({ kind: 'close', session })
  }

  text(text: string, { variables }: LoopIteration): string {
    const surroundings = { ...this.surroundings, environment: this.environment }
    return replaceVariables(replaceKeywords(text, surroundings), variables)
  }

  /**
   * Handlers for directives other than statements and loops. Those that only affect DuckDB's runner
   * do nothing.
   */
  readonly controls = createLookupTable<Control>({
    require: (words) => {
      const { extension, missing } = evaluateRequirement(words)
      if (extension !== undefined) this.extensions.add(extension)
      if (missing !== undefined) throw new SkipRestOfFile(missing, true)
    },
    'require-env': ([name = '', ...wanted]) => this.requireEnvironment(name, wanted),
    'require-env-not': ([name = '', ...refused]) => {
      const value = this.valueOf(name)
      if (refused.length === 0 ? value !== undefined : refused.includes(value ?? ''))
        throw new SkipRestOfFile(
          `does not apply to this value of the environment variable ${name}`,
          true,
        )
    },
    'test-env': ([name = '', value = ''], _, turn) => this.set(name, value, turn),
    set: ([what, name = '', value = ''], line, turn) => {
      if (what === 'variable') this.set(name, value, turn)
      // The other settings control how DuckDB's runner checks messages.
      if (what === 'seed') this.statement({ sql: `SELECT setseed(${Number(name)})`, line }, turn)
    },
    load: ([path = '', mode], _, turn) => this.load(this.text(path, turn), mode),
    restart: () => {
      // A database file survives a restart, so clients only notice that their connections are new.
      if (!this.storedFile) throw new SkipRestOfFile('restarts a database that is only in memory')
      for (const session of this.used) this.close(session)
    },
    reconnect: () => this.close(MAIN_SESSION),
    unzip: () => {
      throw new SkipRestOfFile('unpacks a database file that an older DuckDB has written')
    },
    sleep: (words, line) => this.skip(INERT.sleep, `sleep ${words.join(' ')}`, line),
    'hash-threshold': () => undefined,
    reset: () => undefined,
    tags: () => undefined,
  })

  private set(name: string, value: string, turn: LoopIteration): void {
    this.environment.set(name, this.text(value, turn))
  }

  private valueOf(name: string): string | undefined {
    return this.environment.get(name) ?? this.surroundings.environment.get(name)
  }

  private requireEnvironment(name: string, wanted: readonly string[]): void {
    const value = this.valueOf(name)
    if (value === undefined)
      throw new SkipRestOfFile(`needs the environment variable ${name}`, true)
    if (wanted.length > 0 && !wanted.includes(value))
      throw new SkipRestOfFile(
        `needs the environment variable ${name} to be ${wanted.join(' or ')}`,
        true,
      )
    if (SECRET.test(name))
      throw new SkipRestOfFile(`needs the secret ${name} in its statements`, true)
    this.environment.set(name, value)
  }

  /** Every case starts with an empty database, so a `load` of a new one needs no step while nothing was created. */
  private load(file: string, mode?: string): void {
    this.isReadOnly = mode?.toLowerCase() === 'readonly'
    if (this.isReadOnly && file !== this.storedFile)
      throw new SkipRestOfFile('opens its database read-only')
    this.storedFile = file.startsWith('${dir:') ? file : undefined
    if (file !== '' && file !== ':memory:' && !this.storedFile)
      throw new SkipRestOfFile('opens a database file that a different DuckDB has written')
    if (!this.isEmpty && !this.isReadOnly)
      throw new SkipRestOfFile('opens another database as its main one')
    for (const session of this.used) this.close(session)
  }
}

const ONE_SETTING = /^\s*(?:set|reset|pragma)\b[^;]*;?\s*$/i

interface SentStatement
  extends Omit<Extract<UnrolledStep, { kind: 'statement' }>, 'kind' | 'session'> {
  readonly connection?: string
}

/** Names of variables whose values must not appear in cases or reports. */
const SECRET = /secret|passw|token|credential|private|(?:access|api)_?key/i
const TOO_MANY = `its loops have more than ${formatLimit(STATEMENTS_MAX)} statements and iterations`
const TOO_LONG = `its loops expand to more than ${formatLimit(TEXT_LENGTH_MAX)} characters`
