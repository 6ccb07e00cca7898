import { significantTokens, wordOf } from './lexer.js'

const MACRO = /\b(?:macro|function|(?:from|import)\s+database)\b/i

/** Whether SQL may create or import a macro. These words do not count in a literal or a comment. */
export function mayCreateMacro(sql: string): boolean {
  return MACRO.test(sql) && MACRO.test(significantTokens(sql).map(wordOf).join(' '))
}
