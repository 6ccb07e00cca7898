import { iterateTopLevelIndexes } from '../../../sql/brackets.js'
import { significantTokens } from '../../../sql/lexer.js'
import { parseStringLiteral } from '../../../sql/string-value.js'

interface CopyCommand {
  readonly sql: string
  /** Undefined if the data follows inline, up to `\.`. */
  readonly file: string | undefined
}

/** Parses the arguments of `\copy`, or returns the reason to skip the command. */
export function readCopyCommand(
  line: string,
): CopyCommand | { readonly query: string } | { readonly because: string } {
  const tokens = significantTokens(line)
  const outer = [...iterateTopLevelIndexes(tokens, 0, tokens.length)]
  const at = outer.find((index) => /^(?:from|to)$/i.test(tokens[index]?.text ?? '')) ?? -1
  const direction = tokens[at]
  const source = tokens[at + 1]
  if (!direction || !source) return { because: 'is a malformed \\copy' }
  if (/^to$/i.test(direction.text) && /^p?stdout$/i.test(source.text))
    return {
      query: `COPY ${line.slice(0, source.start).trim()} STDOUT${line.slice(source.start + source.text.length).replace(/;?(?<!\s)\s*$/, '')}`,
    }
  if (!/^from$/i.test(direction.text)) return { because: 'writes a file on the client' }
  if (/^program$/i.test(source.text)) return { because: 'reads the output of a shell command' }
  const isQuoted = source.kind === 'string'
  const written = isQuoted ? source.text : (/^\S+/.exec(line.slice(source.start))?.[0] ?? '')
  const name = isQuoted ? parseStringLiteral(source.text) : written.replace(/;$/, '')
  const options = line
    .slice(source.start + written.length)
    .replace(/;\s*$/, '')
    .trim()
  const table = line.slice(0, direction.start).trim()
  const sql = `COPY ${table} FROM STDIN${options === '' ? '' : ` ${options}`}`
  const isInScript = !isQuoted && /^p?stdin$/i.test(name)
  return { sql, file: isInScript ? undefined : name }
}
