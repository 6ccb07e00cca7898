/** A command line that starts psql or DuckDB's shell. */
export interface ShellCommand {
  readonly client: 'psql' | 'duckdb'
  /** The SQL that its arguments hold. Empty if it starts an interactive session. */
  readonly texts: readonly ShellWord[]
  /** It reads a file or a here-document. */
  readonly hasInput: boolean
  /** The offset after it. */
  readonly end: number
}

interface ShellWord {
  readonly text: string
  /** The shell would replace a part of it. */
  readonly isExpanded: boolean
}

const CLIENT = /(?<=^|[\s`/$])(psql|duckdb)(?:\.exe)?(?=\s|$)/
const ECHO = /(?<=^|[\s`$])echo\s+(?:-[ne]+\s+)?(?=['"])/
const WORD =
  /(?:\$'[^'\\]*(?:\\[\s\S][^'\\]*)*'|'[^']*'|"[^"\\]*(?:\\[\s\S][^"\\]*)*"|\\[^\r\n]|[^\s'"\\|;&<>`$]+|\$)+/y
const PART =
  /\$'([^'\\]*(?:\\[\s\S][^'\\]*)*)'|'([^']*)'|"([^"\\]*(?:\\[\s\S][^"\\]*)*)"|(\\.|[^'"\\$]+|\$)/g
const BLANKS = /(?:[ \t]+|\\\r?\n(?:> )?)*/y
const EXPANSION = /(?<!\\)(?:\\\\)*(?:\$[\w{($]|`)/
/** In "a single psql -c command", the next word is not SQL. Few statements consist of one word. */
const PROSE_WORD =
  /^(?!(?:abort|analy[sz]e|begin|checkpoint|cluster|commit|end|rollback|select|vacuum)$)\p{L}+[.,:)]?$/iu
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' }

/** Reads the command in the line that starts at this offset. Its quotes and backslashes may continue the line. */
export function readShellCommand(text: string, at: number, line: string): ShellCommand | undefined {
  const found = CLIENT.exec(line)
  const echo = ECHO.exec(line)
  const isPiped = echo && (!found || echo.index < found.index)
  if (isPiped) return readPipe(text, at + echo.index + echo[0].length)
  if (!found) return undefined
  const client = found[1] as ShellCommand['client']
  const { words, end } = readWords(text, at + found.index + found[0].length)
  // An unbalanced quote: the command is itself an argument, or this is prose.
  if (/['"]/.test(text[end] ?? '')) return undefined
  const all = client === 'psql' ? listPsqlTexts(words) : listDuckDBTexts(words)
  const texts = all.filter((word) => !PROSE_WORD.test(word.text))
  const hasInput =
    text[end] === '<' || words.some((word) => /^(?:-f|--file|--version|-l$)/.test(word.text))
  return { client, texts, hasInput, end }
}

/** `echo "SELECT 1" | psql`. Like a file, its statements are sent one by one. */
function readPipe(text: string, at: number): ShellCommand | undefined {
  const { words, end } = readWords(text, at)
  const rest = /\|[^\n|]*/y
  rest.lastIndex = end
  const command = rest.exec(text)?.[0] ?? ''
  if (words.length !== 1 || !CLIENT.test(command)) return undefined
  return { client: 'duckdb', texts: words, hasInput: true, end: end + command.length }
}

function listPsqlTexts(words: readonly ShellWord[]): readonly ShellWord[] {
  return words.flatMap((word, at) => {
    const [flag] = /^(?:--command(?:=|$)|-[aAbeEHnqsStwWxXz01]*c)/.exec(word.text) ?? []
    if (flag === undefined || /^-[^-]*c$|^--command$/.test(words[at - 1]?.text ?? '')) return []
    return flag === word.text
      ? (words[at + 1] ?? [])
      : { ...word, text: word.text.slice(flag.length) }
  })
}

/** DuckDB's shell also takes SQL after the name of the database. */
function listDuckDBTexts(words: readonly ShellWord[]): readonly ShellWord[] {
  return words.filter(
    ({ text }, at) =>
      /^--?(?:c|s|cmd)$/.test(words[at - 1]?.text ?? '') || (at > 0 && /^\w+\s+\S/.test(text)),
  )
}

function readWords(
  text: string,
  start: number,
): { readonly words: readonly ShellWord[]; readonly end: number } {
  const words: ShellWord[] = []
  for (let at = start; ; at = WORD.lastIndex) {
    BLANKS.lastIndex = at
    BLANKS.exec(text)
    WORD.lastIndex = BLANKS.lastIndex
    const word = WORD.exec(text)?.[0]
    if (word === undefined || word.startsWith('#')) return { words, end: BLANKS.lastIndex }
    words.push(unquote(word))
  }
}

function unquote(word: string): ShellWord {
  let isExpanded = /^\$[\w{(]/.test(word)
  const text = word.replaceAll(
    PART,
    (_, escaped?: string, single?: string, double?: string, bare = '') => {
      if (escaped !== undefined)
        return escaped.replaceAll(/\\([\s\S])/g, (_, sign) => ESCAPES[sign] ?? sign)
      if (double === undefined) return single ?? bare.replace(/^\\/, '')
      isExpanded ||= EXPANSION.test(double)
      return double.replaceAll(/\\\r?\n|\\([$`"\\])/g, '$1')
    },
  )
  return { text, isExpanded }
}
