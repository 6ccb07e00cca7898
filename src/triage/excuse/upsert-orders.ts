import { mapStatements, type Plan, statementsOf } from '../../core/plan.js'
import { SqlText } from '../../sql/sql-text.js'
import { readTarget } from '../../sql/statement-target.js'
import { applyTextEdits } from '../../sql/text-edits.js'
import { findInsertRowRanges } from '../../sql/values-rows.js'

/** How many rows move from the start to the end. Together, these put each of five rows first. */
const ORDERS = ['reversed', 1, 2, 3] as const
type Order = (typeof ORDERS)[number]

/**
 * An INSERT that ignores conflicts on several keys removes its own colliding rows key by key. With
 * several threads, DuckDB keeps any of them, although a rerun often keeps the same one. Returns the
 * plan with the rows of such statements in other orders, which shows that choice on one thread.
 */
export function listUpsertOrders(plan: Plan): readonly Plan[] {
  const upserts = findUpsertsOnSeveralKeys(plan)
  if (upserts.size === 0) return []
  const printAll = (order: Order): string => [...upserts].map((sql) => reorder(sql, order)).join()
  const distinct = new Map(ORDERS.map((order) => [printAll(order), order]))
  distinct.delete([...upserts].join())
  return [...distinct.values()].map((order) =>
    mapStatements(plan, (one) => upserts.has(one.sql) && { ...one, sql: reorder(one.sql, order) }),
  )
}

/** A table's keys are never counted down, because a DROP may fail or be rolled back. */
function findUpsertsOnSeveralKeys(plan: Plan): ReadonlySet<string> {
  const keyCounts = new Map<string, number>()
  const count = (table: string): number => keyCounts.get(table) ?? 0
  const raise = (table: string, to: number) => keyCounts.set(table, Math.max(count(table), to))
  const upserts = new Set<string>()
  for (const { sql } of statementsOf(plan)) {
    const { head = '', name = '' } = readTarget(sql) ?? {}
    const isInsert = head.includes('INSERT') && count(name) > 1
    if (!isInsert && !/^(?:CREATE|ALTER).* (?:TABLE|UNIQUE INDEX)/.test(head)) continue
    const text = new SqlText(sql)
    const keys = text.tokens.filter((_, at) => /^(?:PRIMARY|UNIQUE)$/.test(text.word(at))).length
    if (isInsert) {
      if (head.includes('OR IGNORE') || text.has('ON CONFLICT DO NOTHING')) upserts.add(sql)
    } else if (head.includes('INDEX')) {
      const table = text.readPath(text.find('ON') + 1).parts.at(-1) ?? ''
      raise(table, count(table) + 1)
    } else if (text.has('RENAME TO')) raise(text.name(text.find('RENAME TO') + 2), count(name))
    else raise(name, head.startsWith('ALTER') ? count(name) + keys : keys)
  }
  return upserts
}

/** The rows of a query are reordered by `followChoices`. */
function reorder(sql: string, order: Order): string {
  const ranges = findInsertRowRanges(sql)
  const rows = ranges.map(({ start, end }) => sql.slice(start, end))
  const moved =
    order === 'reversed' ? rows.toReversed() : [...rows.slice(order), ...rows.slice(0, order)]
  return applyTextEdits(
    sql,
    ranges.map((range, at) => ({ ...range, text: moved[at] ?? '' })),
  )
}
