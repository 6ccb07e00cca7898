import { significantTokens } from '../../../sql/lexer.js'
import { parseStringLiteral } from '../../../sql/string-value.js'
import { resolveType } from '../../columns/resolve-type.js'
import { classifyValues, getElementType, listNeighbors, printNthValue } from './values.js'

const LITERALS_MAX = 40
const TEXT_LENGTH_MAX = 300

/**
 * Lists values that may pass or just fail some conditions: their literals, the neighbors of those,
 * and then ordinary values. `variantCount` is the number of values for each pattern or length.
 */
export function listCandidates(
  columnType: string,
  conditions: readonly string[],
  variantCount: number,
): readonly string[] {
  const { type } = getElementType({ type: columnType })
  const variants = Array.from({ length: variantCount }, (_, at) => at + 1)
  const literals = conditions.map(listLiterals)
  const derived =
    type === 'JSON' ? literals.flatMap(listDocuments) : listDerived(type, literals.flat(), variants)
  const all = [
    ...derived,
    ...derived.slice(0, LITERALS_MAX).flatMap((one) => listNeighbors(type, one)),
    ...variants.flatMap((n) => printNthValue(type, n) ?? []),
    ...(/^(?:DECIMAL|DOUBLE|FLOAT)/.test(type) ? variants.map((n) => `${n / 100}`) : []),
    ...(resolveType(type).values ?? []),
  ]
  return [...new Set(all)]
}

function listLiterals(sql: string): readonly string[] {
  const literals = significantTokens(sql).flatMap(({ kind, text }, at, tokens) => {
    if (kind === 'string') return parseStringLiteral(text)
    if (kind !== 'number') return []
    return tokens[at - 1]?.text === '-' ? [`-${text}`, text] : text
  })
  return literals.slice(0, LITERALS_MAX)
}

function listDerived(
  type: string,
  literals: readonly string[],
  variants: readonly number[],
): readonly string[] {
  const family = classifyValues(type)
  if (family === 'date') return listDates(literals)
  if (family === 'number') {
    const numbers = literals.filter((one) => /^-?[\d.]+$/.test(one))
    const middles = numbers.map((one, at) => (Number(one) + Number(numbers[at - 1] ?? 0)) / 2)
    return [...numbers, ...middles.map(String)]
  }
  // A string may be a value or a LIKE pattern, and a number may be a length.
  const patterns = literals.filter((one) => one.includes('%'))
  const lengths = literals.map(Number).filter((n) => n >= 1 && n <= TEXT_LENGTH_MAX)
  return [
    ...literals.map((one) => one.replaceAll('%', '')),
    ...patterns.flatMap((one) => [one, ...variants.map((n) => one.replaceAll('%', `x${n}`))]),
    ...(patterns.length > 1 ? [patterns.join('').replaceAll('%', '')] : []),
    ...lengths.flatMap((length) =>
      variants.map((n) => (n + 9).toString(36).toUpperCase().padEnd(length, '_')),
    ),
  ]
}

/** A literal may be a whole date, or its year, month or day. */
function listDates(literals: readonly string[]): readonly string[] {
  const years = literals.filter((one) => /^\d{4}$/.test(one))
  const parts = literals.filter((one) => /^\d\d?$/.test(one)).map((one) => one.padStart(2, '0'))
  return [
    ...literals.filter((one) => /^\d{4}-/.test(one)).map((one) => one.padEnd(10, '-01')),
    ...years.flatMap((year) => [`${year}-01-01`, `${year}-12-31`]),
    ...parts.flatMap((part) =>
      [`${part}-01`, `01-${part}`].map((day) => `${years[0] ?? 2000}-${day}`),
    ),
  ]
}

/** In `doc -> 'a' ->> 'b' = 'x'`, the literals are a path and then a value. */
function listDocuments(literals: readonly string[]): readonly string[] {
  const nest = (path: readonly string[], value: unknown): string => {
    const keys = path.flatMap((one) => one.replace(/^\$\./, '').split('.'))
    return JSON.stringify(keys.reduceRight((inner, key) => ({ [key]: inner }), value))
  }
  const last = literals.at(-1) ?? ''
  const values = [last, ...listNeighbors(/^\d+$/.test(last) ? 'INTEGER' : 'VARCHAR', last)]
  return [...values.map((value) => nest(literals.slice(0, -1), value)), nest(literals, 1), last]
}
