import { isSignificant, scanTokenAt, type Token } from '../../../sql/lexer.js'
import { INERT } from '../skips.js'

const KEYWORDS =
  `abort alter analyze attach begin call checkpoint comment commit copy create deallocate declare delete desc
  describe detach discard do drop end execute explain export from grant import insert install load lock merge pivot pragma
  prepare refresh release reset revoke rollback savepoint select set show start summarize table truncate unpivot update use
  vacuum values with`
    .split(/\s+/)
    .join('|')
const SQL_START = new RegExp(`^(?:[(\\s]*(?:${KEYWORDS})(?:[\\s;(*]|$)|[\\\\.][a-z])`, 'i')

/** DuckDB's `D ` and `memory D `, psql's `shop=# ` and `shop=*> `, and `sqlite> `. */
const PROMPT = new RegExp(
  `^(?:(?:(?!(?:${KEYWORDS}|${KEYWORDS.toUpperCase()}) )[\\w.-]+ )?D(?: |$)|[\\w.@:-]+=[*!?]?[#>] ?|(?:duckdb|sqlite)> ?)`,
)
const CONTINUATION = /^(?:[\w.@:-]+[-(*][*!?]?[#>]|\.\.\.>|[·‣])(?: |$)/
const FENCE = /^(?:`{3,}|~{3,})\s*([\w-]*)[^`]*$/
const PROGRAM_LANGUAGE = /^(?:[jt]sx?|(?:java|type)script|java|py|python|rust|go|c|cpp|php|r)$/i
const BOX = /^[\u2500-\u257f]/
const OUTPUT = [
  BOX,
  /^(?:\+[-=+]+\+|\|.*\||-\[ RECORD \d+ \].*|\(\d+ rows?\))$/,
  /^(?:Run Time \(s\)|Time|ERROR|NOTICE|WARNING|DETAIL|HINT|LINE \d+|(?:[A-Za-z]+ ){0,2}Error): /,
  /^(?:INSERT \d+|UPDATE|DELETE|MERGE|COPY) \d+$/,
  /^(?:INFO|WARNI\w*) +\[alembic/,
  // The shell line that starts a client, and the client's banner.
  /^(?:\(\S+\) )?(?:\S*[$%#❯➜]|\[[^\]]*\][$#]|(?:PS )?[A-Z]:\\[^>]*>) ?.*\b(?:psql|pgcli|duckdb)\b/,
  /^(?:psql \(\d.*\)|Type "help" for help\.|SSL connection \(.*\)|Password(?: for user .*)?:)$/,
  /^(?:DuckDB )?v\d+\.\d+\.\d+\S* (?:\(.*\) ?)?[0-9a-f]*$/,
  /^(?:Enter "\.help" for usage hints|Connected to a transient in-memory database|Use "\.open FILENAME" .*)\.$/,
]
const COMMAND_TAG =
  /^(?:(?:CREATE|ALTER|DROP|TRUNCATE) [A-Z]+|BEGIN|COMMIT|ROLLBACK|SET|SELECT \d+)$/
const NEXT_STATEMENT =
  /^\s*(?:$|(?:create|insert|select|alter|drop|update|delete|begin|commit)[ ;])/i

const LOOKAHEAD_LENGTH = 64 * 1024

/** Whether the first word after any comments starts a statement or a shell command. */
export function startsWithSql(text: string): boolean {
  for (let at = 0; at < text.length; ) {
    const token = scanTokenAt(text, at)
    if (isSignificant(token)) return SQL_START.test(text.slice(at, at + 100))
    at += token.text.length
  }
  return false
}

/** Whether a text has SQL after a prompt, in a Markdown fence, or among Alembic's messages. */
export function isTranscript(text: string): boolean {
  return text
    .slice(0, LOOKAHEAD_LENGTH)
    .split('\n')
    .some((whole) => {
      const line = whole.trim()
      const isPrompted = PROMPT.test(line) && SQL_START.test(line.replace(PROMPT, ''))
      return isPrompted || FENCE.test(line) || line.startsWith('-- Running upgrade ')
    })
}

interface Decoration {
  /** A boundary is a prompt or a fence. Only a continuation prompt leaves the current statement open. */
  readonly kind: 'boundary' | 'continuation' | 'output'
  readonly length: number
}

/**
 * Finds the parts of a pasted shell session or Markdown page that are not SQL. The script reader asks only between
 * tokens, so strings, comments and COPY data are never affected.
 */
export class Transcript {
  /** If set, a line is skipped unless it is clearly a statement. */
  private expectsOutput: boolean
  private prompt: string | undefined
  /** The language of the open Markdown fence. */
  private fence: string | undefined

  constructor(head: string) {
    // Prose may start with a keyword too: "Create a table:".
    const isProse =
      !startsWithSql(head) ||
      /^\s*[A-Z][a-z]+ [^;(]*\n(?:```|~~~)/.test(head.slice(0, LOOKAHEAD_LENGTH))
    this.expectsOutput = isProse && isTranscript(head)
  }

  match(text: string, at: number, isInStatement: boolean): Decoration | undefined {
    if (!startsLine(text, at)) return undefined
    const end = text.indexOf('\n', at)
    const line = text.slice(at, end < 0 ? undefined : end).trimEnd()
    const fence = FENCE.exec(line)
    if (fence && !(isInStatement && line.startsWith('~') && this.fence === undefined)) {
      this.fence = this.fence === undefined ? fence[1] : undefined
      this.prompt = undefined
      this.expectsOutput = !/sql|duckdb|postgres/i.test(this.fence ?? '')
      return { kind: 'boundary', length: line.length }
    }
    if (isInStatement && !BOX.test(line)) return this.matchContinuation(line, text[at - 1] === '\n')
    const prompt = PROMPT.exec(line)?.[0]
    if (prompt !== undefined && !/^[|│]/.test(line.slice(prompt.length))) {
      this.prompt = prompt
      this.expectsOutput = true
      return { kind: 'boundary', length: prompt.length }
    }
    if (/^(?:--|\/\*)/.test(line)) return undefined
    const following = text.slice(at + line.length, at + line.length + LOOKAHEAD_LENGTH)
    this.expectsOutput = this.isOutput(line, following)
    return this.expectsOutput ? { kind: 'output', length: line.length } : undefined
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
    if (isUnindented && line.startsWith(prompt)) return { kind: 'boundary', length: prompt.length }
    // Older DuckDB shells continue with `> `. If it is indented, it is an operator.
    if (isUnindented && prompt === 'D ' && line.startsWith('>'))
      return { kind: 'continuation', length: 1 }
    const found = CONTINUATION.exec(line)?.[0]
    // `data-> 'key'` is SQL, unless the database is called data.
    const isOwn =
      found !== undefined && (/^\W/.test(found) || found.startsWith(prompt.split('=')[0] ?? ''))
    return isOwn ? { kind: 'continuation', length: found.length } : undefined
  }

  private isOutput(line: string, following: string): boolean {
    if (PROGRAM_LANGUAGE.test(this.fence ?? '')) return true
    if (line.endsWith(';') && SQL_START.test(line)) return false
    if (OUTPUT.some((pattern) => pattern.test(line))) return true
    if (COMMAND_TAG.test(line) && this.isCommandTag(line, following)) return true
    // The header of one of psql's tables.
    if (/^ *\n-[-+]{2,}\n(?: .*\n)*\(\d+ rows?\)/.test(following)) return true
    if (!this.expectsOutput) return false
    const isCode =
      this.prompt === undefined &&
      (this.fence === undefined || /^$|sql|duckdb|postgres/i.test(this.fence))
    if (isCode && (line.endsWith(';') || /^[\\.][a-z]/.test(line))) return false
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
      if (PROMPT.test(line) || /^\(\d+ rows?\)$|^[^-']*[a-z][.:!?]$/.test(line)) return false
      if (/;\s*(?:--.*)?$/.test(line)) return true
    }
    return isCode && !/^[A-Z][a-z]/.test(text)
  }
}

/** Whether this offset holds the first visible character of a line. */
function startsLine(text: string, at: number): boolean {
  let before = at - 1
  while (text[before] === ' ' || text[before] === '\t') before -= 1
  return (before < 0 || text[before] === '\n') && /\S/.test(text[at] ?? '')
}
