import { scanTokenAt, type Token } from '../../../sql/lexer.js'
import { INERT } from '../skips.js'
import { hasColorCodes, removeColorCodes } from './colors.js'
import { isUnmistakable, Prompts } from './prompts.js'
import { Prose } from './prose.js'
import { readShellCommand, type ShellCommand } from './shell-command.js'
import { LOOKAHEAD_LENGTH, PLAIN_KEYWORD, SQL_START, startsWithSql } from './sql-start.js'

const FENCE = /^(?:`{3,}|~{3,})\s*([\w-]*)[^`]*$/
const PROGRAM_LANGUAGE = /^(?:[jt]sx?|(?:java|type)script|java|py|python|rust|go|c|cpp|php|r)$/i
const BOX = /^[\u2500-\u257f]/
/** The shell line that starts a client. */
const SHELL_LINE =
  /^(?:\(\S+\) )?(?:[^\s$%#❯➜]*[$%#❯➜]|(?:\S+@\S+ \S+|[~/]\S*) [$%#❯]|\[[^\]]*\][$#]|(?:PS )?[A-Z]:\\[^>]*>) ?.*\b(?:psql|pgcli|duckdb)\b/
const TABLE_ROW = /^\|.*\|$/
/** What follows the header of one of psql's tables. */
const TABLE_BODY = /^ *\r?\n-[-+]{2,}\r?\n(?: .*\r?\n)*\(\d+ rows?\)/
/** An error of a client, or in a line of the server's log. */
const ERROR =
  /^(?:psql:\S* |\d{4}-\d\d-\d\d[ T][^'"]{0,80}? (?=[EF][A-Z]))?(?:ERROR|FATAL|(?:[A-Za-z]+ ){0,2}Error): /
/** How psql, Go, PostgreSQL and gdb show that a server has crashed. */
const CRASH = /^(?:server closed the connection unexpectedly|panic: |TRAP: |#0 +\w.* \()/
const QUOTES_STATEMENT = /\b(?:STATEMENT|QUERY|statement): +\w/
/** An entry of a server's log, whose further lines are indented. */
const LOG_ENTRY = /^.{0,300}\b(?:LOG|STATEMENT|DETAIL): .*(?:\r?\n[ \t].*)*/gm
const OUTPUT = [
  BOX,
  ERROR,
  /^(?:\+[-=+]+\+|-\[ RECORD \d+ \].*|\(\d+ rows?\))$/,
  /^(?:Run Time \(s\)|Time|NOTICE|WARNING|DETAIL|HINT|CONTEXT|QUERY|LINE \d+): /,
  /^(?:INSERT \d+|UPDATE|DELETE|MERGE|COPY) \d+$/,
  /^(?:INFO|WARNI\w*) +\[alembic/,
  // The client's banner.
  /^(?:psql \(\d.*\)|Type "help" for help\.|SSL connection \(.*\)|Password(?: for user .*)?:)$/,
  /^(?:DuckDB )?v\d+\.\d+\.\d\S* (?:\(.*\) ?)?[0-9a-f]*$/,
  /^(?:Enter "\.help" for usage hints|Connected to a transient in-memory database|Use "\.open FILENAME" .*)\.$/,
]
const COMMAND_TAG =
  /^(?:(?:CREATE|ALTER|DROP|TRUNCATE) [A-Z]+|BEGIN|COMMIT|ROLLBACK|SET|SELECT \d+)$/
const NEXT_STATEMENT =
  /^\s*(?:$|(?:create|insert|select|alter|drop|update|delete|begin|commit)[ ;])/i

/** A line that is nothing but inline code. */
const CODE_LINE = new RegExp(`^(\`+) *(${PLAIN_KEYWORD}[^\`]*;) *\\1$`)
/** "Create a table" and "Use this query" start with keywords. */
const SENTENCE =
  /^[A-Z][a-z]+ (?:an?|the|this|these|that|some|it|your|my|two|following) [a-z]+\b[^;(]*$/
const REMARK = /^\([A-Z][a-z]+ [a-z]+ /
/** In a code block, this sign is a prompt even if it does not repeat. */
const BARE_PROMPT = new RegExp(`^> (?=${PLAIN_KEYWORD}.*;$)`)

/** Whether a text has SQL after a prompt, in a command line, in a Markdown fence, or among Alembic's messages. */
export function isTranscript(text: string): boolean {
  const raw = text.slice(0, LOOKAHEAD_LENGTH)
  const head = hasColorCodes(raw) ? removeColorCodes(raw) : raw
  if (head !== raw && startsWithSql(head)) return true
  const prompts = new Prompts(head)
  return [...head.matchAll(/\S.*/g)].some(({ 0: whole, index }) => {
    const line = whole.trimEnd()
    const prompt = prompts.read(line)
    if (prompt !== undefined && SQL_START.test(line.slice(prompt.length))) return true
    const hasCommand = readShellCommand(head, index, line)?.texts.length
    return hasCommand || FENCE.test(line) || line.startsWith('-- Running upgrade ')
  })
}

/** Whether a Markdown page has statements of its own, beside any lines of a server's log. */
export function hasOwnStatement(text: string): boolean {
  const head = text.slice(0, LOOKAHEAD_LENGTH)
  const parts = head.split(/^ *```.*/m)
  if (parts.length === 1) return false
  const statement = new RegExp(`^ *(?:[\\w-]+=[#>] *)?${PLAIN_KEYWORD}`, 'm')
  const isOwn = (part: string): boolean => statement.test(part.replaceAll(LOG_ENTRY, ''))
  if (parts.some((part, at) => at % 2 === 1 && isOwn(part))) return true
  const prose = new Prose()
  for (const [entry] of head.matchAll(LOG_ENTRY)) prose.addStatement(entry)
  prose.addLine(head.replaceAll(LOG_ENTRY, ''), 1)
  return prose.listDoubts().length > 0
}

/** Whether a statement has a line of its own, outside the entries of a server's log. */
export function hasUnloggedStatement(text: string): boolean {
  const statement = new RegExp(`^${PLAIN_KEYWORD}.*;[ \\t]*$`, 'm')
  return statement.test(text.slice(0, LOOKAHEAD_LENGTH).replaceAll(LOG_ENTRY, ''))
}

export type Decoration = { readonly length: number } & (
  | { readonly kind: 'fence' | 'continuation' }
  | { readonly kind: 'prompt'; readonly prompt: string; readonly identity: string }
  /** SQL in the arguments of a client, or a client that starts a session. */
  | { readonly kind: 'command'; readonly command: ShellCommand }
  | { readonly kind: 'code'; readonly sql: string }
  /** `output` is what a shell printed. `text` is any other line of a session or a program. */
  | { readonly kind: 'output' | 'error' | 'text'; readonly line: string }
  | { readonly kind: 'prose'; readonly line: string; readonly following: string }
)

/**
 * Finds the parts of a pasted shell session or Markdown page that are not SQL. The script reader asks only between
 * tokens, so strings, comments and COPY data are never affected.
 */
export class Transcript {
  /** If set, a line is skipped unless it is clearly a statement. */
  private expectsOutput: boolean
  private readonly prompts: Prompts
  private prompt: string | undefined
  /** The number of code blocks that have begun. */
  blocks = 0
  /** The language of the open Markdown fence. */
  private fence: string | undefined
  /** Set between the header of one of psql's tables and its row count. */
  private isInTable = false
  /** Set while a server's message quotes a statement, whose further lines are indented. */
  private isInQuote = false

  constructor(head: string, isMarkdown: boolean) {
    // Prose may start with a keyword too: "Create a table:".
    const isProse =
      !startsWithSql(head) ||
      /^\s*[A-Z][a-z]+ [^;(]*(?:\n(?:```|~~~)|[:.]\r?\n)/.test(head.slice(0, LOOKAHEAD_LENGTH))
    this.expectsOutput = isProse && (isMarkdown || isTranscript(head))
    this.prompts = new Prompts(head)
  }

  /** Whether a shell has shown a prompt, so that a line without one is its output. */
  get hasPrompt(): boolean {
    return this.prompt !== undefined && isUnmistakable(this.prompt)
  }

  get isInBlock(): boolean {
    return this.fence !== undefined
  }

  match(text: string, at: number, isInStatement: boolean): Decoration | undefined {
    if (!startsLine(text, at)) return undefined
    const end = text.indexOf('\n', at)
    const line = text.slice(at, end < 0 ? undefined : end).trimEnd()
    const { length } = line
    const fence = FENCE.exec(line)
    if (fence && !(isInStatement && line.startsWith('~') && this.fence === undefined)) {
      this.fence = this.fence === undefined ? fence[1] : undefined
      if (this.fence !== undefined) this.blocks += 1
      this.prompt = undefined
      this.isInTable = false
      this.isInQuote = false
      this.expectsOutput = !/sql|duckdb|postgres/i.test(this.fence ?? '')
      return { kind: 'fence', length }
    }
    if (isInStatement && !this.endsStatement(line, text, at + length))
      return this.matchContinuation(line, text[at - 1] === '\n')
    const isProgram = PROGRAM_LANGUAGE.test(this.fence ?? '')
    const prompt =
      this.prompts.read(line) ?? (this.isInBlock ? BARE_PROMPT.exec(line)?.[0] : undefined)
    if (
      prompt !== undefined &&
      !/^[|│]/.test(line.slice(prompt.length)) &&
      !(isProgram && !isUnmistakable(prompt))
    )
      return this.followPrompt(prompt)
    if (/^(?:--|\/\*)/.test(line)) return undefined
    const following = text.slice(at + length, at + length + LOOKAHEAD_LENGTH)
    const continuesQuote = this.isInQuote && text[at - 1] !== '\n'
    this.isInQuote = (continuesQuote || QUOTES_STATEMENT.test(line)) && !line.endsWith(';')
    if (continuesQuote) return { kind: 'text', length, line }
    const output = this.classifyOutput(line, following)
    if (output) {
      this.expectsOutput = true
      return { kind: output, length, line }
    }
    const embedded = isProgram || SQL_START.test(line) ? undefined : matchEmbedded(text, at, line)
    this.expectsOutput = embedded !== undefined || this.isText(line, following)
    if (embedded || !this.expectsOutput) return embedded
    if (this.fence !== undefined || this.hasPrompt) return { kind: 'text', length, line }
    return { kind: 'prose', length, line, following }
  }

  /** In a code block, a statement's output may follow it without a semicolon. */
  private endsStatement(line: string, text: string, end: number): boolean {
    if (BOX.test(line)) return true
    if (this.fence === undefined) return false
    return (
      ERROR.test(line) ||
      CRASH.test(line) ||
      TABLE_BODY.test(text.slice(end, end + LOOKAHEAD_LENGTH))
    )
  }

  private followPrompt(prompt: string): Decoration {
    this.prompt = prompt
    this.expectsOutput = true
    this.isInTable = false
    this.isInQuote = false
    return {
      kind: 'prompt',
      length: prompt.length,
      prompt,
      identity: this.prompts.identify(prompt),
    }
  }

  /** Reads a token. The quote in psql's prompt `shop'# ` does not end a string. */
  readToken(text: string, at: number): Token {
    let last = scanTokenAt(text, at)
    if (this.prompt === undefined) return last
    const quotePrompt = `\n${this.prompt.split('=')[0]}'`
    let end = at + last.text.length
    while (
      last.kind === 'string' &&
      last.text.endsWith(quotePrompt) &&
      /^[*!?]?[#>] /.test(text.slice(end, end + 3))
    ) {
      last = scanTokenAt(text, end - 1)
      end += last.text.length - 1
    }
    return { ...last, start: at, text: text.slice(at, end) }
  }

  /** Why the shell did not run this input, or undefined if it did. */
  explainSkip(sql: string): string | undefined {
    const isCancelled = this.prompt !== undefined && /\^C[ \r]*\n\s*$/.test(sql)
    return isCancelled ? INERT.canceled : undefined
  }

  /** Removes continuation prompts from a string literal of several lines. */
  removePrompts(literal: string): string {
    if (this.prompt === undefined) return literal
    return literal.replaceAll(/\n(?:[\w.@:-]+['$][*!?]?[#>]| *[·‣]) /g, '\n')
  }

  private matchContinuation(line: string, isUnindented: boolean): Decoration | undefined {
    const { prompt } = this
    if (prompt === undefined) return undefined
    const next = isUnindented ? this.prompts.read(line) : undefined
    const isSame =
      next !== undefined && this.prompts.identify(next) === this.prompts.identify(prompt)
    if (isSame && this.prompts.startsStatement(next)) return this.followPrompt(next)
    // Older DuckDB shells continue with `> `. If it is indented, it is an operator.
    if (isUnindented && prompt === 'D ' && line.startsWith('>'))
      return { kind: 'continuation', length: 1 }
    const found = this.prompts.readContinuation(line, prompt)
    return found === undefined ? undefined : { kind: 'continuation', length: found.length }
  }

  /** Recognizes what a shell prints, whatever SQL it quotes. */
  private classifyOutput(line: string, following: string): 'output' | 'error' | undefined {
    if (this.isInTable) {
      this.isInTable = !/^\(\d+ rows?\)$/.test(line)
      return 'output'
    }
    if (line.endsWith(';') && SQL_START.test(line)) return undefined
    if (ERROR.test(line) || CRASH.test(line)) return 'error'
    const isTableRow = TABLE_ROW.test(line) && (this.fence !== undefined || this.hasPrompt)
    if (isTableRow || OUTPUT.some((pattern) => pattern.test(line))) return 'output'
    if (COMMAND_TAG.test(line) && this.isCommandTag(line, following)) return 'output'
    this.isInTable = TABLE_BODY.test(following)
    return this.isInTable ? 'output' : undefined
  }

  private isText(line: string, following: string): boolean {
    if (PROGRAM_LANGUAGE.test(this.fence ?? '')) return true
    if (line.endsWith(';') && SQL_START.test(line)) return false
    if (TABLE_ROW.test(line) || SHELL_LINE.test(line) || SENTENCE.test(line)) return true
    if (this.fence === undefined && REMARK.test(line) && !SQL_START.test(line)) return true
    if (!this.expectsOutput) return false
    const isCode =
      !this.hasPrompt && (this.fence === undefined || /^$|sql|duckdb|postgres/i.test(this.fence))
    // A word in capitals may be a keyword that this reader does not know.
    if (isCode && /^(?:[A-Z]{3,} [^:]*;$|[\\.][a-z])/.test(line)) return false
    return !SQL_START.test(line) || !this.isTerminated(line + following, isCode)
  }

  private isCommandTag(line: string, following: string): boolean {
    if (this.prompt !== undefined) return true
    return (
      !line.startsWith('SELECT') &&
      NEXT_STATEMENT.test(following) &&
      (line.includes(' ') || following.trim() !== '')
    )
  }

  /** Whether a text that starts with a keyword ends like a statement, and not like a sentence or a result row. */
  private isTerminated(text: string, isCode: boolean): boolean {
    for (const [whole] of text.matchAll(/.+/g)) {
      const line = whole.trim()
      if (FENCE.test(line)) return isCode && this.fence !== undefined
      if (
        isUnmistakable(this.prompts.read(line) ?? '') ||
        /^\(\d+ rows?\)$|^[^-']*[a-z][.:!?]$/.test(line)
      )
        return false
      if (/;\s*(?:--.*)?$/.test(line)) return true
    }
    return isCode && !/^[A-Z][a-z]/.test(text)
  }
}

/** Finds SQL inside a line that is not SQL itself. */
function matchEmbedded(text: string, at: number, line: string): Decoration | undefined {
  const sql = CODE_LINE.exec(line)?.[2]
  if (sql !== undefined) return { kind: 'code', length: line.length, sql }
  const command = readShellCommand(text, at, line)
  const isRun =
    command &&
    (command.texts.length > 0 || SHELL_LINE.test(line) || /^psql(?: -|$| \S+$)/.test(line))
  if (!isRun) return undefined
  const end = text.indexOf('\n', command.end)
  return { kind: 'command', length: (end < 0 ? text.length : end) - at, command }
}

/** Whether this offset holds the first visible character of a line. */
function startsLine(text: string, at: number): boolean {
  let before = at - 1
  while (text[before] === ' ' || text[before] === '\t') before -= 1
  return (before < 0 || text[before] === '\n') && /\S/.test(text[at] ?? '')
}
