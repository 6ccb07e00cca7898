import { normalizeIdentifier } from '../identifiers.js'
import type { SyntaxNode, SyntaxTree } from './parse.js'

export type TokenRange = Pick<SyntaxNode, 'start' | 'end'>

/** The position of a range in the text, in UTF-16 code units. */
export function getCharacterRange({ tokens }: SyntaxTree, { start, end }: TokenRange): TokenRange {
  const [first, last] = [tokens[start], tokens[end - 1]]
  if (!first || !last) return { start: 0, end: 0 }
  return { start: first.start, end: last.start + last.text.length }
}

export function textOf(tree: SyntaxTree, extent: TokenRange): string {
  const { start, end } = getCharacterRange(tree, extent)
  return tree.sql.slice(start, end)
}

/** All nodes of these rules in the tree below a node, including the node itself. Outer and earlier nodes come first. */
export function nodesOf(node: SyntaxNode, ...rules: readonly string[]): readonly SyntaxNode[] {
  const found: SyntaxNode[] = []
  const visit = (one: SyntaxNode) => {
    if (rules.includes(one.rule)) found.push(one)
    one.children.forEach(visit)
  }
  visit(node)
  return found
}

export function nodeOf(node: SyntaxNode, ...rules: readonly string[]): SyntaxNode | undefined {
  if (rules.includes(node.rule)) return node
  for (const child of node.children) {
    const found = nodeOf(child, ...rules)
    if (found) return found
  }
  return undefined
}

export function listIn(node: SyntaxNode | undefined): SyntaxNode | undefined {
  if (!node || node.kind === 'list') return node
  for (const child of node.children) {
    const found = listIn(child)
    if (found) return found
  }
  return undefined
}

/** The last name in a range, unquoted and in lower case: `t` for `main."T"`. */
export function lastName({ tokens }: SyntaxTree, { start, end }: TokenRange): string {
  const token = end > start ? tokens[end - 1] : undefined
  return token ? normalizeIdentifier(token.text) : ''
}
