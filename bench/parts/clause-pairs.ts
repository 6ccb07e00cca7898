import type { Grammar } from '../../src/sql/peg/grammar.js'
import type { SyntaxNode, SyntaxTree } from '../../src/sql/peg/parse.js'
import type { GrammarPart } from '../../src/sql/peg/part.js'

/** The grammar rules whose clauses are combined. A clause belongs to the nearest one above it. */
export const CONSTRUCTS = `
  SelectStatementInternal WithStatement JoinClause FunctionExpression StarExpression PivotStatement
  TablePivotClause TableUnpivotClause InsertStatement UpdateStatement DeleteStatement
  MergeIntoStatement CopyStatement CreateStatement ColumnDefinition AlterStatement DropStatement
  AttachStatement`
  .trim()
  .split(/\s+/)

/** Rules that are neither clauses nor searched for clauses. */
const IGNORED =
  /^(?:Statement|DescribeStatement|Type|(?:Base|Aliased)?Expression|TableRef|Col(?:Id|Label)\w*|\w*(?:Identifier|Literal|Keyword|Qualification|Alias|(?<!By)Name)|FunctionArgument)$/

/** Clauses are the optional parts and alternatives of a construct. Pairs have the form `A + B`. */
export interface Clauses {
  readonly single: ReadonlySet<string>
  readonly pairs: ReadonlySet<string>
}

export function listPairs(left: readonly string[], right: readonly string[]): readonly string[] {
  return left.flatMap((one) =>
    right.flatMap((other) => (one === other ? [] : [[one, other].sort().join(' + ')])),
  )
}

/** Lists the clauses of a construct, and the pairs of them that the grammar allows together. */
export function listPossibleClauses({ bodies, ruleNumber }: Grammar, construct: string): Clauses {
  const pairs = new Set<string>()
  const visit = (
    part: GrammarPart | undefined,
    parent: GrammarPart['kind'],
    path: readonly string[],
  ): readonly string[] => {
    if (!part) return []
    const { kind, text, items } = part
    if (kind === 'token') return parent === 'optional' ? [text] : []
    if (kind === 'rule') {
      if (IGNORED.test(text) || path.includes(text)) return []
      const below = CONSTRUCTS.includes(text)
        ? []
        : visit(bodies[part.number], kind, [...path, text])
      return parent === 'optional' || parent === 'choice' ? [text, ...below] : below
    }
    const groups = items.map((item) => visit(item, kind, path))
    if (kind === 'sequence')
      for (const [at, group] of groups.entries())
        for (const pair of listPairs(group, groups.slice(0, at).flat())) pairs.add(pair)
    return [...new Set(groups.flat())]
  }
  return {
    single: new Set(visit(bodies[ruleNumber.get(construct) ?? -1], 'rule', [construct])),
    pairs,
  }
}

/** Lists the rules and optional keywords in one occurrence of a construct. */
export function listUsedClauses(tree: SyntaxTree, node: SyntaxNode): readonly string[] {
  return node.children.flatMap((child) => {
    const { kind, rule, start, children } = child
    if (IGNORED.test(rule)) return []
    if (kind === 'optional' && children.length === 0)
      return [tree.tokens[start]?.text.toUpperCase() ?? '']
    return CONSTRUCTS.includes(rule) ? [rule] : [rule, ...listUsedClauses(tree, child)]
  })
}
