import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { listIn, nodeOf, nodesOf, type TokenRange, textOf } from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'
import { replaceRange } from './edits.js'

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
export function listReplacementSites(tree: SyntaxTree): readonly (readonly TextEdit[])[] {
  const seen = new Set<string>()
  const places: TextEdit[][] = []
  const visit = (level: readonly SyntaxNode[]) => {
    for (const node of level) {
      const family = FAMILIES.find((rules) => rules.has(node.rule))
      const key = `${node.start}-${node.end}`
      if (!family || seen.has(key) || node.rule === 'ReservedColumnName') continue
      seen.add(key)
      const texts = [...suggestConstants(node, tree), ...suggestDescendants(node, tree, family)]
      const place = texts.map((text) => replaceRange(tree, node, text))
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
    .filter((node) => nodeOf(node, 'ValuesClause', 'SelectClause')?.rule === 'SelectClause')
    .map((node) => {
      const count = listIn(nodeOf(node, 'TargetList'))?.children.length ?? 1
      return replaceRange(tree, node, `VALUES (${Array(count).fill('0').join(', ')})`)
    })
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
    // Constants are tried anyway.
    const isNumber = size(one) === 1 && tree.tokens[one.start]?.kind === 'number'
    const isInner = family.has(one.rule) && size(one) < size(node) && !isNumber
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
