import type { Token } from '../../../sql/lexer.js'

/** Decides which semicolons are part of a statement: those in CREATE RULE and in functions, and `\;`. */
export class SemicolonRule {
  /** Whether the text contains a semicolon, so that it must be sent unsplit. */
  isBatch = false
  private readonly firstWords: string[] = []
  private depth = 0
  private blocks = 0

  isInside(): boolean {
    const isRule = this.depth > 0 && /^CREATE (?:OR REPLACE )?RULE$/.test(this.head(/RULE$/))
    return isRule || this.blocks > 0
  }

  /** `\;` joins the statements before and after it. */
  join(): void {
    this.isBatch = true
    this.firstWords.length = 0
    this.depth = 0
  }

  next({ kind, text }: Token): void {
    if (text === '(') this.depth += 1
    if (text === ')') this.depth -= 1
    if (text === ';') this.isBatch = true
    if (kind !== 'word') return
    const word = text.toUpperCase()
    if (this.firstWords.length < WORDS_MAX) this.firstWords.push(word)
    if (this.depth !== 0 || !/(?:FUNCTION|PROCEDURE)$/.test(this.head(/FUNCTION$|PROCEDURE$/)))
      return
    if (word === 'BEGIN' || (word === 'CASE' && this.blocks > 0)) this.blocks += 1
    if (word === 'END' && this.blocks > 0) this.blocks -= 1
  }

  /** Returns the leading words of a CREATE up to the object kind, such as `CREATE OR REPLACE FUNCTION`. */
  private head(kind: RegExp): string {
    const at = this.firstWords.findIndex((word) => kind.test(word))
    const words = at < 0 ? this.firstWords : this.firstWords.slice(0, at + 1)
    return words[0] === 'CREATE' ? words.join(' ') : ''
  }
}

const WORDS_MAX = 4
