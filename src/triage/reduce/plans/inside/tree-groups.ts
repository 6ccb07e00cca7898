import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { nodeOf, nodesOf, type TokenRange, textOf } from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'
import { applyEditsAndFormat, replaceRange } from './edits.js'
import { buildItemRemovalEdits } from './prune.js'
import type { RemovableParts } from './removable-parts.js'

/** Individual tokens are not removed from statements with more tokens than this. */
const TOKENS_MAX = 120

/**
 * Lists whose items cannot be removed individually, because the statement would no longer match its
 * table.
 */
const BOUND = new Set(['ValuesExpressions', 'InsertColumnList'])

/**
 * Lists the groups of removable parts, outermost first. Empty groups are included, so that indices
 * stay stable as parts are removed.
 */
export function listTreeGroups(tree: SyntaxTree): readonly RemovableParts[] {
  const { tokens, statements } = tree
  const groups = [buildStatementGroup(tree)]
  let level: readonly NodeWithAncestors[] = statements.map((node) => ({ node, parents: [] }))
  for (; level.length > 0; level = level.flatMap(listChildrenWithAncestors)) {
    groups.push(buildTokenRangeGroup(tree, level.flatMap(listClauses)))
    for (const { node, parents } of level) {
      if (node.rule === 'ValuesClause') groups.push(buildValuesColumnGroup(tree, node, parents))
      if (node.kind === 'list') groups.push(buildListItemGroup(tree, node, parents))
    }
  }
  if (tokens.length > TOKENS_MAX && statements.length > 0) return groups
  const singles = tokens.map((_, index) => ({ start: index, end: index + 1 }))
  return [...groups, buildTokenRangeGroup(tree, singles)]
}

/** A node with its ancestors, nearest last. */
interface NodeWithAncestors {
  readonly node: SyntaxNode
  readonly parents: readonly SyntaxNode[]
}

function listChildrenWithAncestors({
  node,
  parents,
}: NodeWithAncestors): readonly NodeWithAncestors[] {
  return node.children.map((child) => ({ node: child, parents: [...parents, node] }))
}

function buildStatementGroup(tree: SyntaxTree): RemovableParts {
  const { statements } = tree
  return {
    labels: statements.length > 1 ? statements.map((one) => textOf(tree, one)) : [],
    textWith: (kept) =>
      kept.length === 0
        ? undefined
        : kept
            .map((index) => (statements[index] ? textOf(tree, statements[index]) : ''))
            .join('; '),
  }
}

/** The optional clauses in a node, each with its keywords. */
function listClauses({ node }: NodeWithAncestors): readonly SyntaxNode[] {
  if (node.kind === 'optional') return [node]
  return node.kind === 'repeat' ? node.children : []
}

function buildTokenRangeGroup(tree: SyntaxTree, parts: readonly TokenRange[]): RemovableParts {
  return {
    labels: parts.map((part) => textOf(tree, part)),
    textWith: (kept) => {
      const isKept = new Set(kept)
      const cuts = parts.flatMap((part, at) => (isKept.has(at) ? [] : replaceRange(tree, part)))
      return applyEditsAndFormat(tree.sql, cuts)
    },
  }
}

function buildListItemGroup(
  tree: SyntaxTree,
  list: SyntaxNode,
  parents: readonly SyntaxNode[],
): RemovableParts {
  const isBound = parents.slice(-2).some(({ rule }) => BOUND.has(rule)) || isInserted(parents)
  // A column must be removed from its table and all its uses together (see columns.ts).
  const items = isBound ? [] : list.children.filter((item) => !isColumn(item))
  const removable = new Set(items)
  const others = list.children.filter((item) => !removable.has(item))
  return {
    labels: list.children.length > 1 ? items.map((item) => textOf(tree, item)) : [],
    textWith: (kept) => {
      const stay = new Set([...others, ...kept.map((index) => items[index])])
      const left = list.children.filter((item) => stay.has(item))
      return left.length === 0
        ? undefined
        : applyEditsAndFormat(tree.sql, buildItemRemovalEdits(list, left, tree))
    },
  }
}

/** Whether this is the SELECT list of an INSERT ... SELECT. */
function isInserted(parents: readonly SyntaxNode[]): boolean {
  const around = parents.findLast(({ rule }) =>
    /^(?:InsertValues|FromClause|SubqueryReference|WithClause)$/.test(rule),
  )
  return parents.at(-1)?.rule === 'TargetList' && around?.rule === 'InsertValues'
}

function isColumn(item: SyntaxNode): boolean {
  return (
    item.children[0]?.rule === 'CreateTableColumnElement' &&
    nodeOf(item, 'ColumnDefinition') !== undefined
  )
}

/**
 * Groups the columns of `(VALUES (1, 2), (3, 4)) v(a, b)`. An INSERT's columns are instead removed
 * along with its table's.
 */
function buildValuesColumnGroup(
  tree: SyntaxTree,
  values: SyntaxNode,
  parents: readonly SyntaxNode[],
): RemovableParts {
  const rows = nodesOf(values, 'ValuesExpressions').flatMap((row) => row.children)
  const isInsert = parents.some(({ rule }) => rule === 'InsertValues')
  const count = rows[0]?.children.length ?? 0
  const isEven = rows.every(({ children }) => children.length === count)
  const reference = parents.findLast(({ rule }) => rule === 'ValuesRef' || rule === 'TableSubquery')
  const names = (reference ? nodesOf(reference, 'ColumnAliases') : []).flatMap(
    ({ children }) => children,
  )
  const lists = [...rows, ...names.filter(({ children }) => children.length === count)]
  return {
    labels:
      !isInsert && isEven && count > 1
        ? (rows[0]?.children ?? []).map((item) => textOf(tree, item))
        : [],
    textWith: (kept) => {
      if (kept.length === 0) return undefined
      const edits: TextEdit[] = lists.flatMap((list) =>
        buildItemRemovalEdits(
          list,
          list.children.filter((_, index) => kept.includes(index)),
          tree,
        ),
      )
      return applyEditsAndFormat(tree.sql, edits)
    },
  }
}
