import { appendAll } from '../../../../core/long-lists.js'
import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { getCharacterRange, lastName, type TokenRange } from '../../../../sql/peg/tree.js'
import type { TextEdit } from '../../../../sql/text-edits.js'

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
  node: SyntaxNode,
  tree: SyntaxTree,
  names: ReadonlySet<string>,
): PruneEdits {
  return new Pruner(tree, names).prune(node, { inExpression: false })
}

interface Around {
  readonly inExpression: boolean
}

class Pruner {
  constructor(
    private readonly tree: SyntaxTree,
    private readonly names: ReadonlySet<string>,
  ) {}

  prune(node: SyntaxNode, around: Around): PruneEdits {
    if (NAMING.has(node.rule)) return this.mentions(node) ? 'gone' : []
    if (NAME_LISTS.has(node.rule)) return this.nameList(node)
    if (CHAINS.has(node.rule)) return this.chain(node, around)
    if (node.kind === 'list' && !around.inExpression) return this.list(node, around)
    const inside = deriveChildContext(node, around)
    const edits: TextEdit[] = []
    for (const child of node.children) {
      const inner = this.prune(child, inside)
      if (inner !== 'gone') appendAll(edits, inner)
      else if (!inside.inExpression && isRemovable(node, child)) edits.push(this.cut(child))
      else return 'gone'
    }
    return edits
  }

  private nameList(node: SyntaxNode): PruneEdits {
    const list = node.children.find(({ kind }) => kind === 'list')
    if (!list) return []
    const kept = list.children.filter((item) => !this.mentions(item))
    return kept.length === 0 ? 'gone' : buildItemRemovalEdits(list, kept, this.tree)
  }

  private list(list: SyntaxNode, around: Around): PruneEdits {
    return this.parts(list, list.children, around)
  }

  /** Keeps the operands of `a AND b AND c` that do not depend on the columns. */
  private chain(chain: SyntaxNode, around: Around): PruneEdits {
    return this.parts(chain, listChainOperands(chain), around)
  }

  private parts(whole: SyntaxNode, parts: readonly SyntaxNode[], around: Around): PruneEdits {
    const inner = parts.map((part) => this.prune(part, around))
    const kept = parts.filter((_, index) => inner[index] !== 'gone')
    if (kept.length === 0) return 'gone'
    const left = inner.flatMap((edits) => (edits === 'gone' ? [] : edits))
    return [...left, ...removeGaps({ whole, parts, kept }, this.tree)]
  }

  private mentions({ start, end }: SyntaxNode): boolean {
    for (let at = start; at < end; at += 1) {
      if (this.names.has(lastName(this.tree, { start: at, end: at + 1 }))) return true
    }
    return false
  }

  private cut(extent: TokenRange): TextEdit {
    return { ...getCharacterRange(this.tree, extent), text: '' }
  }
}

function deriveChildContext({ rule }: SyntaxNode, around: Around): Around {
  if (rule === 'Expression') return { inExpression: true }
  return rule === 'SelectStatementInternal' ? { inExpression: false } : around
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

export function buildItemRemovalEdits(
  list: SyntaxNode,
  kept: readonly SyntaxNode[],
  tree: SyntaxTree,
): readonly TextEdit[] {
  return removeGaps({ whole: list, parts: list.children, kept }, tree)
}

interface Parts {
  readonly whole: TokenRange
  readonly parts: readonly SyntaxNode[]
  readonly kept: readonly SyntaxNode[]
}

/** Removes the text between the kept parts, except for the comma or keyword that separates them. */
function removeGaps({ whole, parts, kept }: Parts, tree: SyntaxTree): readonly TextEdit[] {
  const cuts: TextEdit[] = []
  const before = new Map(parts.map((part, index) => [part, parts[index - 1]]))
  let end = whole.start
  for (const [index, part] of kept.entries()) {
    // Keep the separator before a part, unless it is the first kept part.
    const separator = before.get(part)?.end ?? part.start
    const from = index === 0 ? part.start : separator
    if (from > end) cuts.push({ ...getCharacterRange(tree, { start: end, end: from }), text: '' })
    end = part.end
  }
  if (whole.end > end)
    cuts.push({ ...getCharacterRange(tree, { start: end, end: whole.end }), text: '' })
  return cuts
}
