import type { Rows } from '../../core/outcome.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import type { QueryShape } from '../../sql/query-shape.js'
import type { PlacedToken } from '../../sql/query-tokens.js'
import { getPlainColumnName, isNamedStar } from './select-items.js'

type Tokens = readonly PlacedToken[]

/**
 * Returns the leading terms of the final ORDER BY that are result columns, or undefined if there is
 * no ORDER BY.
 */
export function orderKeys(shape: QueryShape, result: Rows) {
  const terms = shape.order?.map(stripSortDirection)
  if (!terms || terms.length === 0) return undefined
  if (terms.length === 1 && terms[0]?.length === 1 && terms[0][0]?.word === 'ALL') {
    return { keys: result.columns.map((_, at) => at), isComplete: true }
  }
  const columns = terms.map((term) => resolveResultColumn(term, shape, result))
  const first = columns.indexOf(undefined)
  const keys = columns.slice(0, first < 0 ? columns.length : first)
  return { keys: keys.filter((key) => key !== undefined), isComplete: first < 0 }
}

const DIRECTIONS = new Set(['ASC', 'DESC', 'NULLS', 'FIRST', 'LAST', 'ASCENDING', 'DESCENDING'])

/** Strips a trailing direction such as `DESC NULLS LAST` from an ORDER BY term. */
export function stripSortDirection(term: Tokens): Tokens {
  const end = term.findLastIndex(({ word }) => !DIRECTIONS.has(word))
  return term.slice(0, Math.max(1, end + 1))
}

/**
 * Returns the index of the result column that a term unambiguously refers to by name, by position,
 * or as `table.column`.
 */
export function resolveResultColumn(
  term: Tokens,
  shape: QueryShape,
  { columns }: Rows,
): number | undefined {
  const [token, dot, name] = term
  if (!token) return undefined
  if (term.length === 1 && token.kind === 'number') {
    const position = Number(token.text)
    return Number.isInteger(position) && position >= 1 && position <= columns.length
      ? position - 1
      : undefined
  }
  if (term.length === 3 && dot?.text === '.')
    return findPlainColumn(normalizeIdentifier(name?.text), shape, { columns })
  if (term.length !== 1 || !NAMES.has(token.kind)) return undefined
  return findUniqueColumn(normalizeIdentifier(token?.text), columns)
}

const NAMES = new Set(['word', 'quoted-identifier'])

function findUniqueColumn(name: string, columns: Rows['columns']): number | undefined {
  const found = columns.flatMap((column, at) => (column.name.toLowerCase() === name ? [at] : []))
  return found.length === 1 ? found[0] : undefined
}

/**
 * Returns the index of the result column with this name if it is a plain table column, not an
 * aliased expression.
 */
export function findPlainColumn(
  name: string,
  shape: QueryShape,
  { columns }: Pick<Rows, 'columns'>,
): number | undefined {
  const [items] = shape.arms
  const at = findUniqueColumn(name, columns)
  if (at === undefined || !items || shape.arms.length !== 1) return undefined
  const named = items.filter((item) => getPlainColumnName(item) === name)
  const isPlain = named.length === 1 || (named.length === 0 && items.some(isNamedStar))
  const hides = items.some((item) => getPlainColumnName(item) === undefined && !isNamedStar(item))
  return isPlain && !(named.length === 0 && hides) ? at : undefined
}
