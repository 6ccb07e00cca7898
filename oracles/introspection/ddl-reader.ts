import { identifierName, significantTokens, type Token } from '../../src/building-blocks.js'

/** Thrown for SQL whose effect on the catalog is not modeled. */
export class UnknownDdl extends Error {}

/** A cursor over the tokens of one statement. Its `read` methods throw UnknownDdl. */
export class DdlReader {
  private readonly tokens: readonly Token[]
  private at = 0

  constructor(sql: string) {
    this.tokens = significantTokens(sql).filter(({ text }) => text !== ';')
  }

  get isAtEnd(): boolean {
    return this.at >= this.tokens.length
  }

  /** Consumes these space-separated tokens if they come next. */
  accept(phrase: string): boolean {
    const words = phrase.split(' ')
    const isNext = words.every((word, at) => this.tokens[this.at + at]?.text.toUpperCase() === word)
    if (isNext) this.at += words.length
    return isNext
  }

  read(phrase: string): void {
    if (!this.accept(phrase)) throw new UnknownDdl()
  }

  /** An unquoted name must be in lower case, because PostgreSQL would fold it and DuckDB would not. */
  readName(): string {
    const { kind, text } = this.readToken()
    if (kind === 'quoted-identifier') return identifierName(text)
    if (kind === 'word' && text === text.toLowerCase()) return text
    throw new UnknownDdl()
  }

  readList<T>(readItem: () => T): T[] {
    const items = [readItem()]
    while (this.accept(',')) items.push(readItem())
    return items
  }

  /** Reads `(a, b)`. */
  readNames(): readonly string[] {
    this.read('(')
    const names = this.readList(() => this.readName())
    this.read(')')
    return names
  }

  readType(): string {
    if (this.accept('DOUBLE PRECISION')) return 'double precision'
    const name = this.readToken().text.toLowerCase()
    if (!this.accept('(')) return name
    const sizes = this.readList(() => this.readLiteral())
    this.read(')')
    return `${name}(${sizes.join(',')})`
  }

  readLiteral(): string {
    const { kind, text } = this.readToken()
    if (kind === 'number' || /^'[^']*'$/.test(text)) return text.replaceAll("'", '')
    throw new UnknownDdl()
  }

  private readToken(): Token {
    const token = this.tokens[this.at]
    if (!token) throw new UnknownDdl()
    this.at += 1
    return token
  }
}
