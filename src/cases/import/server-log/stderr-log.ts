import { UsageError } from '../../../core/errors.js'
import { splitStatements } from '../../../sql/split.js'
import { Source } from '../postgres/source.js'
import {
  type ForeignLine,
  type LogEntries,
  type LogEntry,
  type LogPosition,
  startOfLog,
} from './entries.js'
import { createLineReader, detectLinePrefix, type PrefixedLine } from './line-prefix.js'
import { guessSqlstate, type Label, lookUpLogLabel, readMessage } from './message.js'

/** Reads a stderr log, in which lines start with `log_line_prefix` and continuation lines with a tab. */
export function readStderrLog(
  text: string,
  fileName: string,
  prefix?: string,
  place: LogPosition = startOfLog(),
): LogEntries {
  const lines = text.split('\n')
  const used = prefix ?? place.usualPrefix ?? detectLinePrefix(lines)
  const reader = new EntryReader(place, prefix === undefined)
  const read = createLineReader(used ?? '')
  const { foreign } = reader
  for (const [index, text] of lines.entries()) {
    const line = place.linesBefore + index + 1
    // An editor may have removed the tab from an empty line of a statement.
    const isEmptied = text === '' && CONTINUED.test(lines[index + 1] ?? '')
    if (isEmptied || CONTINUED.test(text)) reader.append({ line, text })
    else if (text !== '' && !reader.begin(read(text), line)) foreign.push({ line, text })
  }
  reader.close()
  if (used === undefined || !reader.hasBegun) throw buildLinePrefixError(fileName, prefix)
  const tail = lines.at(-1)
  // A copy of a log that is still being written may end in the middle of a prefix.
  const isTorn = tail !== '' && foreign.at(-1)?.text === tail && /^\W{0,2}\d/.test(tail ?? '')
  const others = isTorn ? foreign.slice(0, -1) : foreign
  return { entries: reader.entries(), isTorn, foreign: others, hasOneSession: reader.hasOneSession }
}

function readLeadingName(text: string): string {
  return /^(?:[^\s@]*@)*([\p{L}\p{N}_$.-]*)/u.exec(text)?.[1] ?? ''
}

function buildLinePrefixError(fileName: string, prefix: string | undefined): UsageError {
  const next = "Give it as SHOW log_line_prefix prints it: --log-line-prefix '%m [%p] '"
  return prefix === undefined
    ? new UsageError(`${fileName}: cannot detect the line prefix of this log.`, next)
    : new UsageError(`${fileName}: no line of this log begins with "${prefix}".`, next)
}

/** A continuation line starts with a tab, or with up to eight spaces if it was copied from a terminal. */
const CONTINUED = /^(?:\t| {1,8})/

/** `log_error_verbosity = verbose` puts the SQLSTATE before each message. */
const VERBOSE_CODE = /^(?:\d[\dA-Z]|P0|XX)[\dA-Z]{3}: /

type Draft = { -readonly [K in keyof LogEntry]: LogEntry[K] }

/** Joins the lines of each entry. Lines of different sessions may be interleaved. */
class EntryReader {
  readonly foreign: ForeignLine[] = []
  hasBegun = false
  /** Indented lines belong to whichever program wrote the last unindented one. */
  private isInEntry = false
  private indented: ForeignLine[] = []
  hasOneSession = true
  private readonly drafts: Draft[] = []
  private readonly lastOf = new Map<string, Draft>()
  private open: { readonly draft: Draft; readonly name: TextName } | undefined

  constructor(
    private readonly place: LogPosition,
    private readonly isGuessed: boolean,
  ) {}

  /** Reads a labeled line. Returns false for a line that PostgreSQL did not write. */
  begin(read: PrefixedLine | undefined, line: number): boolean {
    const meaning = read && lookUpLogLabel(read.label)
    this.close()
    this.isInEntry = meaning !== undefined
    if (!meaning) return false
    this.hasBegun = true
    this.hasOneSession &&= read.session === ''
    const { session, database } = this.place.sessions.of(read)
    if (meaning === 'log' || meaning === 'notice' || meaning === 'error') {
      // With a guessed prefix, the database field may also have captured the application name.
      const named = this.isGuessed ? readLeadingName(read.database) : read.database
      const draft: Draft = {
        line,
        session,
        database: named || database || undefined,
        timeMs: this.place.clock.read(read.time),
        severity: read.label,
        sqlstate: read.sqlstate,
        message: '',
        detail: '',
        context: '',
        query: '',
      }
      this.drafts.push(draft)
      this.lastOf.set(session, draft)
    }
    const draft = this.lastOf.get(session)
    const name = NAMES[meaning]
    this.open = draft && name && { draft, name }
    if (this.open)
      this.open.draft[this.open.name] =
        name === 'message' ? read.text.replace(VERBOSE_CODE, '') : read.text
    return true
  }

  append(line: ForeignLine): void {
    if (this.isInEntry) this.indented.push(line)
    else if (line.text.trim() !== '') this.foreign.push(line)
  }

  /** Adds the indented lines to the open entry. */
  close(): void {
    const { open, indented } = this
    if (indented.length === 0) return
    this.indented = []
    if (!open) return
    const { draft, name } = open
    const join = (lines: readonly ForeignLine[]) =>
      [draft[name], ...lines.map(({ text }) => text.replace(CONTINUED, ''))].join('\n')
    // Spaces may be a tab that an editor replaced, or another program's output. The grammar decides.
    const spaced = indented.findIndex(({ text }) => text.startsWith(' '))
    const certain = indented.slice(0, spaced)
    const isStray = spaced >= 0 && hasValidSql(join(certain)) && !hasValidSql(join(indented))
    draft[name] = join(isStray ? certain : indented)
    if (isStray) for (const line of indented.slice(spaced)) this.foreign.push(line)
  }

  entries(): readonly LogEntry[] {
    for (const draft of this.drafts)
      if (draft.sqlstate === '' && lookUpLogLabel(draft.severity) === 'error')
        draft.sqlstate = guessSqlstate(draft.message)
    return this.drafts
  }
}

function hasValidSql(message: string): boolean {
  const statements = splitStatements(readMessage(message)?.sql ?? '')
  return statements.length > 0 && statements.every(({ text }) => Source.read(text) !== undefined)
}

type TextName = 'message' | 'detail' | 'context' | 'query'

const NAMES: Readonly<Record<Label, TextName | undefined>> = {
  log: 'message',
  notice: 'message',
  error: 'message',
  remark: undefined,
  detail: 'detail',
  context: 'context',
  query: 'query',
}
