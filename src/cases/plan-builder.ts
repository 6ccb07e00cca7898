import { UsageError } from '../core/errors.js'
import { ACTIONS_WITHOUT_NODE, type Fault, NODE_FAULTS } from '../core/fault-kinds.js'
import { parseFault } from '../core/fault-step.js'
import type { ClientSpec, Driver, NodeChoice, Plan, SessionSpec, Step } from '../core/plan.js'
import type { CopyData, Statement } from '../core/statement.js'
import { isSignificant, scanTokenAt, type Token } from '../sql/lexer.js'
import { parseSpelling } from '../sql/spelling.js'
import { type ClientLine, readClient } from './client-line.js'
import { readCombination } from './combination-line.js'
import { readData } from './copy-data.js'
import {
  DIRECTIVES,
  type DirectiveName,
  type DirectiveText,
  isDirectiveName,
  readCompare,
  readDirective,
  readDriver,
  readExpect,
  readName,
  readNode,
  readParams,
} from './directives.js'
import { readOneLine } from './one-line-text.js'
import { readProtocolTest, suggestProtocolTest } from './protocol-test-line.js'
import { readVaried } from './varied-line.js'
import { readDelivery } from './wire-form.js'

export type StatementOptions = Partial<Omit<Statement, 'sql'>>

export interface Place {
  readonly file: string
  readonly line: number
  /** The line in the main script. For an included file, the line of the outermost `\i`. */
  readonly mainLine: number
  /** The database that the script is connected to. */
  readonly database?: string
  /** The error message that a pasted session shows after the statement. */
  readonly shownError?: string
}

export type PlaceAt = (offset: number) => Place

const DEFAULT_SESSION = 'a'

/**
 * Builds a plan from statements and directives. A directive applies to the next statement, and
 * `@session` until the next one.
 */
export class PlanBuilder {
  /** Whether the file has a case title. If so, an unknown `-- @word` is an error rather than a comment. */
  isTitled = false
  steps: Step[] = []
  places: Place[] = []
  readonly clients: ClientSpec[] = []
  /** The directives that apply to the whole plan. */
  options: Pick<Plan, 'via' | 'volatileColumns'> = {}
  private current: string | undefined
  /** Set by `@combination`, until the next one. */
  private label: Pick<Statement, 'combination'> = {}
  private pending: StatementOptions = {}
  /** The position of the last directive that still needs a statement. */
  private pendingAt: Place | undefined
  /** Set by `-- @data none`: the lines after the next COPY FROM STDIN are statements. */
  private isWithoutData = false
  private readonly nodes = new Map<string, NodeChoice>()
  private readonly drivers = new Map<string, Driver>()
  /** The sessions that use the second login. */
  private readonly secondTenant = new Set<string>()
  /** Sessions that so far appear only in a `@cancel`, with its position. */
  private readonly onlyCancelled = new Map<string, Place>()

  /** Whether each session that has sent a statement to a database is still connected to it. */
  private readonly connections = new Map<string, boolean>()

  get sessionName(): string {
    return this.current ?? DEFAULT_SESSION
  }

  get sessions(): readonly SessionSpec[] {
    return [...this.nodes].map(([name, node]) => {
      const driver = this.drivers.get(name)
      const tenant = this.secondTenant.has(name) && { tenant: 2 as const }
      return { name, node, ...(driver && { driver }), ...tenant }
    })
  }

  /** Whether a directive gives the data of the next COPY, or says that it has none. */
  get hasData(): boolean {
    return this.isWithoutData || this.pending.copyData !== undefined
  }

  end(): void {
    this.assertNothingPending('the end of the file')
    for (const [session, place] of this.onlyCancelled)
      this.fail(place, `there is no session ${session} to cancel`, CANCEL_HINT)
  }

  /** Unlike `@session`, this adds the session to the plan only if it sends a statement. */
  useSession(session: string): void {
    this.current = session
  }

  /** Closes the current session, which its next statement opens again. Returns false if it is not connected. */
  disconnect(place: Place): boolean {
    const key = `${this.sessionName} ${place.database}`
    if (!this.connections.get(key)) return false
    this.connections.set(key, false)
    this.places.push(place)
    this.steps.push({ kind: 'close', session: this.session() })
    return true
  }

