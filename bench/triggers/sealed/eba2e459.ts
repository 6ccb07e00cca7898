import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/PostHog/duckgres/commit/c07a18e527030731c2f083611810e56ecc2db8fd',
  summary:
    "A nested block comment, or a line comment that ends in a lone carriage return, comes before a statement's verb or RETURNING, or hides a RETURNING.",
  matches: ({ sql, words, outcome }) => {
    if (outcome === 'failed' || !/\/\*|\r/.test(sql)) return false
    const isOdd = (comment: string) =>
      comment.startsWith('--') ? comment.endsWith('\r') : comment.slice(2, -2).includes('/*')
    const isScanned = words.startsWith('WITH ') || /\bRETURNING\b/i.test(sql)
    const pieces = sql.match(/'[^']*'|"[^"]*"|--[^\r\n]*(?:\r\n?|\n)?|\/\*.*?\*\/|\S/gs) ?? []
    for (const piece of pieces) {
      if (!/^(?:--|\/\*)/.test(piece)) {
        if (!isScanned) return false
      } else if (isOdd(piece)) return true
    }
    return false
  },
  witness: ['CREATE TABLE t (v INTEGER)', '/* a /* b */ c */ INSERT INTO t VALUES (1)'],
  control: ['CREATE TABLE t (v INTEGER)', '/* a */ /* b */ -- c\r\nINSERT INTO t VALUES (1)'],
} satisfies Trigger
