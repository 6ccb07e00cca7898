import type { ClientLine, StatementLine, TraceLine } from '../../cases/import/trace/trace-lines.js'
import { withoutPasswords } from '../../model/secret.js'
import { withoutSecrets } from '../../sql/secrets.js'
import { maskSecretParameters } from './secret-parameters.js'

export interface LoggedText {
  readonly n: number
  readonly sql: string
  readonly timeUs: number
  /** The number of its line among those that decide the order. */
  readonly order: number
  isAnswered: boolean
}

/** What is written of a text beside its number, session and time. */
export type NewText = Omit<StatementLine, 'kind' | 'session' | 'n' | 'ts_us'>

interface Failure {
  readonly sqlstate: string
  /** Set if the client asked for it. */
  readonly cancelAfterMs?: number
}

/** Each text has its line when it is sent. Later lines only say what the order of the lines does not. */
export class TraceLog {
  private sessions = 0
  private statements = 0
  private order = 0
  private readonly unfollowed: string[] = []

  /** `write` gets one line at a time. `nowUs` is the time in microseconds since 1970. */
  constructor(
    private readonly write: (line: TraceLine) => void,
    readonly nowUs: () => number,
  ) {}

  get counts() {
    const { sessions, statements, unfollowed } = this
    return { sessions, statements, unfollowed }
  }

  /** Gives the name of a new session, which no other recording has: when it began, and its number. */
  open(startup: Readonly<Record<string, string>>): string {
    this.sessions += 1
    const timeUs = this.nowUs()
    const session = `${Math.floor(timeUs / 1e6).toString(16)}.${this.sessions.toString(16)}`
    const said = Object.entries(startup).map(([name, value]) => [name, withoutPasswords(value)])
    this.client(session, { ts_us: timeUs, startup: Object.fromEntries(said) })
    return session
  }

  closed(session: string, how: string, isAbandoned = false): void {
    if (isAbandoned) this.unfollowed.push(how)
    this.client(session, { ts_us: this.nowUs(), closed: how })
  }

  sent(session: string, text: NewText): LoggedText {
    this.statements += 1
    this.order += 1
    const sql = withoutSecrets(text.sql)
    const params = text.params && maskSecretParameters(text.sql, text.params)
    const { statements: n, order } = this
    const logged = { n, sql, timeUs: this.nowUs(), order, isAnswered: false }
    const numbered = { kind: 'sql', session, n, ts_us: logged.timeUs } as const
    this.write({ ...numbered, ...text, sql, ...(params && { params }) })
    return logged
  }

  /** Something else may have happened since the text was sent. */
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

  /** `more` is one of the later lines of `trace-lines.ts`. */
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
