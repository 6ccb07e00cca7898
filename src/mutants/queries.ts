import type { ProxyMutant } from './proxy/fault.js'
import {
  BRACKETS,
  buildUpToKeywordPattern,
  createRewriteInterceptor,
  createSqlReplacement,
  rewriteMutant,
} from './proxy/rewriting.js'

/** Matches the rest of a clause, up to the query's next clause. */
const CLAUSE = buildUpToKeywordPattern(
  'GROUP|HAVING|WINDOW|QUALIFY|ORDER|LIMIT|OFFSET|FETCH|UNION|EXCEPT|INTERSECT',
)

const keepingDuplicates = createSqlReplacement('SELECT DISTINCT\\b(?! ON)', 'SELECT')

/**
 * Mutants with wrong query semantics. Each rewrites a query so that the correct result of the
 * rewrite is wrong for the original.
 */
export const QUERIES = {
  'nulls-order-swapped': rewriteMutant(
    'ORDER BY puts NULLs at the other end',
    createSqlReplacement(
      `ORDER BY(${buildUpToKeywordPattern('LIMIT|OFFSET|FETCH|FOR|ROWS|RANGE|GROUPS')})`,
      (_, keys) => {
        const withPlace = keys.replace(new RegExp(`(?:[^(),]|${BRACKETS})+`, 'g'), (key) =>
          /\bNULLS\b/i.test(key) ? key : `${key} NULLS FIRST`,
        )
        return `ORDER BY${withPlace}`
      },
    ),
  ),
  'not-keeps-unknown': rewriteMutant(
    'a filter with NOT keeps the rows for which its condition is NULL',
    createSqlReplacement(`NOT\\s*(${BRACKETS})`, 'NOT coalesce($1, false)'),
  ),
  'left-join-loses-rows': rewriteMutant(
    'a LEFT JOIN loses the rows without a match',
    createSqlReplacement('LEFT (?:OUTER )?JOIN', 'INNER JOIN'),
  ),
  'full-join-loses-rows': rewriteMutant(
    'a FULL JOIN loses the rows of its right side without a match',
    createSqlReplacement('FULL (?:OUTER )?JOIN', 'LEFT JOIN'),
  ),
  'semi-join-repeats-rows': rewriteMutant(
    'a SEMI JOIN gives a row for each of its matches',
    createSqlReplacement('SEMI JOIN', 'INNER JOIN'),
  ),
  'union-keeps-duplicates': rewriteMutant(
    'UNION keeps duplicates',
    createSqlReplacement('UNION\\b(?! ALL| BY|\\()', 'UNION ALL'),
  ),
  'except-keeps-duplicates': rewriteMutant(
    'EXCEPT removes one row for each row of its right side, and keeps duplicates',
    createSqlReplacement('EXCEPT\\b(?! ALL|\\s*\\()', 'EXCEPT ALL'),
  ),
  'distinct-keeps-duplicates': rewriteMutant('SELECT DISTINCT keeps duplicates', keepingDuplicates),
  'distinct-ignored-in-aggregate': rewriteMutant(
    'an aggregate with DISTINCT counts equal values more than once',
    createSqlReplacement('\\(DISTINCT\\b', '('),
  ),
  'like-ignores-case': rewriteMutant(
    'LIKE is case-insensitive',
    createSqlReplacement('LIKE\\b', 'ILIKE'),
  ),
  'like-ignores-escape': rewriteMutant(
    'LIKE has no escape character',
    createSqlReplacement("ESCAPE '\\d+'", ''),
  ),
  'distinct-from-as-unequal': rewriteMutant(
    'IS DISTINCT FROM gives NULL for a NULL',
    createSqlReplacement('IS (NOT )?DISTINCT FROM', (_, not) => (not ? '=' : '<>')),
  ),
  'frame-one-row-longer': rewriteMutant(
    'a window frame begins one row too early',
    createSqlReplacement('(\\d+)(?= PRECEDING)', (rows) => `${Number(rows) + 1}`),
  ),
  'frame-without-following': rewriteMutant(
    'a window frame ends at the current row instead of a following row',
    createSqlReplacement('\\d+(?= FOLLOWING)', '0'),
  ),
  'ignore-nulls-ignored': rewriteMutant(
    'a window function with IGNORE NULLS does not skip NULLs',
    createSqlReplacement('IGNORE NULLS', ''),
  ),
  'star-keeps-excluded': rewriteMutant(
    '* EXCLUDE keeps the excluded columns',
    createSqlReplacement(`EXCLUDE\\s*${BRACKETS}`, ''),
  ),
  'star-replaces-nothing': rewriteMutant(
    '* REPLACE returns the original columns',
    createSqlReplacement(`REPLACE\\s*${BRACKETS}(?=\\s*FROM)`, ''),
  ),
  'aggregate-filter-ignored': rewriteMutant(
    'an aggregate ignores its FILTER',
    createSqlReplacement(`FILTER\\s*${BRACKETS}`, ''),
  ),
  'sum-as-double': rewriteMutant(
    'sum() returns a DOUBLE, which also changes the digest of every table',
    createSqlReplacement(`sum\\s*(${BRACKETS})(?!\\s*(?:FILTER|OVER)\\b)`, 'CAST(sum$1 AS DOUBLE)'),
  ),
  'having-ignored': rewriteMutant(
    'HAVING keeps every group',
    createSqlReplacement(`HAVING${CLAUSE}`, ''),
  ),
  'qualify-ignored': rewriteMutant(
    'QUALIFY keeps every row',
    createSqlReplacement(`QUALIFY${CLAUSE}`, ''),
  ),
  'rollup-as-cube': rewriteMutant(
    'ROLLUP gives the groups of a CUBE',
    createSqlReplacement('ROLLUP\\b', 'CUBE'),
  ),
  'offset-one-too-many': rewriteMutant(
    'OFFSET skips one row too many',
    createSqlReplacement('OFFSET (\\d+)', (_, rows) => `OFFSET ${Number(rows) + 1}`),
  ),
  'nulls-last-ignored': rewriteMutant(
    'ORDER BY ... NULLS LAST puts NULLs first',
    createSqlReplacement('NULLS LAST', 'NULLS FIRST'),
  ),
  'right-join-loses-rows': rewriteMutant(
    'a RIGHT JOIN loses the rows without a match',
    createSqlReplacement('RIGHT (?:OUTER )?JOIN', 'INNER JOIN'),
  ),
  'union-all-loses-duplicates': rewriteMutant(
    'UNION ALL removes duplicates',
    createSqlReplacement('UNION ALL\\b(?! BY)', 'UNION'),
  ),
  'descending-ignored': rewriteMutant(
    'ORDER BY ... DESC sorts in ascending order',
    createSqlReplacement('DESC\\b', 'ASC'),
  ),
  'partition-ignored': rewriteMutant(
    'a window function sees the rows of all partitions',
    createSqlReplacement(`PARTITION BY${buildUpToKeywordPattern('ORDER|ROWS|RANGE|GROUPS')}`, ''),
  ),
  'greater-includes-equal': rewriteMutant(
    'a > b is true for equal values',
    createSqlReplacement('(?<![-=<>])>(?![=>])', '>='),
  ),
  'null-test-as-comparison': rewriteMutant('IS NULL gives NULL for a NULL', (sql) =>
    /^\s*COMMENT\b/i.test(sql) ? sql : createSqlReplacement('IS NULL', '= NULL')(sql),
  ),
  'integer-division-keeps-fraction': rewriteMutant(
    'the operator // divides without rounding',
    createSqlReplacement('//', '/'),
  ),
  'similar-to-as-like': rewriteMutant(
    'SIMILAR TO reads its pattern as LIKE does',
    createSqlReplacement('SIMILAR TO', 'LIKE'),
  ),
  'limit-one-too-few': rewriteMutant(
    'LIMIT returns one row too few',
    createSqlReplacement('LIMIT ([1-9]\\d*)', (_, rows) => `LIMIT ${Number(rows) - 1}`),
  ),
  'count-includes-null': rewriteMutant(
    'count(a) counts the rows whose a is NULL',
    createSqlReplacement(`count(?!\\s*\\(\\s*(?:[*)]|DISTINCT\\b))\\s*${BRACKETS}`, 'count(*)'),
  ),
  'exists-is-true': rewriteMutant(
    'EXISTS is true for a subquery without rows',
    createSqlReplacement(`EXISTS\\s*${BRACKETS}`, 'true'),
  ),
  'filter-includes-equal': rewriteMutant(
    'a < b is true for equal values in WHERE, and nowhere else',
    createSqlReplacement(`WHERE${CLAUSE}`, (clause) => clause.replace(/(?<!<)<(?![=>@<-])/g, '<=')),
  ),
  'constant-includes-equal': rewriteMutant(
    'a > b is true for equal values if b is a constant',
    createSqlReplacement("(?<![-=<>])>(?=\\s*\\(?\\s*['\\d])", '>='),
  ),
  'optimizer-keeps-duplicates': {
    summary: 'SELECT DISTINCT keeps duplicates unless the optimizer is off',
    fault: () => () => {
      let isOff = false
      return createRewriteInterceptor((sql) => {
        const [, how] = /^\s*PRAGMA\s+(en|dis)able_optimizer\b/i.exec(sql) ?? []
        if (how) isOff = how.toLowerCase() === 'dis'
        return isOff ? sql : keepingDuplicates(sql)
      })
    },
  } satisfies ProxyMutant,
}
