import { significantTokens } from './lexer.js'

const ESCAPES: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' }

/** The text that a string literal stands for: `'it''s'`, `E'\t'` or `$$it's$$`. */
export function parseStringLiteral(literal: string): string {
  const [, dollars] = /^(\$[^$]*\$)/.exec(literal) ?? []
  if (dollars !== undefined) return literal.slice(dollars.length, -dollars.length)
  const inside = literal.slice(literal.indexOf("'") + 1, -1).replaceAll("''", "'")
  if (!/^e/i.test(literal)) return inside
  return inside.replace(
    /\\(?:([0-7]{1,3})|x([0-9a-f]{1,2})|u([0-9a-f]{4})|([\s\S]))/gi,
    (_, octal?: string, hex?: string, unicode?: string, other = '') => {
      if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8))
      const code = hex ?? unicode
      return code === undefined
        ? (ESCAPES[other] ?? other)
        : String.fromCharCode(Number.parseInt(code, 16))
    },
  )
}

/** Lists the values of a text's numbers and strings. */
export function listLiterals(sql: string): readonly string[] {
  return significantTokens(sql).flatMap(({ kind, text }) =>
    kind === 'string' ? parseStringLiteral(text) : kind === 'number' ? text : [],
  )
}
