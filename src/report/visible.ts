/** Spaces at either end, control and format characters, lone surrogates, and every space other than the ordinary one. */
const INVISIBLE = /^ +| +$|[\p{Cc}\p{Cf}\p{Cs}\p{Cn}\p{Zl}\p{Zp}]|(?! )\p{Zs}/gu

const SPACE = '\u2423'
const NAMED: ReadonlyMap<string, string> = new Map([
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
])

export interface VisiblePart {
  readonly text: string
  readonly escaped: boolean
}

/** Splits one line into visible text and escapes for invisible characters. Spaces at either end become `␣`. */
export function splitAtInvisibleChars(line: string): readonly VisiblePart[] {
  const parts: VisiblePart[] = []
  let end = 0
  for (const match of line.matchAll(INVISIBLE)) {
    if (match.index > end) parts.push({ text: line.slice(end, match.index), escaped: false })
    parts.push({ text: escapeOf(match[0]), escaped: true })
    end = match.index + match[0].length
  }
  if (end < line.length) parts.push({ text: line.slice(end), escaped: false })
  return parts
}

/** One line with all invisible characters escaped, so that it is safe to print on a terminal. */
export function escapeInvisible(line: string): string {
  return splitAtInvisibleChars(line)
    .map((part) => part.text)
    .join('')
}

/**
 * Collapses a text to one line. Runs of plain spaces are kept, because their length may be the
 * difference.
 */
export function collapseToOneLine(text: string): string {
  return escapeInvisible(text.trim().replaceAll(/\s+/g, (gap) => (/[^ ]/.test(gap) ? ' ' : gap)))
}

/**
 * Escapes the whitespace that `collapseToOneLine` must not collapse: tabs and line breaks in strings, and the
 * line break that ends a comment.
 */
export function escapeSignificantWhitespace(sql: string): string {
  return sql.replaceAll(/--.*\n?|'[^']*'/g, (part) =>
    part.startsWith("'") ? escapeInvisible(part) : part.replace('\n', '\\n\n'),
  )
}

/** Like `visible`, for a text of several lines. Line feeds and indentation stay as they are. */
export function escapeInvisibleLines(text: string): readonly string[] {
  return text.split('\n').map((line) => {
    const indent = /^ */.exec(line)?.[0] ?? ''
    return indent + escapeInvisible(line.slice(indent.length))
  })
}

function escapeOf(text: string): string {
  if (text.startsWith(' ')) return SPACE.repeat(text.length)
  const code = text.codePointAt(0) ?? 0
  const hex = code.toString(16)
  return NAMED.get(text) ?? (code > 0xffff ? `\\u{${hex}}` : `\\u${hex.padStart(4, '0')}`)
}
