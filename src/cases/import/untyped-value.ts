import { quoteString } from '../../sql/identifiers.js'
import { isSignificant, type Token } from '../../sql/lexer.js'

const NUMBER = /^-?\d+(?:\.\d+)?$/
const ARITHMETIC = /^[-+*/%]$/

/**
 * Prints an untyped parameter as a string literal. A number next to an arithmetic operator stays
 * unquoted.
 */
export function printUntypedLiteral(value: string, tokens: readonly Token[], at: number): string {
  if (!isArithmeticTerm(tokens, at) || !NUMBER.test(value)) return quoteString(value)
  return value.startsWith('-') ? `(${value})` : value
}

export function isArithmeticTerm(tokens: readonly Token[], at: number): boolean {
  return ([-1, 1] as const).some((way) => ARITHMETIC.test(findAdjacentTokenText(tokens, at, way)))
}

function findAdjacentTokenText(tokens: readonly Token[], from: number, way: -1 | 1): string {
  for (let at = from + way; ; at += way) {
    const token = tokens[at]
    if (token === undefined || isSignificant(token)) return token?.text ?? ''
  }
}
