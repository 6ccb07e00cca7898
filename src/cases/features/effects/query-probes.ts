import { readDdl } from '../../../sql/ddl/read-ddl.js'
import { readEffects } from '../../../sql/effects.js'
import { SqlText } from '../../../sql/sql-text.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import type { FunctionNames } from '../reading.js'
import { listClauseProbes } from './clause-probes.js'
import { listNullProbes } from './null-probes.js'
import type { Probe } from './probe.js'

/** Yields the probes for every clause and operand of a query, including those in its subqueries. */
export function* listProbes(query: string, functions: FunctionNames): Generator<Probe> {
  const sql = new SqlText(query)
  // A recursion may end only because of one of its clauses.
  const safe = sql.has('RECURSIVE') ? new Set(sql.listTopLevel()) : undefined
  for (const at of sql.tokens.keys()) {
    if (safe?.has(at) ?? true) yield* listClauseProbes(sql, at)
    yield* listNullProbes(sql, at, functions)
  }
}

/** The query for the rows that a statement returns, inserts or changes. Undefined if there is none that can be repeated. */
export function extractQuery(text: string): string | undefined {
  const kind = statementKind(text)
  const { writes, writesAnything } = readEffects(text)
  if (writesAnything || writes.length > (kind === 'SELECT' ? 0 : 1)) return undefined
  if (kind === 'SELECT') return text
  if (kind === 'CREATE TABLE') return readDdl(text)?.query
  const target = readTarget(text)
  if (!target) return undefined
  const sql = new SqlText(text)
  const outer = sql.listTopLevel()
  const find = (...phrases: readonly string[]): number =>
    outer.find(
      (at) =>
        at >= target.end &&
        sql.word(at - 1) !== 'DISTINCT' &&
        phrases.some((one) => sql.isAt(at, one)),
    ) ?? sql.tokens.length
  const ctes = sql.slice(
    0,
    outer.find((at) => sql.word(at) === kind),
  )
  const end = find('ON CONFLICT', 'RETURNING')
  if (kind === 'INSERT')
    return `${ctes} ${sql.slice(find('SELECT', 'WITH', 'FROM', 'VALUES'), end)}`
  if (kind !== 'UPDATE' && kind !== 'DELETE') return undefined
  const [where, others] = [find('WHERE', 'RETURNING'), find('FROM', 'USING', 'WHERE', 'RETURNING')]
  const set = Math.min(find('SET'), others)
  const values =
    set < others ? sql.split(set + 1, others).map((one) => one.slice(one.find('=') + 1)) : []
  const items = ['*', ...values.filter((value) => value.toUpperCase() !== 'DEFAULT')]
  const tables = [
    sql.slice(target.start, set),
    ...(others < where ? [sql.slice(others + 1, where)] : []),
  ]
  return `${ctes} SELECT ${items.join(', ')} FROM ${tables.join(', ')} ${where < end ? sql.slice(where, end) : ''}`
}
