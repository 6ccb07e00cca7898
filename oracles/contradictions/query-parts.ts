import { significantTokens, type Token, wordOf } from '../../src/building-blocks.js'

/** The parts of a single SELECT, as SQL fragments for building other queries over the same rows. */
export interface QueryParts {
  readonly ctes: string
  /** The select list's expressions, without their aliases. */
  readonly items: readonly string[]
  readonly from: string
  readonly condition: string | undefined
  readonly groupBy: string | undefined
  readonly having: string | undefined
}

const CLAUSES = ['WHERE', 'GROUP', 'HAVING', 'WINDOW', 'QUALIFY', 'ORDER', 'LIMIT', 'OFFSET']
const ENDS = new Set([...CLAUSES, 'FETCH'])
/** A query with one of these keywords is not a single SELECT with one filter. */
const COMBINES = new Set(['UNION', 'EXCEPT', 'INTERSECT', 'SAMPLE', 'PIVOT', 'UNPIVOT'])
/** With one of these keywords, the same engine may return two different results that are both correct. */
const NONDETERMINISTIC = new Set([
  ...['LIMIT', 'FETCH', 'SAMPLE', 'TABLESAMPLE', 'ASOF', 'POSITIONAL', 'OVER', 'DISTINCT', 'ROWID'],
  ...['FIRST', 'LAST', 'ANY_VALUE', 'ARBITRARY', 'MODE', 'LIST', 'ARRAY_AGG', 'STRING_AGG'],
  ...['ARG_MIN', 'ARG_MAX', 'MIN_BY', 'MAX_BY', 'AVG', 'STDDEV', 'VARIANCE', 'UNNEST'],
])

/** Splits a query into its parts. Returns undefined unless it is a single SELECT with a FROM clause. */
export function splitQuery(sql: string): QueryParts | undefined {
  const outer = listTopLevelTokens(significantTokens(sql))
  const at = (word: string) => outer.find((token) => wordOf(token) === word)
  const [select, from] = [at('SELECT'), at('FROM')]
  if (!select || !from || select.start > from.start) return undefined
  if (outer.some((token) => COMBINES.has(wordOf(token)))) return undefined
  const behind = outer.filter(({ start }) => start > from.start)
  const clause = (word: string): string | undefined => {
    const first = behind.find((token) => wordOf(token) === word)
    if (!first) return undefined
    const end = behind.find((token) => token.start > first.start && ENDS.has(wordOf(token)))
    return sliceBetweenTokens(sql, first, end)
  }
  const end = behind.find((token) => ENDS.has(wordOf(token)))
  return {
    ctes: sql.slice(0, select.start).trim(),
    items: splitSelectItems(sql, select, from, outer),
    from: sliceBetweenTokens(sql, from, end),
    condition: clause('WHERE'),
    groupBy: clause('GROUP')?.replace(/^BY\s+/i, ''),
    having: clause('HAVING'),
  }
}

/**
 * Whether a query with these fragments may have more than one correct result, or the fragments
 * contain comments or parameters.
 */
export function mayBeNondeterministic(...texts: readonly (string | undefined)[]): boolean {
  const text = texts.join(' ')
  return (
    /--|\/\*/.test(text) ||
    significantTokens(text).some(
      (token) =>
        token.kind === 'parameter' || NONDETERMINISTIC.has(wordOf(token)) || token.text === '?',
    )
  )
}

function splitSelectItems(
  sql: string,
  select: Token,
  from: Token,
  outer: readonly Token[],
): readonly string[] {
  const within = outer.filter(({ start }) => start > select.start && start < from.start)
  const commas = within.filter(({ text }) => text === ',')
  return [select, ...commas].map((first, at) => {
    const end = commas[at] ?? from
    const name = within.findLast(
      (token) => wordOf(token) === 'AS' && token.start > first.start && token.start < end.start,
    )
    return sliceBetweenTokens(sql, first, name ?? end).replace(/^(?:ALL|DISTINCT)\b\s*/i, '')
  })
}

function sliceBetweenTokens(sql: string, first: Token, next: Token | undefined): string {
  return sql
    .slice(first.start + first.text.length, next?.start)
    .replace(/;\s*$/, '')
    .trim()
}

function listTopLevelTokens(tokens: readonly Token[]): readonly Token[] {
  let depth = 0
  return tokens.filter(({ kind, text }) => {
    if (kind !== 'operator') return depth === 0
    if (/^[([{]$/.test(text)) depth += 1
    else if (/^[)\]}]$/.test(text)) depth -= 1
    return depth === 0 && text === ','
  })
}

/** Whether a select item expands to several columns. */
export function isStar(item: string): boolean {
  return /^(?:\w+\.)?\*|^COLUMNS\b/i.test(item)
}
