/**
 * Matches literals. Quoted names and comments match first, so that quotes and digits inside them
 * are left alone.
 */
const PIECES =
  /"[^"]*"|--[^\n]*|\/\*[\s\S]*?\*\/|'(?:[^']|'')*'|(?<![\w.$]|\w\()\d+(?:\.\d+)?(?!\w)/g

const PLAIN = /^\s*(?:select|insert|update|delete|with|begin|commit|rollback)\b/i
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
export function formOf(sql: string): string | undefined {
  if (!PLAIN.test(sql) || DEPENDS_ON_VALUES.test(sql)) return undefined
  return sql.replace(PIECES, (piece) => {
    if (piece.startsWith("'")) return likeIt(piece)
    return /^\d/.test(piece) ? piece.replaceAll(/\d+/g, '0') : piece
  })
}

/**
 * Keeps the kind of a string, because arrays and times with an offset translate differently (see
 * rewriteLiteral).
 */
function likeIt(text: string): string {
  if (text.startsWith("'{")) return text.startsWith("'{{") ? "'{{'" : "'{'"
  return / [+-]\d\d(?::?\d\d)?'$/.test(text) ? "'0:0 +00'" : "''"
}
