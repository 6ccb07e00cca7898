/**
 * Matches literals. Quoted names and comments match first, so that quotes and digits inside them
 * are left alone.
 */
const LITERAL_OR_SKIPPED =
  /"[^"]*"|--[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|'[^']*(?:''[^']*)*'|(?<![\w.$]|\w\()\d+(?:\.\d+)?(?!\w)/g

const QUERY_OR_WRITE = /^\s*(?:select|insert|update|delete|with|begin|commit|rollback)\b/i
/**
 * Matches SQL whose literals may affect translation: GROUP BY positions, date fields, dollar
 * quotes, backslashes, several statements.
 */
const DEPENDS_ON_VALUES = /[;\\]|\$\D|\bgroup\s+by\s+\d|\b(?:date_part|extract)\b/i

/**
 * Replaces the literals of a query or write with fixed values. Many statements of an application
 * share one such template, and translate as the template does. Returns undefined for other
 * statements, and if a literal may affect the translation.
 */
export function toStatementTemplate(sql: string): string | undefined {
  if (!QUERY_OR_WRITE.test(sql) || DEPENDS_ON_VALUES.test(sql)) return undefined
  return sql.replace(LITERAL_OR_SKIPPED, (piece) => {
    if (piece.startsWith("'")) return normalizeString(piece)
    return /^\d/.test(piece) ? piece.replaceAll(/\d+/g, '0') : piece
  })
}

/**
 * Keeps the kind of a string, because arrays and times with an offset translate differently (see
 * rewriteLiteral).
 */
function normalizeString(text: string): string {
  if (text.startsWith("'{")) return text.startsWith("'{{") ? "'{{'" : "'{'"
  return / [+-]\d\d(?::?\d\d)?'$/.test(text) ? "'0:0 +00'" : "''"
}
