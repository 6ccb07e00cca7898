import { clip } from '../../core/clip.js'
import { getBracketDepthChange } from '../../sql/brackets.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { significantTokens, type Token, wordOf } from '../../sql/lexer.js'

/**
 * Clips a statement to `lengthMax` characters. If that would cut off `focus`, a column name or a
 * keyword, skips to the expression or clause that has it: `SELECT … sum(x) AS c9 FROM t`.
 */
export function excerptSql(sql: string, focus: string | undefined, lengthMax: number): string {
  if (sql.length <= lengthMax || !focus) return clip(sql, lengthMax)
  const tokens = significantTokens(sql)
  const isFocus = ({ text }: Token) => normalizeIdentifier(text) === focus.toLowerCase()
  const alias = tokens.findLastIndex((one, at) => isFocus(one) && wordOf(tokens[at - 1]) === 'AS')
  const first = alias < 0 ? tokens.find(isFocus) : tokens[findExpressionStart(tokens, alias)]
  const end = ((tokens[alias] ?? first)?.start ?? 0) + focus.length
  if (!first || end < lengthMax || tokens.indexOf(first) <= 1) return clip(sql, lengthMax)
  return clip(`${tokens[0]?.text} … ${sql.slice(first.start)}`, lengthMax)
}

function findExpressionStart(tokens: readonly Token[], end: number): number {
  let depth = 0
  const before = tokens.slice(0, end).findLastIndex((token) => {
    depth -= getBracketDepthChange(token)
    const isSeparator = token.text === ',' || ['SELECT', 'RETURNING'].includes(wordOf(token))
    return depth < 0 || (depth === 0 && isSeparator)
  })
  return before + 1
}
