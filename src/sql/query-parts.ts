import { significantTokens, wordOf } from './lexer.js'
import { SqlText } from './sql-text.js'

/** The parts of a single SELECT, as SQL fragments for building other queries over the same rows. */
export interface QueryParts {
  readonly ctes: string
  /** The select list's expressions, without their aliases. */
  readonly items: readonly string[]
  readonly from: string
  readonly condition: string | undefined
  /** Whether `from` lists tables that only `condition` joins. Without it, they are a cross product. */
  readonly isJoinedByCondition: boolean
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
export function splitQuery(text: string): QueryParts | undefined {
  const sql = new SqlText(text.replace(/;\s*$/, ''))
  const outer = sql.listTopLevel()
  const find = (word: string, after = -1) => outer.find((at) => at > after && sql.word(at) === word)
  const [select, from] = [find('SELECT'), find('FROM')]
  if (select === undefined || from === undefined || select > from) return undefined
  if (outer.some((at) => COMBINES.has(sql.word(at)))) return undefined
  const clause = (word: string): string | undefined => {
    const start = find(word, from - 1)
    if (start === undefined) return undefined
    const end = outer.find((at) => at > start && ENDS.has(sql.word(at)))
    return sql.slice(sql.skip(start + 1, 'BY'), end)
  }
  const where = find('WHERE', from) ?? from
  const isProduct = (at: number) => [',', 'CROSS'].includes(sql.word(at))
  return {
    isJoinedByCondition: outer.some((at) => at > from && at < where && isProduct(at)),
    ctes: text.slice(0, sql.tokens[select]?.start).trim(),
    items: sql.split(sql.skip(select + 1, 'ALL', 'DISTINCT'), from).map(removeAlias),
    from: clause('FROM') ?? '',
    condition: clause('WHERE'),
    groupBy: clause('GROUP'),
    having: clause('HAVING'),
  }
}

function removeAlias(item: SqlText): string {
  const end = item.listTopLevel().findLast((at) => item.isAt(at, 'AS'))
  return item.slice(0, end)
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

/** Whether a select item expands to several columns. */
export function isStar(item: string): boolean {
  return /^(?:\w+\.)?\*|^COLUMNS\b/i.test(item)
}
