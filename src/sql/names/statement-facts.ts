import { memoizeByText, TextCache } from '../cached-by-text.js'
import { significantTokens, type Token } from '../lexer.js'
import { type Grammar, MARK } from '../peg/grammar.js'
import { type ParseFailure, parseOrExplain, type SyntaxNode } from '../peg/parse.js'
import { findObjectNames, NAMING_RULES, type ObjectName } from './object-names.js'

/** A syntax node without its children. The full trees of a few thousand statements would take a gigabyte. */
export type StatementNode = Pick<SyntaxNode, 'rule' | 'start' | 'end'>

/** The kind of a statement and the objects that it names. Positions are indices of its significant tokens. */
export interface StatementFacts {
  readonly names: readonly ObjectName[]
  /** The statement and any nested in it, as in EXPLAIN ANALYZE or PREPARE. */
  readonly statements: readonly StatementNode[]
  /** A rule that matched by a marked alternative. The other facts may then be incomplete. */
  readonly markedRule: string | undefined
}

/** A statement with its facts. `facts` is undefined if the statement does not parse. */
export interface ParsedStatement {
  readonly tokens: readonly Token[]
  readonly facts: StatementFacts | undefined
  /** Whether the limit on nesting is why it does not parse. */
  readonly isTooDeep?: boolean
}

/** The total length of the cached shapes. A limit on their number would keep thousands of long INSERTs. */
const SHAPE_CHARACTERS_KEPT = 2_000_000

/**
 * Parses statements, with a cache that ignores string and number literals, because clients keep
 * sending the same shapes.
 */
export class StatementReader {
  private readonly known = new TextCache<StatementFacts | ParseFailure>(SHAPE_CHARACTERS_KEPT)

  private readonly kinds: ReadonlySet<string>
  private readonly marked: ReadonlySet<string>
  private readonly rules: ReadonlySet<string>

  constructor(private readonly grammar: Grammar) {
    this.kinds = new Set(listStatementRuleNames(grammar))
    this.marked = new Set(grammar.ruleNames.filter((name) => name.endsWith(MARK)))
    this.rules = new Set([...NAMING_RULES, ...this.kinds, ...this.marked])
  }

  /** Also cached by text, because both sides of a case send the same statements. */
  readonly read = memoizeByText((sql): ParsedStatement => {
    const tokens = significantTokens(sql)
    const shape = tokens.map(maskLiteralToken).join('\n')
    const known = this.known.get(shape)
    const facts = known ?? this.parse(sql)
    if (known === undefined) this.known.add(shape, facts)
    if (typeof facts === 'object') return { tokens, facts }
    return { tokens, facts: undefined, isTooDeep: facts === 'too-deep' }
  })

  private parse(sql: string): StatementFacts | ParseFailure {
    const tree = parseOrExplain(sql, this.grammar, this.rules)
    if (typeof tree === 'string') return tree
    const [statement] = tree.statements
    if (!statement || tree.tokens.some(isBacktick)) return 'syntax'
    return {
      names: findObjectNames(statement, tree.tokens),
      statements: collectNodesByRule(statement, this.kinds),
      markedRule: collectNodesByRule(statement, this.marked)[0]?.rule.split('#')[0],
    }
  }
}

/** DuckDB 2.0 reads a backtick as a quote, so it may find statements in what the lexer takes for a string. */
export function isBacktick({ kind, text }: Token): boolean {
  return kind === 'operator' && text.includes('`')
}

/** Rules that are a choice between kinds of statements. */
const CHOICES = [
  ...['DuckDBStatement', 'PostgresStatement'],
  ...['CreateStatementVariation', 'DropEntries', 'AlterOptions'],
]

export function listStatementRuleNames({
  bodies,
  ruleNumber,
  ruleNames,
}: Grammar): readonly string[] {
  return CHOICES.flatMap((choice) => {
    const body = bodies[ruleNumber.get(choice) ?? -1]
    return (body?.items ?? []).map((item) => ruleNames[item.number] ?? '')
  })
}

/** Masks literals for the cache key. The masks cannot collide with a word. */
function maskLiteralToken({ kind, text }: Token): string {
  if (kind === 'string') return "''"
  return kind === 'number' ? '0' : text
}

function collectNodesByRule(
  node: SyntaxNode,
  rules: ReadonlySet<string>,
  found: StatementNode[] = [],
) {
  const { rule, start, end } = node
  if (rules.has(rule)) found.push({ rule, start, end })
  for (const child of node.children) collectNodesByRule(child, rules, found)
  return found
}
