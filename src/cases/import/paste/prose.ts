import { printInputSql, type ReaderDoubt } from '../lost/lost-statement.js'
import { KEYWORDS, PLAIN_KEYWORD } from './sql-start.js'

const NAME = String.raw`(?!(?:as|if|add|drop|alter|from|set|select|values|statements?|query)\b)[\w"$\{][^\s(;]*`

/** What makes a statement complete, unlike a mention such as `SELECT DISTINCT` or `ALTER TABLE ADD COLUMN`. */
const COMPLETE = new RegExp(
  String.raw`^(?:explain\s+(?:analyze\s+|\([^)]*\)\s*)?)?(?:${String.raw`
    select\s+\S.*\sfrom\s+\S|select\s+from\s+\S+(?:$|\s+where\s)|select\s+(?:[-\d'[{]|null\b|[\w.]+\s*\()|from\s+\S+\s+(?:select|where)\s|from\s+\S+;
    with\s+(?:recursive\s+)?\S+.*\bas\s*\(.*\)\s*\w
    insert\s+(?:or\s+\w+\s+)?into\s+${NAME}.*\b(?:values\s*\(|(?:select|from)\s+\S)
    update\s+${NAME}\s.*\bset\s+\S+\s*=\s*\S|update\s+${NAME}\s+set\s+\S+\s*=\s*\S|delete\s+from\s+${NAME}|merge\s+into\s.*\bthen\b
    create\s+(?:\w+\s+){0,3}?(?:table|view|index|macro|type|function)\s+(?:if\s+not\s+exists\s+)?${NAME}.*(?:\(.*\)|\bas\s+\S)
    (?:alter|drop|truncate)\s+(?:table|view|schema)\s+(?:if\s+exists\s+)?${NAME}(?:\s*;|\s+(?:add|drop|alter|rename|set)\s+\S)
    copy\s+\S.*\s(?:from|to)\s+(?:'|std)|set\s+[\w.]+\s*(?:=|to\s)\s*\S|call\s+[\w.]+\(.*\)|attach\s+'`
    .trim()
    .split(/(?<!\s)\s*\n\s*/)
    .join('|')})`,
  'is',
)

/** Outside quotes, these are more likely to be English: "the logs show nothing;". */
const COMPLETE_IN_QUOTES = /^(?:show|describe|summarize|execute)\s+[\w.]+\s*(?:\(.*\)\s*)?;/i
/** A server's message up to a `from`, as in "ERROR no answer from node; closing". */
const MESSAGE_BEFORE_FROM = /\b(?:ERROR|FATAL|PANIC|WARN(?:ING)?)\b.*\w from \S+;$/

/** A statement in quotes, or one that starts a line, a cell of a table or follows a colon. */
const CANDIDATE = new RegExp(
  String.raw`(?<quote>["'${'`'}])\s*(?<quoted>(?:${KEYWORDS})\b.{0,4000}?)(?:\k<quote>|$)|(?<=^|\n|[:|>] {0,8})[ \t]*(?<bare>(?:${KEYWORDS})\b[^\n;|${'`'}]{0,4000};?)|(?<=\s)(?<ended>(?:${KEYWORDS})\b[^\n;|${'`'}]{0,4000};)`,
  'gis',
)
const STARTS_PLAINLY = new RegExp(`^${PLAIN_KEYWORD}`)
const PLACEHOLDER = /\.\.\.|…|<\w[\w -]*>/
/** A title that starts like a query, and the query with which a report states the server's version. */
const MENTION = /^SELECT \w+\([^()]*\)(?: (?!from|as|over|filter|union)[a-z]+){2}[^;]*$/
const VERSION = /^select\s+version\(\)\s*;?$/i
const LENGTH_MAX = 1_000_000
const MESSAGE_LENGTH_MAX = 500

interface Paragraph {
  readonly line: number
  lastLine: number
  text: string
}

/** Finds the statements that a report has only in its prose or programs. */
export class Prose {
  private readonly paragraphs: Paragraph[] = []
  private readonly sent: string[] = []
  private length = 0

  addLine(text: string, line: number): void {
    if (this.isFull(text)) return
    const last = this.paragraphs.at(-1)
    if (last && line - last.lastLine <= 1) {
      last.text += `\n${text}`
      last.lastLine = line
    } else this.paragraphs.push({ line, lastLine: line, text })
  }

  /** Adds a statement that the reader has found. Prose may repeat it. */
  addStatement(sql: string): void {
    if (!this.isFull(sql)) this.sent.push(squeeze(sql))
  }

  mentions(word: string): boolean {
    return this.paragraphs.some(({ text }) => text.toLowerCase().includes(word))
  }

  isSent(sql: string): boolean {
    return this.sent.join(' ').includes(squeeze(sql))
  }

  /** Whether a line only repeats the last statement, as with `psql --echo-queries`. */
  isEcho(line: string): boolean {
    return line.endsWith(';') && this.length < LENGTH_MAX && this.sent.at(-1) === squeeze(line)
  }

  listDoubts(): readonly ReaderDoubt[] {
    const sent = this.sent.join(' ')
    return this.paragraphs.flatMap(({ line, text }) =>
      listStatements(text)
        .filter(({ sql }) => !sent.includes(squeeze(sql)))
        .map(({ sql, index }) => ({
          kind: 'prose' as const,
          line: line + text.slice(0, index).split('\n').length - 1,
          sql: printInputSql(sql),
          reason: 'it was set aside with the text around it',
        })),
    )
  }

  private isFull(text: string): boolean {
    this.length += text.length
    return this.length > LENGTH_MAX
  }
}

/** Whether a piece of code could be sent as it is. */
export function isCompleteStatement(code: string): boolean {
  return COMPLETE.test(code) && !isOnlyMention(code)
}

function isOnlyMention(sql: string): boolean {
  return [PLACEHOLDER, MENTION, VERSION].some((pattern) => pattern.test(sql))
}

function listStatements(text: string): readonly { readonly sql: string; readonly index: number }[] {
  const found = []
  CANDIDATE.lastIndex = 0
  for (let match = CANDIDATE.exec(text); match; match = CANDIDATE.exec(text)) {
    const { quoted, bare, ended } = match.groups ?? {}
    const sql = (quoted ?? bare ?? ended ?? '').trim()
    // "select a row from the table" is a sentence.
    const isCode =
      quoted !== undefined || sql.endsWith(';') || /^[A-Z]{3}/.test(sql) || /[*=(]/.test(sql)
    const isPlain = STARTS_PLAINLY.test(sql) || quoted !== undefined
    const isMention =
      isOnlyMention(sql) ||
      (ended?.startsWith('from ') &&
        MESSAGE_BEFORE_FROM.test(readLineUpTo(text, CANDIDATE.lastIndex)))
    const isComplete = COMPLETE.test(sql) || (quoted !== undefined && COMPLETE_IN_QUOTES.test(sql))
    if (isCode && isPlain && isComplete && !isMention) found.push({ sql, index: match.index })
    // Another statement may start inside.
    else CANDIDATE.lastIndex = match.index + match[0].indexOf(sql) + 1
  }
  return found
}

function readLineUpTo(text: string, end: number): string {
  const before = text.slice(Math.max(0, end - MESSAGE_LENGTH_MAX), end)
  return before.slice(before.lastIndexOf('\n') + 1)
}

/** A debugger or a log in JSON prints the line breaks of a statement as `\n`. */
export function squeeze(sql: string): string {
  return sql.toLowerCase().replaceAll(/\\[nrt]|[\s;"'\\]/g, '')
}