  /** Notes an error that the input shows after the last statement. */
  showError(shownError: string): void {
    const at = this.steps.findLastIndex(({ kind }) => kind === 'statement')
    const place = this.places[at]
    if (place) this.places[at] = { shownError, ...place }
  }

  push(sql: string, place: Place, manner: StatementOptions = {}): void {
    const key = `${this.sessionName} ${place.database}`
    if (this.connections.get(key) === false) {
      this.places.push(place)
      this.steps.push({ kind: 'open', session: this.session() })
    }
    this.connections.set(key, true)
    this.places.push(place)
    const statement = {
      sql,
      params: [],
      delivery: 'simple',
      ...this.label,
      ...this.pending,
      ...manner,
    } as const
    this.steps.push({ kind: 'statement', session: this.session(), statement })
    this.pending = {}
    this.pendingAt = undefined
    this.isWithoutData = false
  }

  /**
   * Applies the directive in a comment and returns the offset after it. Returns undefined for other
   * comments.
   */
  directive(text: string, { start, text: comment }: Token, placeAt: PlaceAt): number | undefined {
    const directive = this.directiveIn(comment)
    if (!directive) return undefined
    const lineStart = text.lastIndexOf('\n', start - 1) + 1
    if (text.slice(lineStart, start).trim() !== '')
      this.fail(
        placeAt(start),
        'a directive follows a statement on the same line',
        'Put it on its own line, before the statement.',
      )
    const end = start + comment.length
    const batch = directive.name === 'batch' ? readBatch(text, end) : undefined
    if (batch) this.push(batch.sql, placeAt(batch.start))
    else this.obey(directive, placeAt(start))
    return batch?.end ?? end
  }

  /** Reads a statement: from its first token to the last one before a semicolon or the end of the text. */
  statement(text: string, start: number, placeAt: PlaceAt): StatementText {
    let [at, end] = [start, start]
    while (at < text.length) {
      const token = scanTokenAt(text, at)
      at += token.text.length
      if (token.text === ';') break
      if (token.kind === 'unterminated')
        this.fail(
          placeAt(token.start),
          'a quote or comment opens here and never ends',
          UNTERMINATED_HINT,
        )
      if (token.kind === 'comment' && this.directiveIn(token.text))
        this.fail(placeAt(token.start), 'a directive inside a statement', INSIDE_HINT)
      if (isSignificant(token)) end = at
    }
    return { sql: text.slice(start, end), end: at }
  }

  fail({ file, line }: Place, message: string, hint: string): never {
    throw new UsageError(`${file}:${line}: ${message}.`, hint)
  }

  private directiveIn(comment: string): DirectiveText | undefined {
    const found = readDirective(comment)
    // As a comment, a misspelled fault would let the file pass without it.
    if (found && /^faults?$/i.test(found.name) && parseFault(found.value.toLowerCase()))
      return found
    return found &&
      (this.isTitled || (isDirectiveName(found.name) && !ONLY_IN_CASE_FILES.has(found.name)))
      ? found
      : undefined
  }

