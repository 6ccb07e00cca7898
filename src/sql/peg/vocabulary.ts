import type { Token } from '../lexer.js'
import type { GrammarPart, GrammarRules } from './part.js'
import { setOf, type TerminalSet, type Terminals } from './terminal-set.js'

/** The classes of tokens that are not grammar literals. They are the first terminals, in this order. */
const CLASSES = ['word', 'quoted', 'string', 'number', 'parameter', 'operator', 'other'] as const
type TokenClass = (typeof CLASSES)[number]

/** The rules that only say which words may be names. */
export const KEYWORD_LISTS = [
  'Unreserved',
  'Reserved',
  'ColumnName',
  'FuncName',
  'TypeName',
  'BareLabel',
].map((kind) => `${kind}Keyword`)

/** Each token belongs to exactly one terminal, so a set of numbers describes a set of tokens. */
export interface Vocabulary extends Terminals {
  /** For each rule that matches a single token, such as a name or a number: the terminals that it accepts. */
  readonly tokenRules: ReadonlyMap<string, TerminalSet>
}

export function buildVocabulary(rules: GrammarRules): Vocabulary {
  const literals = new Set([...rules.values()].flatMap(collectGrammarLiterals))
  const terminals = [...CLASSES.map((name) => `<${name}>`), ...literals]
  const numberOf = new Map(terminals.map((text, index) => [text, index]))
  const vocabulary = { size: terminals.length, numberOf }
  return { ...vocabulary, tokenRules: buildSingleTokenRules(rules, vocabulary) }
}

export function getTerminalNumber({ kind, text }: Token, { numberOf }: Vocabulary): number {
  const literal =
    kind === 'operator'
      ? numberOf.get(text)
      : kind === 'word'
        ? numberOf.get(text.toUpperCase())
        : undefined
  return literal ?? CLASSES.indexOf(classifyTokenKind(kind))
}

function classifyTokenKind(kind: Token['kind']): TokenClass {
  switch (kind) {
    case 'word':
    case 'string':
    case 'number':
    case 'parameter':
    case 'operator':
      return kind
    case 'quoted-identifier':
    case 'placeholder':
      return 'quoted'
    default:
      return 'other'
  }
}

function collectGrammarLiterals(part: GrammarPart | undefined): readonly string[] {
  if (!part) return []
  const texts = part.kind === 'token' ? [part.text] : part.kind === 'list' ? [','] : []
  return [...texts, ...part.items.flatMap(collectGrammarLiterals)]
}

/**
 * Builds the terminal sets of single-token rules. Function and type names may be keywords that
 * other names may not, and a name after a dot may be any word.
 */
function buildSingleTokenRules(
  rules: GrammarRules,
  vocabulary: Terminals,
): ReadonlyMap<string, TerminalSet> {
  const words = (...names: readonly string[]) =>
    new Set(names.flatMap((name) => collectGrammarLiterals(rules.get(name))))
  const unreserved = words('UnreservedKeyword', 'ColumnNameKeyword')
  const joining = words('FuncNameKeyword', 'TypeNameKeyword')
  const reserved = words('ReservedKeyword')
  const keywords = [...vocabulary.numberOf.keys()].filter((text) => /^[A-Z_]+$/.test(text))
  // All quoted names, all non-keyword words, and the keywords that pass the test.
  const namesThat = (passes: (word: string) => boolean, ...more: readonly string[]) =>
    setOf(vocabulary, ['<word>', '<quoted>', ...more, ...keywords.filter(passes)])
  const isName = (word: string) =>
    !reserved.has(word) && (unreserved.has(word) || !joining.has(word))
  const names = namesThat(isName)
  const callable = namesThat((word) => !reserved.has(word))
  const any = namesThat(() => true)
  const taken = new Map<string, TerminalSet>([
    ['Identifier', names],
    ['PlainIdentifier', names],
    ['QuotedIdentifier', setOf(vocabulary, ['<quoted>'])],
    ['NumberLiteral', setOf(vocabulary, ['<number>'])],
    ['StringLiteral', setOf(vocabulary, ['<string>'])],
    ['Parameter', setOf(vocabulary, ['<parameter>'])],
    ['TableName', namesThat(isName, '<string>')],
    ['OperatorLiteral', setOf(vocabulary, ['<operator>', '@', '`'])],
  ])
  for (const [name, { kind, text }] of rules) {
    if (taken.has(name) || kind !== 'rule' || text !== 'Identifier') continue
    taken.set(name, name.startsWith('Reserved') ? any : isCallable(name) ? callable : names)
  }
  taken.set('ReservedIdentifier', any)
  taken.set('TypeName', callable)
  return taken
}

function isCallable(rule: string): boolean {
  return /^(?:Table)?FunctionName$|^(?:Pragma|Setting)Name$/.test(rule)
}
