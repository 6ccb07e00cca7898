import { EngineError, type EngineParameter } from '../../../src/lab/engine.js'
import {
  listIdentifiers,
  normalizeIdentifier,
  quoteIdentifier,
} from '../../../src/sql/identifiers.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { type TokenWithDepth, tokenizeWithDepth } from '../../../src/sql/token-depth.js'
import type { Applied, Replicated } from '../mistake.js'
import { findKeyword, locateTable } from '../statements.js'
import { listColumns } from '../tables.js'

const QUERY_STARTS = new Set(['SELECT', 'FROM', 'WITH', 'VALUES', '('])
/** A query with one of these has no fixed row order when it runs in parallel. */
const COMPLEX = new Set(['JOIN', 'UNION', 'EXCEPT', 'INTERSECT', 'GROUP', 'DISTINCT', 'OVER'])

interface Upsert {
  readonly table: string
  /** The quoted names in the column list, if there is one. */
  readonly columns: readonly string[] | undefined
  readonly isByName: boolean
  /** The offsets of the query. */
  readonly start: number
  readonly end: number
}

/** The rows of an upsert from a complex query arrive in reverse, so another row wins a repeated key. */
export async function reverseUpsert(replicated: Replicated): Applied {
  const { sql, parameters, session } = replicated
  const upsert = statementKind(sql) === 'INSERT' ? readUpsert(sql) : undefined
  if (!upsert) return undefined
  const { start, end } = upsert
  const prefix = sql.slice(0, findKeyword(sql, 'INSERT'))
  const query = `(${sql.slice(start, end)}\n)`
  if (!tokenizeWithDepth(prefix + query).some(({ word }) => COMPLEX.has(word))) return undefined
  // The search for repeated keys would advance the sequence.
  if (listIdentifiers(prefix + query).includes('nextval')) return undefined
  const columns = await listColumns(session, upsert.table)
  const key = columns.filter(({ isKey }) => isKey).map(({ name }) => name)
  const names = upsert.columns ?? columns.map(({ name }) => name)
  const given = names.map((name) => normalizeIdentifier(name))
  if (key.length === 0 || !key.every((name) => given.includes(normalizeIdentifier(name))))
    return undefined
  const source = `${query} AS source${upsert.isByName ? '' : `(${names.join(', ')})`}`
  const repeated = `${prefix} SELECT 1 FROM ${source} GROUP BY ${key.join(', ')} HAVING count(*) > 1`
  if (!(await hasRows(replicated, repeated))) return undefined
  const reversed = `SELECT * FROM ${query} ORDER BY row_number() OVER () DESC`
  return session.execute(`${sql.slice(0, start)} ${reversed} ${sql.slice(end)}`, parameters)
}

/** Returns undefined unless the INSERT replaces or updates the rows that it conflicts with. */
function readUpsert(sql: string): Upsert | undefined {
  const target = locateTable(sql, 'INTO')
  const all = tokenizeWithDepth(sql)
  const find = (first: string, second: string): TokenWithDepth | undefined =>
    all.find(({ word, depth }, at) => depth === 0 && word === first && all[at + 1]?.word === second)
  if (!find('OR', 'REPLACE') && !find('DO', 'UPDATE')) return undefined
  let rest = all.filter(({ token }) => token.start >= target.end)
  if (rest[0]?.word === 'AS') rest = rest.slice(2)
  const isByName = rest[0]?.word === 'BY' && rest[1]?.word === 'NAME'
  if (rest[0]?.word === 'BY') rest = rest.slice(2)
  const hasList = rest[0]?.word === '(' && !QUERY_STARTS.has(rest[1]?.word ?? '')
  const first = hasList ? rest.findIndex(({ word }) => word === ')') + 1 : 0
  const start = rest[first]?.token.start ?? sql.length
  const listed = listIdentifiers(sql.slice(rest[0]?.token.start, start)).map(quoteIdentifier)
  const end = find('ON', 'CONFLICT')?.token.start ?? findKeyword(sql, 'RETURNING') ?? sql.length
  const table = sql.slice(target.start, target.end)
  return { table, columns: hasList ? listed : undefined, isByName, start, end }
}

/** Runs a query that uses only some of the statement's parameters. */
async function hasRows({ parameters, session }: Replicated, query: string): Promise<boolean> {
  const used: EngineParameter[] = []
  let renumbered = query
  for (const { token } of tokenizeWithDepth(query).toReversed()) {
    const parameter = /^\$\d+$/.test(token.text) && parameters[Number(token.text.slice(1)) - 1]
    if (!parameter) continue
    if (!used.includes(parameter)) used.push(parameter)
    const rest = renumbered.slice(token.start + token.text.length)
    renumbered = `${renumbered.slice(0, token.start)}$${used.indexOf(parameter) + 1}${rest}`
  }
  try {
    return (await session.execute(`${renumbered} LIMIT 1`, used)).rows.length > 0
  } catch (error) {
    if (!(error instanceof EngineError)) throw error
    return false
  }
}