  private obey({ name, value }: DirectiveText, place: Place): void {
    if (!isDirectiveName(name)) {
      this.fail(
        place,
        `@${name} is not a directive`,
        `Valid directives are @${DIRECTIVES.join(', @')}.`,
      )
    }
    const read = <T>(reader: (value: string) => T | undefined, hint: string): T =>
      reader(value) ??
      this.fail(place, `"${value}" is not a valid value for @${name}`, `Write ${hint}.`)
    const obey: Readonly<Record<DirectiveName, () => void>> = {
      session: () => this.switchTo(read(readName, '`-- @session a`')),
      node: () => {
        const node = read(readNode, '`-- @node leader|follower|reader|writer|peer|any|0`')
        this.nodes.set(this.newSession('@node', place), node)
      },
      driver: () => {
        const driver = read(readDriver, DRIVER_HINT)
        this.drivers.set(this.newSession('@driver', place), driver)
      },
      tenant: () => {
        read((text) => (text === '2' ? text : undefined), '`-- @tenant 2` for the second login')
        this.secondTenant.add(this.newSession('@tenant', place))
      },
      open: () => this.sessionStep('open', read(readName, '`-- @open a`'), place),
      close: () => this.sessionStep('close', read(readName, '`-- @close a`'), place),
      cancel: () => this.cancel(read(readName, '`-- @cancel a`'), place),
      fault: () => this.addFault(read(parseFault, FAULT_HINT), place),
      client: () => this.client(read(readClient, CLIENT_HINT)),
      delivery: () => this.addToNext(place, read(readDelivery, DELIVERY_HINT)),
      spelling: () =>
        this.addToNext(place, {
          spelling: read(parseSpelling, '`-- @spelling upper:c0 quote:t0 line-comment`'),
        }),
      varied: () =>
        this.addToNext(place, { varied: read(readVaried, '`-- @varied prepared line-comment`') }),
      same: () => this.addToNext(place, { same: read(readName, '`-- @same q1`') }),
      params: () => this.addToNext(place, { params: read(readParams, PARAMS_HINT) }),
      postgres: () => this.addToNext(place, { postgres: read(readWords, POSTGRES_HINT) }),
      original: () =>
        this.addToNext(place, { postgres: read(readWords, ORIGINAL_HINT), isOriginal: true }),
      data: () => this.data(place, read(readData, DATA_HINT)),
      waits: () =>
        this.addToNext(place, { waits: read(readNothing, '`-- @waits`, with nothing after it') }),
      protocol: () =>
        this.addToNext(place, { protocolTest: read(readProtocolTest, suggestProtocolTest(value)) }),
      expect: () => this.addToNext(place, { expect: read(readExpect, EXPECT_HINT) }),
      compare: () => this.addToNext(place, { compare: read(readCompare, COMPARE_HINT) }),
      via: () => {
        const via = read(
          (text) => (/^\d{1,9}$/.test(text) ? Number(text) : undefined),
          '`-- @via 0` for the first node that accepts writes',
        )
        this.options = { ...this.options, via }
      },
      volatile: () => {
        const names = read(
          (text) => (/^(?:\*|\w+(?: \w+)*)$/.test(text) ? text : undefined),
          '`-- @volatile id created_at` or `-- @volatile *`',
        )
        this.options = { ...this.options, volatileColumns: names.toLowerCase().split(' ') }
      },
      'may-reject': () =>
        this.addToNext(place, {
          mayReject: read(readNothing, '`-- @may-reject`, with nothing after it'),
        }),
      combination: () => {
        this.label = read(readCombination, COMBINATION_HINT)
      },
      batch: () => this.fail(place, '@batch without its text and @end', BATCH_HINT),
      end: () => this.fail(place, '@end without @batch', 'Put `-- @batch` before the text.'),
    }
    obey[name]()
  }

  private switchTo(session: string): void {
    this.assertNothingPending('@session')
    this.declare(session)
    this.current = session
  }

  private declare(session: string): void {
    this.onlyCancelled.delete(session)
    if (!this.nodes.has(session)) this.nodes.set(session, 'any')
  }

  /** Returns the current session, and fails if it already has a step. */
  private newSession(directive: string, place: Place): string {
    const session = this.session()
    if (this.steps.some((step) => step.session === session)) {
      const message = `${directive} after a step of its session`
      this.fail(place, message, 'Put it after the first @session line.')
    }
    return session
  }

  private sessionStep(kind: 'open' | 'close' | 'cancel', session: string, place: Place): void {
    this.assertNothingPending(`@${kind}`)
    this.declare(session)
    if (kind !== 'cancel') this.connections.delete(`${session} ${place.database}`)
    this.places.push(place)
    this.steps.push({ kind, session })
  }

  private cancel(session: string, place: Place): void {
    const isNew = !this.nodes.has(session)
    this.sessionStep('cancel', session, place)
    if (isNew) this.onlyCancelled.set(session, place)
  }

  private addFault(fault: Fault, place: Place): void {
    this.assertNothingPending('@fault')
    this.places.push(place)
    this.steps.push({ kind: 'fault', session: this.session(), fault })
  }

  private client(client: ClientLine): void {
    this.assertNothingPending('@client')
    this.declare(client.session)
    this.clients.push({ ...client, at: this.steps.length })
  }

  private session(): string {
    this.current ??= DEFAULT_SESSION
    this.declare(this.current)
    return this.current
  }

