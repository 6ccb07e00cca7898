import type { SqlText } from '../../../sql/sql-text.js'
import { findClause, findClauseEnd, isName, type Probe, replaceTokens } from './probe.js'

/** An effect, the tokens that have it, and what they are replaced with to undo it. */
type Rule = readonly [effect: string, phrase: string, replacement: string]

const RULES: readonly Rule[] = [
  ...['JOIN', 'OUTER JOIN'].flatMap((join): readonly Rule[] => [
    ['LEFT JOIN kept an unmatched row', `LEFT ${join}`, 'JOIN'],
    ['RIGHT JOIN kept an unmatched row', `RIGHT ${join}`, 'JOIN'],
    ['FULL JOIN kept an unmatched left row', `FULL ${join}`, 'RIGHT JOIN'],
    ['FULL JOIN kept an unmatched right row', `FULL ${join}`, 'LEFT JOIN'],
  ]),
  ['JOIN removed a row', 'INNER JOIN', 'LEFT JOIN'],
  ['SEMI JOIN had several matches', 'SEMI JOIN', 'JOIN'],
  ['ANTI JOIN removed a row', 'ANTI JOIN', 'LEFT JOIN'],
  ...['UNION', 'EXCEPT', 'INTERSECT'].flatMap((word): readonly Rule[] => [
    [`${word} ALL kept a duplicate`, `${word} ALL`, word],
    [`${word} removed a duplicate`, `${word} DISTINCT`, `${word} ALL`],
    [`${word} removed a duplicate`, word, `${word} ALL`],
  ]),
  ['DISTINCT removed a row', 'SELECT DISTINCT', 'SELECT'],
  ['DISTINCT removed an argument', '( DISTINCT', '('],
  ['FILTER removed a row', 'FILTER ( WHERE', 'FILTER (WHERE true OR'],
  ['HAVING removed a row', 'HAVING', 'HAVING true OR'],
  ['QUALIFY removed a row', 'QUALIFY', 'QUALIFY true OR'],
  ['LIMIT removed a row', 'LIMIT', 'LIMIT 1 +'],
  ['OFFSET removed a row', 'OFFSET', 'OFFSET 0 *'],
  ['ROLLUP omitted a group', 'ROLLUP', 'CUBE'],
  ['CUBE added a group', 'CUBE', 'ROLLUP'],
  ['IGNORE NULLS skipped a NULL', 'IGNORE NULLS', ''],
  ['EXISTS found a row', 'EXISTS', 'false > EXISTS'],
  ['EXISTS found no row', 'EXISTS', 'false <= EXISTS'],
  ['CASE took a branch', 'CASE WHEN', 'CASE WHEN false AND'],
  ['CASE skipped a branch', 'CASE WHEN', 'CASE WHEN true OR'],
  ['LIKE met a different case', 'LIKE', 'ILIKE'],
  ['ILIKE met a different case', 'ILIKE', 'LIKE'],
]

const BOUNDARIES = new Map([
  ['<', '<='],
  ['<=', '<'],
  ['>', '>='],
  ['>=', '>'],
])

/** Yields variants of a query in which one clause is undone. A different result shows that the clause had an effect. */
export function* listClauseProbes(sql: SqlText, at: number): Generator<Probe> {
  for (const [effect, phrase, replacement] of [...RULES, ...listContextRules(sql, at)])
    if (sql.isAt(at, phrase))
      yield {
        effect,
        sql: replaceTokens(sql, [at, at + phrase.split(' ').length], replacement),
        sign: 'rows',
      }
  yield* listRemovals(sql, at)
  if (sql.isAt(at, 'WHERE') && sql.word(at - 1) !== '(') yield buildFilterProbe(sql, at)
  if (sql.isAt(at, 'ORDER BY')) yield* listOrderProbes(sql, at)
}

