import { type PlacedToken, placedTokens } from './query-tokens.js'

/** Keywords that precede a parenthesis, and functions that accept every value of their type. */
const NEVER_FAILS =
  /^(?:SELECT|FROM|JOIN|ON|USING|WHERE|HAVING|AND|OR|NOT|IN|ANY|ALL|EXISTS|AS|BY|VALUES|UNION|COUNT|MIN|MAX|LOWER|UPPER|COALESCE)$/
const CONSTANTS: ReadonlySet<string | undefined> = new Set(['string', 'number', 'parameter'])

/**
 * Whether a query casts a column, computes or calls a function, so that it could fail on a row that its LIMIT
 * does not reach. Views and implicit casts are not visible in the text.
 */
export function mayFailOnRow(sql: string): boolean {
  return placedTokens(sql).some((token, at, all) => {
    const [before, next] = [all[at - 1], all[at + 1]]
    if (token.text === '::') return !CONSTANTS.has(before?.kind)
    if (token.word === 'CAST')
      return !CONSTANTS.has(all[at + 2]?.kind) || all[at + 3]?.word !== 'AS'
    if (/^(?:[-+*/%^]|\/\/|\*\*|->>?|<<|~)$/.test(token.text)) return endsOperand(before)
    if (token.word === 'SELECT') return /^(?:[=<>,]|<>|[<>!]=)$/.test(all[at - 2]?.text ?? '')
    const isName = token.kind === 'word' || token.kind === 'quoted-identifier'
    return isName && next?.text === '(' && before?.text !== '::' && !NEVER_FAILS.test(token.word)
  })
}

/** Tells `a * b` from `SELECT *`, and `a - 1` from `= -1`. */
function endsOperand(token: PlacedToken | undefined): boolean {
  if (token?.kind === 'operator') return token.text === ')' || token.text === ']'
  return !/^(?:SELECT|DISTINCT)$/.test(token?.word ?? 'SELECT')
}
