import { normalizeIdentifier } from '../../sql/identifiers.js'
import type { PlacedToken } from '../../sql/query-tokens.js'

type Tokens = readonly PlacedToken[]

/** The column's name, if the item is only `a` or `t.a`. */
export function getPlainColumnName(item: Tokens): string | undefined {
  const isName = (token: PlacedToken | undefined): boolean =>
    token?.kind === 'word' || token?.kind === 'quoted-identifier'
  if (item.length === 1 && isName(item[0])) return normalizeIdentifier(item[0]?.text)
  const isQualified = item.length === 3 && isName(item[0]) && item[1]?.text === '.'
  return isQualified && isName(item[2]) ? normalizeIdentifier(item[2]?.text) : undefined
}

/** Whether the item is `*` or `t.*`, which returns every column under its own name. */
export function isNamedStar(item: Tokens): boolean {
  return item.at(-1)?.text === '*' && (item.length === 1 || item[1]?.text === '.')
}

function isWide(item: Tokens): boolean {
  const isStar = (token: PlacedToken, at: number): boolean =>
    token.text === '*' && (at === 0 || item[at - 1]?.text === '.')
  return item.some(isStar) || item.some(({ word }) => word === 'COLUMNS' || word === 'UNNEST')
}

/** Maps each SELECT item to its result columns. Returns undefined if the mapping is ambiguous. */
export function mapItemsToColumns(
  items: readonly Tokens[],
  width: number,
): readonly (readonly number[])[] | undefined {
  const wide = items.flatMap((item, at) => (isWide(item) ? [at] : []))
  const [star] = wide
  if (star === undefined) return items.length === width ? items.map((_, at) => [at]) : undefined
  const inStar = width - (items.length - 1)
  if (wide.length > 1 || inStar < 0) return undefined
  return items.map((_, at) => {
    if (at < star) return [at]
    if (at > star) return [at + inStar - 1]
    return Array.from({ length: inStar }, (_, offset) => star + offset)
  })
}