  private addToNext(place: Place, manner: StatementOptions): void {
    this.pending = { ...this.pending, ...manner }
    this.pendingAt = place
  }

  private data(place: Place, data: CopyData | 'none'): void {
    this.isWithoutData = data === 'none'
    this.addToNext(place, data === 'none' ? {} : { copyData: data })
  }

  private assertNothingPending(where: string): void {
    if (!this.pendingAt) return
    const message = `this directive has no statement before ${where}`
    this.fail(this.pendingAt, message, 'Put it right before the statement that it applies to.')
  }
}

interface StatementText {
  readonly sql: string
  /** The offset after its semicolon. */
  readonly end: number
}

/**
 * Reads the lines between `-- @batch`, which ends at `at`, and `-- @end`. Returns undefined if
 * there are none.
 */
export function readBatch(
  text: string,
  at: number,
): (StatementText & { readonly start: number }) | undefined {
  const opening = /[ \t]*(\r?)\n/y
  opening.lastIndex = at
  const isCrlf = opening.exec(text)?.[1] === '\r'
  const start = opening.lastIndex
  const closing = /^-- @end[ \t\r]*$/gm
  closing.lastIndex = start
  const end = closing.exec(text)
  if (start === 0 || !end || end.index === start) return undefined
  const raw = text.slice(start, end.index - 1)
  const sql = isCrlf && raw.endsWith('\r') ? raw.slice(0, -1) : raw
  const unescaped = sql.replaceAll(/^-- @\\(?=\\*end[ \t\r]*$)/gm, '-- @')
  return { sql: unescaped, start, end: closing.lastIndex }
}

function readNothing(value: string): true | undefined {
  return value === '' ? true : undefined
}

/** A missing value is invalid; an empty text is written as `""`. */
function readWords(value: string): string | undefined {
  return value === '' ? undefined : readOneLine(value)
}

/** In a plain script, these are ordinary comments. */
const ONLY_IN_CASE_FILES: ReadonlySet<string> = new Set([
  'via',
  'volatile',
  'combination',
  'original',
  'varied',
])

const ORIGINAL_HINT = '`-- @original DROP TABLE a, b`, with the text that a server gets'

const COMBINATION_HINT =
  '`-- @combination NAME {"family":"types","number":1,"steps":2}` or `-- @combination none`'
const BATCH_HINT = 'Close it with a line `-- @end`.'
const INSIDE_HINT =
  'End the statement before it with a semicolon, or put it between `-- @batch` and `-- @end`.'
const DRIVER_HINT =
  '`-- @driver pgjdbc 42.7.15 {"DateStyle":"ISO"}`: a name and its startup parameters'
const CLIENT_HINT = '`-- @client a ducklake-writer {"seed":7}`: a session, a program, its arguments'
const DELIVERY_HINT =
  '`-- @delivery simple|extended|prepared|pipeline|copy`, optionally followed by results=binary, params=binary, fetch=2, messages=PDHBE, ...; client=node-postgres goes only with the first three modes and cancel=N'
const PARAMS_HINT =
  "`-- @params DECIMAL(18,2) '1.50', INTEGER NULL`: a type and a quoted value each"
const POSTGRES_HINT =
  '`-- @postgres SELECT 1`: the PostgreSQL version of the statement, as JSON if it has several lines'
const DATA_HINT =
  '`-- @data hex 00ff`, `-- @data "a text as JSON"` or `-- @data none` before COPY ... FROM STDIN'
const FAULT_HINT = `\`-- @fault ${Object.keys(NODE_FAULTS).join('|')} leader|follower|NODE\`, \`-- @fault corrupt follower truncated-snapshot\` or \`-- @fault ${ACTIONS_WITHOUT_NODE.join('|')}\``
const CANCEL_HINT = 'Name a session that a `-- @session` line declares.'
const EXPECT_HINT = '`-- @expect ok` or an error class such as `catalog`, `binder`, `constraint`'
const COMPARE_HINT =
  '`-- @compare rows=ordered|bag|count|none columns=2:bag,3:ulps=64 because <why>`, columns being optional'
const UNTERMINATED_HINT =
  'Close it; intentionally malformed SQL goes between `-- @batch` and `-- @end`.'
