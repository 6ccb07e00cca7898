import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import {
  getCharacterRange,
  listIn,
  nodeOf,
  nodesOf,
  type TokenRange,
  textOf,
} from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'

export type Simplifications = readonly TextEdit[]

/** The maximum number of subexpressions tried as replacements for one node. */
const INNER_MAX = 6

/** The expression rules in DuckDB's grammar, from lowest to highest precedence. */
const EXPRESSIONS = new Set([
  'Expression',
  'ReservedColumnName', // The `c` in `t.c`.
  ...`LambdaArrow LogicalOr LogicalAnd LogicalNot Is IsDistinctFrom Comparison BetweenInLike
    OtherOperator Bitwise Additive Multiplicative Exponentiation Collate AtTimeZone Prefix Base Single`
    .split(/\s+/)
    .map((level) => `${level}Expression`),
])

/** Sets of interchangeable rules: a node may be replaced with a descendant from the same set. */
const FAMILIES: readonly ReadonlySet<string>[] = [
  EXPRESSIONS,
  new Set(['SelectStatementInternal', 'SelectSetOpChain', 'IntersectChain', 'SelectAtom']),
  new Set(['TableRef', 'InnerTableRef']),
  new Set(['Type']),
  new Set(['Statement', 'SelectStatement']),
]

/**
 * Lists the nodes that can be simplified by replacement rather than removal, outermost first, each
 * with its possible edits.
 */
export function listReplacementSites(tree: SyntaxTree): readonly Simplifications[] {
  const seen = new Set<string>()
  const places: Simplifications[] = []
  const visit = (level: readonly SyntaxNode[]) => {
    for (const node of level) {
      const family = FAMILIES.find((rules) => rules.has(node.rule))
      const key = `${node.start}-${node.end}`
      if (!family || seen.has(key) || node.rule === 'ReservedColumnName') continue
      seen.add(key)
      const texts = [...suggestConstants(node, tree), ...suggestDescendants(node, tree, family)]
      const place = texts.map((text) => ({ ...getCharacterRange(tree, node), text }))
      if (place.length > 0) places.push(place)
    }
    const below = level.flatMap(({ children }) => children)
    if (below.length > 0) visit(below)
  }
  visit(tree.statements)
  return places
}

/** Replaces the query of an INSERT ... SELECT with one constant per selected column. */
export function replaceInsertQueries(tree: SyntaxTree): readonly TextEdit[] {
  return tree.statements
    .flatMap((statement) => nodesOf(statement, 'InsertValues'))
    .flatMap((node) =>
      suggestValuesClause(node).map((text) => ({ ...getCharacterRange(tree, node), text })),
    )
}

function suggestValuesClause(node: SyntaxNode): readonly string[] {
  if (
    node.rule !== 'InsertValues' ||
    nodeOf(node, 'ValuesClause', 'SelectClause')?.rule !== 'SelectClause'
  )
    return []
  const count = listIn(nodeOf(node, 'TargetList'))?.children.length ?? 1
  return [`VALUES (${Array.from({ length: count }, () => '0').join(', ')})`]
}

/** Any expression may be replaced with a constant. Literals are simplified in literals.ts instead. */
function suggestConstants(node: SyntaxNode, tree: SyntaxTree): readonly string[] {
  return EXPRESSIONS.has(node.rule) && !isLiteral(node, tree) ? ['1', 'NULL'] : []
}

/** Returns the descendants that may replace a node, smallest first. */
function suggestDescendants(
  node: SyntaxNode,
  tree: SyntaxTree,
  family: ReadonlySet<string>,
): readonly string[] {
  const size = ({ start, end }: TokenRange) => end - start
  const found = new Map<string, TokenRange>()
  const visit = (one: SyntaxNode) => {
    const isInner = family.has(one.rule) && size(one) < size(node) && !isNumber(one, tree)
    if (isInner) found.set(`${one.start}-${one.end}`, one)
    one.children.forEach(visit)
  }
  node.children.forEach(visit)
  return [...found.values()]
    .toSorted((one, other) => size(one) - size(other))
    .slice(0, INNER_MAX)
    .map((part) => textOf(tree, part))
}

function isLiteral(extent: TokenRange, tree: SyntaxTree): boolean {
  const token = tree.tokens[extent.start]
  if (extent.end - extent.start !== 1 || !token) return false
  return (
    token.kind === 'string' ||
    token.kind === 'number' ||
    /^(?:null|true|false|default)$/i.test(token.text)
  )
}

/** Numbers are not tried as replacements, because constants are tried anyway. */
function isNumber(extent: TokenRange, tree: SyntaxTree): boolean {
  return extent.end - extent.start === 1 && tree.tokens[extent.start]?.kind === 'number'
}
