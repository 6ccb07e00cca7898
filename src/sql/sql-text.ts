import { findClosingBracket, iterateTopLevelIndexes } from './brackets.js'
import { normalizeIdentifier } from './identifiers.js'
import { significantTokens, type Token } from './lexer.js'
import { parseStringLiteral } from './string-value.js'

/**
 * A statement or a part of one, as tokens. Positions are token indexes, and ranges exclude their
 * end. A phrase is a sequence of upper-case tokens, such as `IF EXISTS`.
 */
export class SqlText {
  readonly tokens: readonly Token[]

  constructor(readonly text: string) {
    this.tokens = significantTokens(text)
  }

  /** The token in upper case, or an empty string outside the text. */
  word(at: number): string {
    return this.tokens[at]?.text.toUpperCase() ?? ''
  }

  /** An identifier or the contents of a string, in lower case. */
  name(at: number): string {
    const { kind, text = '' } = this.tokens[at] ?? {}
    return kind === 'string' ? parseStringLiteral(text).toLowerCase() : normalizeIdentifier(text)
  }

  isAt(at: number, phrase: string): boolean {
    return phrase.split(' ').every((word, offset) => this.word(at + offset) === word)
  }

  /** Returns -1 if the phrase is absent. */
  find(phrase: string, from = 0): number {
    const [first] = phrase.split(' ', 1)
    return this.tokens.findIndex(
      (_, at) => at >= from && this.word(at) === first && this.isAt(at, phrase),
    )
  }

  has(phrase: string): boolean {
    return this.find(phrase) >= 0
  }

  /** The position after a sequence of optional phrases. */
  skip(from: number, ...phrases: readonly string[]): number {
    return phrases.reduce((at, one) => (this.isAt(at, one) ? at + one.split(' ').length : at), from)
  }

  slice(from: number, to = this.tokens.length): string {
    const [first, last] = [this.tokens[from], this.tokens[to - 1]]
    return first && last ? this.text.slice(first.start, last.start + last.text.length) : ''
  }

  part(from: number, to?: number): SqlText {
    return new SqlText(this.slice(from, to))
  }

  /** The positions outside all brackets. */
  listTopLevel(from?: number, to?: number): readonly number[] {
    return [...iterateTopLevelIndexes(this.tokens, from, to)]
  }

  /** The non-empty items of a comma-separated range. */
  split(from = 0, to = this.tokens.length): readonly SqlText[] {
    const commas = this.listTopLevel(from, to).filter((at) => this.word(at) === ',')
    return [from - 1, ...commas]
      .map((before, index) => this.part(before + 1, commas[index] ?? to))
      .filter(({ text }) => text !== '')
  }

  /** Reads `a.b.c`. The parts are normalized. */
  readPath(at: number): { readonly parts: readonly string[]; readonly end: number } {
    const parts = [this.name(at)]
    let end = at + 1
    for (; this.word(end) === '.'; end += 2) parts.push(this.name(end + 1))
    return { parts, end }
  }

  /** Reads the list whose opening parenthesis is at `open`. Without one, the list is empty. */
  readList(open: number): { readonly items: readonly SqlText[]; readonly end: number } {
    if (this.word(open) !== '(') return { items: [], end: open }
    const close = findClosingBracket(this.tokens, open)
    return { items: this.split(open + 1, close), end: close + 1 }
  }

  /** Every token as a name. */
  listNames(): readonly string[] {
    return this.tokens.map((_, at) => this.name(at))
  }

  /** The lower-case words that precede an opening parenthesis. */
  listCalls(): readonly string[] {
    return this.tokens.flatMap(({ kind }, at) =>
      kind === 'word' && this.word(at + 1) === '(' ? [this.name(at)] : [],
    )
  }
}
