import type { Reply } from '../core/outcome.js'
import type { Statement } from '../core/statement.js'
import { changesNothing } from '../sql/effects.js'
import { getTokenEnd } from '../sql/lexer.js'
import { dropOriginal } from '../sql/original.js'
import { placedTokens } from '../sql/query-tokens.js'
import { listStatementKinds } from '../sql/statement-kind.js'

/** For an UPDATE with FROM: a query for the number of rows that have a match, and for the most matches of a row. */
export function buildMatchCount(update: Statement): Statement | undefined {
  const { sql, params } = dropOriginal(update)
  if (listStatementKinds(sql).join() !== 'UPDATE') return undefined
  const tokens = placedTokens(sql).filter(({ depth, text }) => depth === 0 && text !== ';')
  const [verb, set, from, returning] = ['UPDATE', 'SET', 'FROM', 'RETURNING'].map((wanted) =>
    tokens.find(({ word }, at) => word === wanted && tokens[at - 1]?.word !== 'DISTINCT'),
  )
  if (!verb || !set || !from || from.start > (returning?.start ?? Infinity)) return undefined
  const sources = sql.slice(from.start, returning?.start ?? getTokenEnd(tokens.at(-1)))
  // DuckDB rejects a parameter that the text does not use.
  const unused = params.map((_, at) => `, $${at + 1}`).join('')
  const matches = `SELECT (SELECT count(*) ${sources}\n) AS n${unused} FROM ${sql.slice(getTokenEnd(verb), set.start)}`
  const query = `${sql.slice(0, verb.start)} SELECT count(*), max(n) FROM (${matches}) WHERE n > 0`
  const delivery = params.length > 0 ? 'extended' : 'simple'
  return changesNothing(query) ? { sql: query, params, delivery } : undefined
}

/** DuckDB counts and returns an updated row once for each match, and PostgreSQL only once. */
export async function countUpdatedRowsOnce(
  update: Statement,
  counted: Reply,
  send: (one: Statement) => Promise<Reply>,
): Promise<Reply> {
  const [result] = counted.outcomes
  if (result?.kind !== 'rows') return counted.status === 'E' ? counted : send(update)
  const [affected = 0, most = 0] = result.rows[0]?.map(Number) ?? []
  if (most < 2) return send(update)
  if (placedTokens(update.sql).some(({ word }) => word === 'RETURNING')) {
    const message = 'DuckDB would return an updated row once for each of its matches in FROM'
    return {
      outcomes: [{ kind: 'error', errorClass: 'not-sent', message }],
      status: counted.status,
    }
  }
  const reply = await send(update)
  const outcomes = reply.outcomes.map((one) => (one.kind === 'done' ? { ...one, affected } : one))
  return { ...reply, outcomes }
}
