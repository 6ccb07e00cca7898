import { assert } from '../../core/errors.js'
import { createGrammarPart, type GrammarPart, type GrammarRules } from './part.js'

const KINDS = ['name', 'arrow', 'literal', 'class', 'mark'] as const

/** Matches whitespace or a comment, or one token, with a capture group per token kind. */
const TOKEN = new RegExp(
  [
    /\s+|#[^\n]*/,
    /(%?[A-Za-z_][A-Za-z0-9_]*)/,
    /(<-)/,
    /('(?:\\.|[^'\\])*')/,
    /(\[(?:\\.|[^\]\\])*\])/,
    /([()?*+/<>!])/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'y',
)

interface GrammarToken {
  readonly kind: (typeof KINDS)[number]
  readonly text: string
}

/** Reads `Name <- a (b / c)* 'WORD'?`, where `/` binds more tightly than a sequence. Undefined for any other text. */
export function readRules(text: string): GrammarRules | undefined {
  const tokens = tokenizeGrammar(text)
  if (!tokens) return undefined
  const rules = new Map<string, GrammarPart>()
  for (const { name, from, to } of findRuleDefinitions(tokens)) {
    const matcher = new RuleReader(tokens.slice(from, to)).read()
    if (!matcher) return undefined
    rules.set(name, matcher)
  }
  return rules
}

function tokenizeGrammar(text: string): readonly GrammarToken[] | undefined {
  const tokens: GrammarToken[] = []
  for (let at = 0; at < text.length; at = TOKEN.lastIndex) {
    TOKEN.lastIndex = at
    const found = TOKEN.exec(text)
    if (!found) return undefined
    const kind = KINDS.find((_, index) => found[index + 1] !== undefined)
    if (kind) tokens.push({ kind, text: found[0] })
  }
  return tokens
}

/**
 * Finds the body of each rule. Macro definitions such as `List(D) <- ...` are skipped, because
 * `RuleReader` has them built in.
 */
function* findRuleDefinitions(tokens: readonly GrammarToken[]) {
  const arrows = tokens.flatMap(({ kind }, index) => (kind === 'arrow' ? [index] : []))
  for (const [index, arrow] of arrows.entries()) {
    const name = tokens[arrow - 1]
    if (name?.kind !== 'name') continue
    const next = arrows[index + 1]
    const isMacro = next !== undefined && tokens[next - 1]?.text === ')'
    const to = next === undefined ? tokens.length : next - (isMacro ? 4 : 1)
    yield { name: name.text, from: arrow + 1, to }
  }
}

class RuleReader {
  private at = 0

  constructor(private readonly tokens: readonly GrammarToken[]) {}

  read(): GrammarPart | undefined {
    const isPattern = this.tokens.some(({ kind }) => kind === 'class')
    if (isPattern) return createGrammarPart('never')
    const matcher = this.sequence()
    return this.at === this.tokens.length ? matcher : undefined
  }

  private sequence(): GrammarPart | undefined {
    const items: GrammarPart[] = []
    for (let item = this.choice(); item; item = this.choice()) items.push(item)
    return items.length > 1 ? createGrammarPart('sequence', items) : items[0]
  }

  private choice(): GrammarPart | undefined {
    const items: GrammarPart[] = []
    do {
      const item = this.suffixed()
      if (!item) return undefined
      items.push(item)
    } while (this.takes('/'))
    return items.length === 1 ? items[0] : createGrammarPart('choice', items)
  }

  private suffixed(): GrammarPart | undefined {
    let item = this.atom()
    for (; item;) {
      if (this.takes('?')) item = createGrammarPart('optional', [item])
      else if (this.takes('*')) item = createGrammarPart('repeat', [item])
      else if (this.takes('+')) item = createGrammarPart('repeat', [item], { number: 1 })
      else break
    }
    return item
  }

  private atom(): GrammarPart | undefined {
    while (this.takes('!')) {
      // Negative lookahead is skipped: no rule of the language depends on it.
    }
    const token = this.tokens[this.at]
    if (!token) return undefined
    if (token.kind === 'literal') {
      this.at += 1
      return createGrammarPart('token', [], { text: parseGrammarLiteral(token.text) })
    }
    if (token.text === '(') return this.bracketed()
    if (token.kind !== 'name') return undefined
    this.at += 1
    if (this.tokens[this.at]?.text !== '(' || !/^(?:List|Parens)$/.test(token.text)) {
      return createGrammarPart('rule', [], { text: token.text })
    }
    const item = this.bracketed()
    return (
      item && (token.text === 'List' ? createGrammarPart('list', [item]) : wrapInParentheses(item))
    )
  }

  private bracketed(): GrammarPart | undefined {
    this.at += 1
    const inner = this.sequence()
    return this.takes(')') ? inner : undefined
  }

  private takes(text: string): boolean {
    const token = this.tokens[this.at]
    if (token?.kind !== 'mark' || token.text !== text) return false
    this.at += 1
    return true
  }
}

function parseGrammarLiteral(quoted: string): string {
  assert(quoted.length > 2, 'an empty literal in a grammar')
  return quoted.slice(1, -1).replaceAll(/\\(.)/g, '$1').toUpperCase()
}

function wrapInParentheses(item: GrammarPart): GrammarPart {
  const bracket = (text: string) => createGrammarPart('token', [], { text })
  return createGrammarPart('sequence', [bracket('('), item, bracket(')')])
}
