import type { TerminalSet } from './terminal-set.js'

/**
 * One element of a grammar rule. `list` is `item (',' item)* ','?`. `never` replaces a character
 * pattern, because such rules match whole tokens instead (vocabulary.ts).
 */
export interface GrammarPart {
  readonly kind: 'token' | 'rule' | 'sequence' | 'choice' | 'optional' | 'repeat' | 'list' | 'never'
  /** The text of a token, or the name of a rule. */
  readonly text: string
  readonly items: readonly GrammarPart[]
  /** For `rule`, the rule's index. For `repeat`, the minimum number of repetitions. */
  number: number
  /** The FIRST set: the tokens that this part can start with. All tokens if it can match nothing. */
  starts: TerminalSet
  isOptional: boolean
}

export type GrammarRules = ReadonlyMap<string, GrammarPart>

const NOTHING = new Int32Array(0)

/** Creates a part. Its FIRST set is computed later, once all rules are known. */
export function createGrammarPart(
  kind: GrammarPart['kind'],
  items: readonly GrammarPart[] = [],
  { text = '', number = 0 } = {},
): GrammarPart {
  return { kind, text, items, number, starts: NOTHING, isOptional: false }
}

/** Prints a part in DuckDB's notation, with `Parens` expanded. */
export function printPart({ kind, text, items, number }: GrammarPart): string {
  const inner = items.map(printPart)
  switch (kind) {
    case 'token':
      return `'${text}'`
    case 'rule':
      return text
    case 'sequence':
      return `(${inner.join(' ')})`
    case 'choice':
      return `(${inner.join(' / ')})`
    case 'optional':
      return `${inner[0]}?`
    case 'repeat':
      return `${inner[0]}${number === 0 ? '*' : '+'}`
    case 'list':
      return `List(${inner[0]})`
    case 'never':
      return '<pattern>'
  }
}
