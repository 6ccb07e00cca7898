import { getTokenEnd, significantTokens, type Token, wordOf } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'

/**
 * A COPY to or from the client, which DuckDB understands differently: `TO STDOUT` truncates the file that
 * the server's output goes to, and `FROM STDIN` reads the server's input, or waits for it forever.
 */
export interface ClientCopy {
  readonly direction: 'TO' | 'FROM'
  /**
   * Builds texts that are spelled like the statement, but that DuckDB rejects before it opens a file. `table`
   * has the column `a`, and is needed only for `FROM`. Undefined if no such text exists.
   */
  readonly buildRehearsals: ((table: string) => Rehearsals) | undefined
}

interface Rehearsals {
  /** Has `(FORMAT text)` in place of the options. DuckDB lacks that format. */
  readonly asText: string
  /** Keeps the syntax and the format of the options, and adds FREEZE. DuckDB lacks that option. */
  readonly withOwnFormat: string
}

/** Lists the COPY statements in a text that could open a standard stream of the server. */
export function listClientCopies(sql: string): readonly ClientCopy[] {
  if (!/\bstd(?:in|out)\b/i.test(sql)) return []
  const slices = splitStatements(sql)
  return slices.flatMap((slice, index) => {
    const tokens = significantTokens(slice.text)
    const at = findDirection(tokens)
    if (at === undefined) return []
    const direction = wordOf(tokens[at]) === 'TO' ? 'TO' : 'FROM'
    if (!isOrdinary(tokens, at)) return { direction, buildRehearsals: undefined }
    const options = tokens.slice(at + 2)
    if (/^(?:text|binary)$/i.test(findFormat(options)?.replaceAll(/['"]/g, '') ?? '')) return []
    const start = slice.start + (tokens[0]?.start ?? 0)
    const before = index > 0 ? 'SELECT 1; ' : reduceComments(sql.slice(0, start))
    const after = index < slices.length - 1 ? '; SELECT 1' : /;\s*$/.test(sql) ? ';' : ''
    const buildRehearsals = (table: string): Rehearsals => {
      const head = before + printHead(slice.text, tokens, { at, table })
      return {
        asText: `${head} (FORMAT text)${after}`,
        withOwnFormat: `${head} ${addFreeze(options)}${after}`,
      }
    }
    return { direction, buildRehearsals }
  })
}

/** Returns the index of the TO or FROM that precedes STDIN or STDOUT, also after EXPLAIN or PREPARE. */
function findDirection(tokens: readonly Token[]): number | undefined {
  const copy = tokens.findIndex((token) => wordOf(token) === 'COPY')
  if (copy < 0 || !/^(?:COPY|EXPLAIN|PREPARE)$/.test(wordOf(tokens[0]))) return undefined
  let depth = 0
  for (let at = copy + 1; at < tokens.length; at += 1) {
    if (tokens[at]?.text === '(') depth += 1
    if (tokens[at]?.text === ')') depth -= 1
    const isDirection = depth === 0 && /^(?:FROM|TO)$/.test(wordOf(tokens[at]))
    if (isDirection && /^STD(?:IN|OUT)$/.test(wordOf(tokens[at + 1]))) return at
  }
  return undefined
}

/** Excludes `EXPLAIN COPY`, `FROM STDOUT` and `TO stdout.csv`, which a server leaves to DuckDB. */
function isOrdinary(tokens: readonly Token[], at: number): boolean {
  const next = tokens[at + 2]
  return (
    wordOf(tokens[0]) === 'COPY' &&
    /^(?:TO STDOUT|FROM STDIN)$/.test(`${wordOf(tokens[at])} ${wordOf(tokens[at + 1])}`) &&
    (!next || next.kind === 'word' || next.text === '(')
  )
}

/** Returns the format as it is written, if the options name exactly one. */
function findFormat(options: readonly Token[]): string | undefined {
  const formats = hasOptionList(options)
    ? options.filter(
        (_, at) => wordOf(options[at - 1]) === 'FORMAT' && isItemStart(options, at - 1),
      )
    : options.filter((token, at) => isLegacyFormat(token) && !isColumnName(options, at))
  return formats.length === 1 ? formats[0]?.text : undefined
}

function hasOptionList(options: readonly Token[]): boolean {
  return options[wordOf(options[0]) === 'WITH' ? 1 : 0]?.text === '('
}

function isItemStart(options: readonly Token[], at: number): boolean {
  return /^[(,]$/.test(options[at - 1]?.text ?? '')
}

function isLegacyFormat(token: Token): boolean {
  return /^(?:CSV|BINARY)$/.test(wordOf(token))
}

/** For example, `FORCE QUOTE a, binary`. */
function isColumnName(options: readonly Token[], at: number): boolean {
  return /^(?:,|QUOTE|NULL)$/i.test(options[at - 1]?.text ?? '')
}

function addFreeze(options: readonly Token[]): string {
  const format = findFormat(options)
  const first = wordOf(options[0]) === 'WITH' ? `${options[0]?.text} ` : ''
  if (!hasOptionList(options)) return `${first}${format ? `${format} ` : ''}FREEZE`
  const keyword = options.find((token) => wordOf(token) === 'FORMAT')?.text
  return `${first}(${format ? `${keyword} ${format}, ` : ''}FREEZE false)`
}

/** Prints a statement up to its options, with a source or target that exists outside any case. */
function printHead(
  text: string,
  tokens: readonly Token[],
  { at, table }: { readonly at: number; readonly table: string },
): string {
  const [copy, first] = tokens as readonly [Token, Token]
  const [last, direction, stream] = tokens.slice(at - 1) as [Token, Token, Token]
  const between = (left: Token, right: Token): string =>
    reduceComments(text.slice(getTokenEnd(left), right.start))
  // A server that looks for the statement with a regular expression may stop at a line break.
  const space = text.slice(first.start, last.start).includes('\n') ? '\n' : ' '
  const [relation, column] =
    wordOf(direction) === 'TO' ? ['information_schema.schemata', 'schema_name'] : [table, 'a']
  const columns = last.text === ')' ? `${space}(${column})` : ''
  const rows = first.text === '(' ? `(SELECT${space}1 AS a)` : relation + columns
  return [
    copy.text + between(copy, first),
    rows + (between(last, direction) || (rows.endsWith(')') ? '' : ' ')),
    direction.text + between(direction, stream) + stream.text,
  ].join('')
}

/** Keeps the kind of comment in the space between two tokens, so that a log with many comments needs few rehearsals. */
function reduceComments(space: string): string {
  if (space.includes('/*')) return /^\s/.test(space) ? ' /* */ ' : '/* */ '
  if (space.includes('--')) return /^\s/.test(space) ? ' --\n' : '--\n'
  return space.includes('\n') ? '\n' : space.slice(0, 2)
}