function* listContextRules(sql: SqlText, at: number): Generator<Rule> {
  const [before, word, after] = [sql.word(at - 1), sql.word(at), sql.word(at + 1)]
  const boundary = BOUNDARIES.get(word)
  if (boundary) {
    const operand = /^[\d'-]/.test(after) ? 'constant' : 'value'
    yield [`${word} met an equal ${operand} in ${findClause(sql, at).name}`, word, boundary]
  }
  if (word === 'JOIN' && !/^(?:LEFT|RIGHT|FULL|OUTER|INNER|CROSS|SEMI|ANTI)$/.test(before))
    yield ['JOIN removed a row', word, 'LEFT JOIN']
  if (sql.tokens[at]?.kind !== 'number') return
  if (after === 'PRECEDING' || after === 'FOLLOWING') {
    yield [`${after} included a row`, word, '0']
    yield [`${after} excluded a row`, word, 'UNBOUNDED']
  }
  if (sql.word(at - 2) === 'FETCH') yield ['FETCH removed a row', word, `(${word} + 1)`]
}

/** Removes a WHERE clause, except for the conditions that join its tables. */
function buildFilterProbe(sql: SqlText, where: number): Probe {
  const end = findClauseEnd(sql, where + 1)
  const ands = sql.listTopLevel(where, end).filter((at) => sql.word(at) === 'AND')
  const conditions = [where, ...ands].map((at, index) => sql.part(at + 1, ands[index] ?? end))
  const joins = joinsByCondition(sql, where) ? conditions.filter((one) => !isSimpleFilter(one)) : []
  const kept = ['true', ...joins.map(({ text }) => text)].join(' AND ')
  return {
    effect: 'WHERE removed a row',
    sql: replaceTokens(sql, [where + 1, end], kept),
    sign: 'rows',
  }
}

/** A condition on a single column cannot join two tables. */
function isSimpleFilter(condition: SqlText): boolean {
  const isColumn = (at: number): boolean =>
    isName(condition, at) && !/^[.(]$/.test(condition.word(at + 1))
  return [...condition.tokens.keys()].filter(isColumn).length <= 1
}

/** Without such a WHERE clause, the query would be a cross product. */
function joinsByCondition(sql: SqlText, where: number): boolean {
  let clause = findClause(sql, where)
  while (clause.name === 'ON') clause = findClause(sql, clause.start)
  return sql.listTopLevel(clause.start, where).some((at) => /^(?:,|CROSS)$/.test(sql.word(at)))
}

function* listRemovals(sql: SqlText, at: number): Generator<Probe> {
  const remove = (effect: string, end: number): Probe => ({
    effect,
    sql: replaceTokens(sql, [at, end], ''),
    sign: 'rows',
  })
  if (sql.isAt(at, 'DISTINCT ON'))
    yield remove('DISTINCT ON removed a row', sql.readList(at + 2).end)
  if (sql.isAt(at, 'PARTITION BY'))
    yield remove('PARTITION BY separated rows', findClauseEnd(sql, at + 2))
  if (sql.isAt(at, 'ESCAPE')) yield remove('ESCAPE changed a match', at + 2)
}

/** Reverses each sort key, and moves its NULLs to the other end. */
function* listOrderProbes(sql: SqlText, at: number): Generator<Probe> {
  const end = findClauseEnd(sql, at + 2)
  const keys = sql.split(at + 2, end).map(({ text }) => text)
  const name = sql.listTopLevel().includes(at) ? 'ORDER BY' : 'inner ORDER BY'
  for (const [index, key] of keys.entries()) {
    const [suffix = '', ...words] =
      /(?:\s(ASC|DESC))?(?:(?<!\s)\s+NULLS\s+(FIRST|LAST))?$/i.exec(key) ?? []
    const [direction = 'ASC', nulls] = words.map((word) => word?.toUpperCase())
    const sortBy = (effect: string, order: string): Probe => {
      const changed = keys.with(index, `${key.slice(0, key.length - suffix.length)} ${order}`)
      return { effect, sql: replaceTokens(sql, [at + 2, end], changed.join(', ')), sign: 'order' }
    }
    yield sortBy(
      `${name} ${direction} ${index === 0 ? 'sorted rows' : 'broke a tie'}`,
      `${direction === 'ASC' ? 'DESC' : 'ASC'} NULLS ${nulls ?? 'LAST'}`,
    )
    yield sortBy(
      `NULL reached ${name} ${direction}${nulls ? ` NULLS ${nulls}` : ''}`,
      `${direction} NULLS ${nulls === 'FIRST' ? 'LAST' : 'FIRST'}`,
    )
  }
}
