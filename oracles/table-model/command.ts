import {
  getTokenEnd,
  isIdentifier,
  lastName,
  nodesOf,
  normalizeIdentifier,
  type Parameter,
  quoteString,
  type SyntaxNode,
  type SyntaxTree,
} from '../../src/building-blocks.js'

/** The model cannot predict a statement's result. It never guesses; the reason goes into the report. */
export class NotPredicted extends Error {
  override readonly name = 'NotPredicted'
}

export interface Command {
  readonly tree: SyntaxTree
  /** The statement's node, such as `InsertStatement`. */
  readonly node: SyntaxNode
  readonly params: readonly Parameter[]
  readonly types: ReadonlyMap<string, string>
}

/**
 * Finds the child that matches one of the grammar rules, also inside optional parts. Returns
 * undefined if there is none.
 */
export function findChildByRule(
  node: SyntaxNode | undefined,
  ...rules: string[]
): SyntaxNode | undefined {
  for (const child of node?.children ?? []) {
    if (rules.includes(child.rule)) return child
    const inside = child.kind === 'optional' ? findChildByRule(child, ...rules) : undefined
    if (inside) return inside
  }
  return undefined
}

/** Returns a node's SQL for use in a model query, with parameters and user-defined types inlined. */
export function printNodeSql({ tree, params, types }: Command, { start, end }: SyntaxNode): string {
  const tokens = tree.tokens.slice(start, end)
  return tokens
    .map(({ kind, text, start: from }, at) => {
      const before = at === 0 ? '' : tree.sql.slice(getTokenEnd(tokens[at - 1]), from)
      if (kind === 'placeholder') throw new NotPredicted('it names another schema or a file')
      if (kind === 'parameter') return before + inlineParameter(text, params)
      return before + (types.get(text.toLowerCase()) ?? text)
    })
    .join('')
}

function inlineParameter(place: string, params: readonly Parameter[]): string {
  const given = params[Number(place.slice(1)) - 1]
  if (!given) throw new NotPredicted('it has named parameters')
  return `CAST(${printStringLiteral(given.text)} AS ${given.type})`
}

/** A literal cannot hold a NUL character. */
export function printStringLiteral(text: string | null): string {
  if (text === null) return 'NULL'
  const parts = text.split('\0').map(quoteString)
  return parts.length === 1 ? quoteString(text) : `(${parts.join(' || chr(0) || ')})`
}

export function collectIdentifiers(
  { tree }: Command,
  { start, end }: SyntaxNode,
): ReadonlySet<string> {
  const names = tree.tokens.slice(start, end).filter(isIdentifier)
  return new Set(names.map(({ text }) => normalizeIdentifier(text)))
}

/** Lists the names of the tables that a node references, without their schemas. */
export function listReferencedTables({ tree }: Command, node: SyntaxNode): readonly string[] {
  return nodesOf(node, 'BaseTableName').map((name) => lastName(tree, name))
}

/**
 * Returns a table's name. Throws NotPredicted for a schema-qualified name, which may not refer to
 * the model's table.
 */
export function readTableName({ tree }: Command, node: SyntaxNode | undefined): string {
  if (!node || node.end - node.start !== 1)
    throw new NotPredicted('it uses a schema-qualified table name')
  return lastName(tree, node)
}
