import { significantTokens } from '../../../../sql/lexer.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import { parseText } from '../../../../sql/peg/parse.js'
import type { RemovableParts } from './removable-parts.js'
import { buildSanityCheck } from './sensible.js'
import { listTreeGroups } from './tree-groups.js'

/**
 * Lists the groups of removable parts in a statement. If the statement parses, the groups produce
 * only well-formed SQL.
 */
export function listRemovableGroups(
  sql: string,
  grammar: Grammar | undefined,
): readonly RemovableParts[] {
  const tree = grammar && parseText(sql, grammar)
  if (!grammar || !tree)
    return listTreeGroups({ sql, tokens: significantTokens(sql), statements: [] })
  const isSensible = buildSanityCheck(tree, grammar)
  return listTreeGroups(tree).map((group) => ({
    ...group,
    textWith: (kept) => {
      const text = group.textWith(kept)
      return text !== undefined && isSensible(text) ? text : undefined
    },
  }))
}
