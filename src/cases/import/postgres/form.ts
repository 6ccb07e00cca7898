/** What may hold a quote or a number that is no value comes first, so that it stays as it is. */
const PIECES =
  /"[^"]*"|--[^\n]*|\/\*[\s\S]*?\*\/|'(?:[^']|'')*'|(?<![\w.$]|\w\()\d+(?:\.\d+)?(?!\w)/g

const PLAIN = /^\s*(?:select|insert|update|delete|with|begin|commit|rollback)\b/i
/** Positions in GROUP BY, date fields, strings that dollars or backslashes write, and texts with several statements. */
const DEPENDS_ON_VALUES = /[;\\]|\$\D|\bgroup\s+by\s+\d|\b(?:date_part|extract)\b/i

/**
 * A query or change with the same value in place of each, so that many statements of an application have one form. It is
 * translated as they are. Undefined for other statements, and where a value may decide what becomes of them.
 */
export function formOf(sql: string): string | undefined {
  if (!PLAIN.test(sql) || DEPENDS_ON_VALUES.test(sql)) return undefined
  return sql.replace(PIECES, (piece) => {
    if (piece.startsWith("'")) return likeIt(piece)
    return /^\d/.test(piece) ? piece.replaceAll(/\d+/g, '0') : piece
  })
}

/** A list, a time with its offset and any other text are different to the translator (see literalFor). */
function likeIt(text: string): string {
  if (text.startsWith("'{")) return text.startsWith("'{{") ? "'{{'" : "'{'"
  return / [+-]\d\d(?::?\d\d)?'$/.test(text) ? "'0:0 +00'" : "''"
}
