import { parseStringLiteral } from '../../../sql/string-value.js'
import type { Substitute, Variables } from './variables.js'

/** Reads arguments up to the end of the line or the next backslash. `\\` ends them, and SQL follows. */
export function readArguments(text: string, start: number, variables: Variables) {
  const words: Substitute[] = []
  let at = start
  for (;;) {
    while (/[^\S\n]/.test(text[at] ?? '')) at += 1
    const sign = text[at]
    if (sign === undefined || sign === '\n') return { words, end: at }
    if (sign === '\\') return { words, end: text[at + 1] === '\\' ? at + 2 : at }
    const word = readWord(text, at, variables)
    words.push(word.value)
    at = word.end
  }
}

function readWord(text: string, start: number, variables: Variables) {
  let at = start
  let read = ''
  let because: string | undefined
  while (at < text.length && !/[\s\\]/.test(text[at] ?? '')) {
    const sign = text[at]
    const variable = sign === ':' ? variables.at(text, at) : undefined
    const quote =
      sign === "'" || sign === '"' || sign === '`' ? readQuotedText(text, at) : undefined
    if (variable) {
      if ('because' in variable) because = variable.because
      else read += variable.text
    } else if (sign === '`') because = 'which comes from a shell command'
    else read += sign === "'" && quote ? unescapeArgument(quote) : (quote ?? sign)
    at += variable?.length ?? quote?.length ?? 1
  }
  const value: Substitute = because === undefined ? { text: read } : { because }
  return { value, end: at }
}

/** Returns the quoted text at this offset, or the rest of the line if the quote is not closed. */
function readQuotedText(text: string, start: number): string {
  const rule =
    text[start] === "'"
      ? /'[^'\\\n]*(?:(?:''|\\[^\n])[^'\\\n]*)*'?/y
      : text[start] === '"'
        ? /"[^"\n]*"?/y
        : /`[^`\n]*`?/y
  rule.lastIndex = start
  return rule.exec(text)?.[0] ?? ''
}

/** Decodes a single-quoted argument, which may lack its closing quote. */
function unescapeArgument(quoted: string): string {
  const isClosed = quoted.length > 1 && quoted.endsWith("'")
  return parseStringLiteral(isClosed ? `E${quoted}` : `E${quoted}'`)
}

export function resolveWords(
  words: readonly Substitute[],
): readonly string[] | { because: string } {
  const unknown = words.find((word) => 'because' in word)
  if (unknown && 'because' in unknown) return { because: unknown.because }
  return words.flatMap((word) => ('text' in word ? [word.text] : []))
}
