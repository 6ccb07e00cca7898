import { appendAll } from '../../../../core/long-lists.js'
import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { lastName } from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'
import { replaceRange } from './edits.js'

/**
 * Grammar rules that refer to a column. In other rules, the same name would be an alias, a table or
 * a function.
 */
const NAMING = new Set([
  'ColumnReference',
  'ColumnName',
  'ExcludeName',
  'NestedColumnName',
  'UpdateSetColumnTarget',
])
const NAME_LISTS = new Set(['ColumnIdList', 'ColumnList', 'NameList'])
const CHAINS = new Set(['LogicalAndExpression', 'LogicalOrExpression'])
/** Optional in the grammar, but the enclosing statement makes no sense without them. */
const NEEDED = new Set(['TargetList', 'InsertColumnList', 'GroupByList'])

/** The edits that remove parts of a text, or `gone` if nothing would remain. */
export type PruneEdits = readonly TextEdit[] | 'gone'

/** Removes the smallest list item, AND or OR operand, or clause around each mention of the given columns. */
export function pruneColumnMentions(
  root: SyntaxNode,
  tree: SyntaxTree,
  names: ReadonlySet<string>,
): PruneEdits {
  const mentions = ({ start, end }: SyntaxNode): boolean => {
    for (let at = start; at < end; at += 1)
      if (names.has(lastName(tree, { start: at, end: at + 1 }))) return true
    return false
  }
  const prune = (node: SyntaxNode, isInExpression: boolean): PruneEdits => {
    const { rule, kind, children } = node
    if (NAMING.has(rule)) return mentions(node) ? 'gone' : []
    if (NAME_LISTS.has(rule)) {
      const list = children.find((one) => one.kind === 'list')
      return list ? pruneParts(list, tree, (item) => (mentions(item) ? 'gone' : [])) : []
    }
    const prunePart = (part: SyntaxNode) => prune(part, isInExpression)
    // Of `a AND b AND c`, the operands that do not depend on the columns stay.
    if (CHAINS.has(rule))
      return pruneParts({ ...node, children: listChainOperands(node) }, tree, prunePart)
    if (kind === 'list' && !isInExpression) return pruneParts(node, tree, prunePart)
    const isInside = rule === 'Expression' || (isInExpression && rule !== 'SelectStatementInternal')
    const edits: TextEdit[] = []
    for (const child of children) {
      const inner = prune(child, isInside)
      if (inner !== 'gone') appendAll(edits, inner)
      else if (!isInside && isRemovable(node, child)) edits.push(replaceRange(tree, child))
      else return 'gone'
    }
    return edits
  }
  return prune(root, false)
}

/** Prunes each item of a list, and removes those of which nothing remains. */
export function pruneParts(
  list: SyntaxNode,
  tree: SyntaxTree,
  prune: (item: SyntaxNode) => PruneEdits,
): PruneEdits {
  const inner = list.children.map(prune)
  const kept = list.children.filter((_, index) => inner[index] !== 'gone')
  if (kept.length === 0) return 'gone'
  const left = inner.flatMap((edits) => (edits === 'gone' ? [] : edits))
  return [...left, ...buildItemRemovalEdits(list, kept, tree)]
}

function isRemovable(parent: SyntaxNode, { kind, children }: SyntaxNode): boolean {
  if (parent.kind === 'repeat') return true
  return kind === 'optional' && !children.some(({ rule }) => NEEDED.has(rule))
}

function listChainOperands(chain: SyntaxNode): readonly SyntaxNode[] {
  return chain.children.flatMap((child) =>
    child.kind === 'repeat' ? child.children.flatMap((item) => item.children.slice(-1)) : [child],
  )
}

/** Removes the text between the kept parts, except for the comma or keyword that separates them. */
export function buildItemRemovalEdits(
  whole: SyntaxNode,
  kept: readonly SyntaxNode[],
  tree: SyntaxTree,
): readonly TextEdit[] {
  const cuts: TextEdit[] = []
  const before = new Map(whole.children.map((part, index, all) => [part, all[index - 1]]))
  let end = whole.start
  for (const [index, part] of kept.entries()) {
    // Keep the separator before a part, unless it is the first kept part.
    const separator = before.get(part)?.end ?? part.start
    const from = index === 0 ? part.start : separator
    if (from > end) cuts.push(replaceRange(tree, { start: end, end: from }))
    end = part.end
  }
  if (whole.end > end) cuts.push(replaceRange(tree, { start: end, end: whole.end }))
  return cuts
}
