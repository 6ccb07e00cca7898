import { isIdentifier, significantTokens } from './lexer.js'

/** A name as a quoted identifier: `we"ird` becomes `"we""ird"`. */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

/** The name that an identifier stands for. DuckDB keeps its case, but ignores case when it compares names. */
export function identifierName(text: string): string {
  return text.startsWith('"') ? text.slice(1, -1).replaceAll('""', '"') : text
}

/** A text as a string literal: `it's` becomes `'it''s'`. */
export function quoteString(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** The form in which DuckDB compares names: without quotes and in lower case. */
export function normalizeIdentifier(text = ''): string {
  return identifierName(text).toLowerCase()
}

/** The name that PostgreSQL reads: only an unquoted identifier is folded to lower case. */
export function foldPostgresIdentifier(text: string): string {
  return text.startsWith('"') ? identifierName(text) : text.toLowerCase()
}

/** A key for a qualified name such as `s."T"`. Names that differ only in quotes or case share it. */
export function normalizeQualifiedName(text: string): string {
  return text.replaceAll('"', '').toLowerCase()
}

/** Every word and quoted identifier of a text, in lower case: a superset of the tables that it names. */
export function listIdentifiers(sql: string): readonly string[] {
  return significantTokens(sql)
    .filter(isIdentifier)
    .map(({ text }) => normalizeIdentifier(text))
}
