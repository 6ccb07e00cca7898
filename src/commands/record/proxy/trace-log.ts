import type {
  ClientLine,
  StatementLine,
  TraceLine,
} from '../../../cases/import/trace/trace-lines.js'
import { maskParameter } from '../../../core/connection-secrets.js'
import { maskPasswords } from '../../../core/secret.js'
import { redactSecrets } from '../../../sql/secrets.js'
import { maskSecretParameters } from './secret-parameters.js'

export interface LoggedText {
  readonly n: number
  readonly sql: string
  readonly timeUs: number
  /** Its position among the lines that determine the replay order. */
  readonly order: number
  isAnswered: boolean
}

/** The fields of a statement line other than its kind, number, session and time. */
export type NewText = Omit<StatementLine, 'kind' | 'session' | 'n' | 'ts_us'>

interface Failure {
  readonly sqlstate: string
  /** Set if the client sent a cancel request. */
  readonly cancelAfterMs?: number
}

/**
 * Writes a line for each statement when it is sent. Follow-up lines add only what the line order
 * does not imply.
 */
export class TraceLog {
  private sessions = 0
  private statements = 0
  private order = 0
  private readonly abandoned: string[] = []

  /** `write` gets one line at a time. `nowUs` is the time in microseconds since 1970. */
  constructor(
    private readonly write: (line: TraceLine) => void,
    readonly nowUs: () => number,
  ) {}

  get counts() {
    const { sessions, statements, abandoned } = this
    return { sessions, statements, abandoned }
  }

  /**
   * Starts a session and returns its name. The name combines the start time and a counter, to be
   * unique across recordings.
   */
  open(startup: Readonly<Record<string, string>>): string {
    this.sessions += 1
    const timeUs = this.nowUs()
    const session = `${Math.floor(timeUs / 1e6).toString(16)}.${this.sessions.toString(16)}`
    const masked = Object.entries(startup).map(([name, value]) => [
      name,
      maskPasswords(maskParameter(name, value)),
    ])
    this.client(session, { ts_us: timeUs, startup: Object.fromEntries(masked) })
    return session
  }

  closed(session: string, how: string, isAbandoned = false): void {
    if (isAbandoned) this.abandoned.push(how)
    this.client(session, { ts_us: this.nowUs(), closed: how })
  }

  sent(session: string, text: NewText): LoggedText {
    this.statements += 1
    this.order += 1
    const sql = redactSecrets(text.sql)
    const params = text.params && maskSecretParameters(text.sql, text.params)
    const { statements: n, order } = this
    const logged = { n, sql, timeUs: this.nowUs(), order, isAnswered: false }
    const numbered = { kind: 'sql', session, n, ts_us: logged.timeUs } as const
    this.write({ ...numbered, ...text, sql, ...(params && { params }) })
    return logged
  }

  /** Records a response. This needs a line only if other lines were written since the statement was sent. */
  answered(session: string, text: LoggedText): void {
    if (text.isAnswered) return
    text.isAnswered = true
    if (text.order === this.order) return
    this.order += 1
    this.write({ kind: 'client', session, of: text.n, done: true })
  }

  failed(session: string, text: LoggedText, { sqlstate, cancelAfterMs }: Failure): void {
    const { n, sql } = text
    text.isAnswered = true
    this.order += 1
    const line = { kind: 'error', session, of: n, sql, sqlstate } as const
    this.write(cancelAfterMs === undefined ? line : { ...line, cancel_after_ms: cancelAfterMs })
  }

  /** Writes a follow-up line for a statement (see trace-lines.ts). */
  more(session: string, { n }: LoggedText, more: MoreOfText): void {
    this.write({ kind: 'client', session, of: n, ...more })
  }

  private client(session: string, line: Omit<ClientLine, 'kind' | 'session'>): void {
    this.write({ kind: 'client', session, ...line })
  }
}

type MoreOfText =
  | { readonly copy: { readonly text: string } | { readonly hex: string } }
  | { readonly abandoned: true }
  | { readonly left_out: string }
