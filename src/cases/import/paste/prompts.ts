import { readLabel } from './labels.js'
import { KEYWORDS, LOOKAHEAD_LENGTH, PLAIN_KEYWORD, SQL_START } from './sql-start.js'

/** DuckDB's `D ` and `memory D `, psql's `shop=# ` and `shop=*> `, and `sqlite> `. */
const STANDARD = new RegExp(
  `^(?:(?:(?!(?:${KEYWORDS}|${KEYWORDS.toUpperCase()}) )[\\w.-]+ )?D(?: |$)|[\\w.@:-]+=[*!?]?[#>] ?|(?:duckdb|sqlite)> ?)`,
)
const STANDARD_CONTINUATION = /^(?:[\w.@:-]+[-(*][*!?]?[#>]|\.\.\.>|[·‣])(?: |$)/

/** The shortest text that ends with a sign and is followed by SQL. */
const PREFIX = new RegExp(
  `^(?![\\\\'"\`]|--|/[*/])(.{0,80}?(?:[#>] *|[^\\p{L}\\w\\s(,'"\`;=] +))(?=${PLAIN_KEYWORD}|\\\\[a-z])`,
  'u',
)
/** The labels of a server's messages, which quote statements. */
const MESSAGE = /\p{Lu}{3}: |: {2}|\bLINE \d|\b(?:statement|SQL): $|[|│] *$/u
const ENDS_LIKE_PROMPT = /^\s*\S.*[#>❯»] *$/
const ENDS_LIKE_PSQL = /=[*!?]?[#>] *$/
const CLOCK = /(?:\d{4}-\d\d-\d\d[ T])?\d\d?:\d\d(?::\d\d(?:\.\d+)?)?/g
const SHAPES_MAX = 20

interface Shape {
  readonly pattern: RegExp
  /** No two of its lines have the same number, which is therefore a counter and not a session. */
  readonly isCounted: boolean
}

/** Recognizes the prompts of a pasted session: the standard ones, and any prefix that repeats before SQL. */
export class Prompts {
  private readonly shapes: readonly Shape[]

  constructor(head: string) {
    const lines = head.slice(0, LOOKAHEAD_LENGTH).split('\n')
    const found = lines.flatMap(
      (line, at) => findPrefix(line.trim(), lines.slice(at + 1, at + 40)) ?? [],
    )
    this.shapes = [...Map.groupBy(found, (prefix) => toPattern(prefix))]
      .filter(([, [first = '', second]]) => second || isUnmistakable(first) || readLabel(first))
      .slice(0, SHAPES_MAX)
      .map(([pattern, all]) => ({
        pattern: new RegExp(`^${pattern}(?: +|$|(?<=[#>]))`),
        isCounted: new Set(all).size === all.length && !/pid/i.test(all[0] ?? ''),
      }))
  }

  /** Returns the prompt with which a line starts. */
  read(line: string): string | undefined {
    const standard = STANDARD.exec(line)?.[0]
    if (standard !== undefined) return standard
    const prompt = this.findShape(line)?.pattern.exec(line)?.[0]
    if (prompt === undefined || isUnmistakable(prompt)) return prompt
    // A list or a quotation may also hold sentences.
    return STARTS_STATEMENT.test(line.slice(prompt.length)) ? prompt : undefined
  }

  /** Returns the part of a prompt that tells sessions apart. */
  identify(prompt: string): string {
    const steady = prompt
      .replace(CLOCK, '')
      .replace(/[*!?](?=[#>] *$)/, '')
      .trim()
    const isCounted = !STANDARD.test(prompt) && this.findShape(prompt)?.isCounted
    return isCounted ? steady.replaceAll(/\d+/g, '') : steady
  }

  /** Returns the prompt for a further line of the statement that began at `prompt`. */
  readContinuation(line: string, prompt: string): string | undefined {
    if (!STANDARD.test(prompt)) {
      const own = toPattern(prompt.replace(/=(?=[*!?]?[#>]\s*$)/, ''), '[-(*]?[*!?]?[#>]')
      return new RegExp(`^(?:${own}|[-.]*>|\\.\\.\\.)(?: |$)`).exec(line)?.[0]
    }
    const found = STANDARD_CONTINUATION.exec(line)?.[0]
    // `data-> 'key'` is SQL, unless the database is called data.
    const isOwn = found && (/^\W/.test(found) || found.startsWith(prompt.split('=')[0] ?? ''))
    return isOwn ? found : undefined
  }

  /** Whether a prompt shows that the shell waits for a new statement. Others are the same on every line. */
  startsStatement(prompt: string): boolean {
    return STANDARD.test(prompt) || ENDS_LIKE_PSQL.test(prompt)
  }

  private findShape(line: string): Shape | undefined {
    return this.shapes.find(({ pattern }) => pattern.test(line))
  }
}

const STARTS_STATEMENT = new RegExp(`^(?:${PLAIN_KEYWORD}|\\\\[a-z])`)

/** Whether a shell printed this prefix. Otherwise it may be a list marker or a label. */
export function isUnmistakable(prompt: string): boolean {
  return ENDS_LIKE_PROMPT.test(prompt) || STANDARD.test(prompt)
}

function findPrefix(line: string, following: readonly string[]): string | undefined {
  const prefix = SQL_START.test(line) || STANDARD.test(line) ? undefined : PREFIX.exec(line)?.[1]
  if (
    prefix === undefined ||
    MESSAGE.test(prefix) ||
    /[-(*][*!?]?[#>] *$/.test(prefix.replace(ENDS_LIKE_PSQL, ''))
  )
    return undefined
  const blank = following.findIndex((one) => one.trim() === '')
  const lines = [line, ...following.slice(0, blank < 0 ? undefined : blank)]
  const isEnded = lines.some((one) => /;\s*(?:--.*)?$/.test(one))
  return isEnded || ENDS_LIKE_PSQL.test(prefix) ? prefix : undefined
}

/** Numbers, single capitals and psql's mark for a transaction vary between the lines of one prompt. */
function toPattern(prefix: string, ending?: string): string {
  const [, body = '', end] = /^(.*?)(?:[*!?]?([#>]))?$/.exec(prefix.trim()) ?? []
  const escaped = body.replaceAll(/(\d+)|\b([A-Z])\b|./gsu, (part, digits, capital) =>
    digits ? '\\d+' : capital ? '[A-Z]' : RegExp.escape(part),
  )
  return end ? `${escaped}${ending ?? `[*!?]?${end}`}` : escaped
}
