/** The base class of the value parsers: a text and a position that advances as it is read. */
export class TextScanner {
  protected at = 0

  constructor(protected readonly text: string) {}

  /** Reads what a sticky regular expression matches at this position; undefined if it does not match. */
  protected takes(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at
    const [found] = pattern.exec(this.text) ?? []
    this.at += found?.length ?? 0
    return found
  }

  /** Reads a text in quotes, including the quotes and escapes. */
  protected quoted(quote: '"' | "'" = '"'): string | undefined {
    if (this.text[this.at] !== quote) return undefined
    const end = findClosingQuote(this.text, this.at, quote)
    if (end < 0) return undefined
    const quoted = this.text.slice(this.at, end + 1)
    this.at = end + 1
    return quoted
  }

  /** Skips `part` if it comes next, and returns whether it did. */
  protected skips(part: string): boolean {
    if (!this.text.startsWith(part, this.at)) return false
    this.at += part.length
    return true
  }
}

/**
 * Returns the index of the quote that closes the one at `at`, or -1. A regular expression would
 * overflow the stack on megabytes of text.
 */
export function findClosingQuote(text: string, at: number, quote: '"' | "'"): number {
  for (let end = text.indexOf(quote, at + 1); end >= 0; end = text.indexOf(quote, end + 1)) {
    let backslashes = 0
    while (text[end - 1 - backslashes] === '\\' && end - 1 - backslashes > at) backslashes += 1
    if (backslashes % 2 === 0) return end
  }
  return -1
}

/** Removes the backslashes that escape a character. */
export function removeBackslashEscapes(inside: string): string {
  return inside.includes('\\') ? inside.replace(/\\(.)/gs, '$1') : inside
}

/**
 * Builds a pattern for an unquoted value that ends at a character in the class `ends`. Placeholders
 * count as part of the value: the server sent a name that needed no quotes, and the braces only
 * appeared when goldeneye replaced that name.
 */
export function buildUnquotedValuePattern(ends: RegExp): RegExp {
  const plain = `[^${ends.source.slice(1)}`
  return new RegExp(`${plain}+(?:${REST_OF_PLACEHOLDER.source}${plain}*)*`, 'y')
}

const REST_OF_PLACEHOLDER = /(?<=\$)\{(?:schema|db|dir|secret)(?::\w+)?\}/
