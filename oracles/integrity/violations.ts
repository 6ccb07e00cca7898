import { distinctBy, type Plan, questionText, volatileCall } from '../../src/building-blocks.js'
import { type Constraint, hasCollations } from './catalog.js'

export const ORACLE = 'constraints'

/** One query for all constraints of a table. Each row has the index of a violated constraint, and a count. */
export interface TableQuery {
  readonly table: string
  readonly constraints: readonly Constraint[]
  readonly sql: string
}

/** A CHECK that calls now() or random() only had to hold when its row was written. */
export function isVolatile({ kind, terms }: Constraint): boolean {
  return kind === 'check' && volatileCall(terms.join()) !== undefined
}

export function buildTableQueries(plan: Plan, all: readonly Constraint[]): readonly TableQuery[] {
  const isCollated = hasCollations(plan)
  const stable = all.filter((one) => !isVolatile(one))
  return [...Map.groupBy(stable, ({ table }) => table)].map(([table, listed]) => {
    const merged = mergeNotNull(isCollated ? listed.map(compareBytes) : listed)
    const constraints = distinctBy(merged, countViolations)
    const parts = constraints.map((one, at) => `SELECT ${at} AS id, ${countViolations(one)}`)
    return { table, constraints, sql: parts.join('\nUNION ALL ') }
  })
}

/** The query that shows a violation in a case file. */
export function buildCaseQuery(constraint: Constraint): string {
  return questionText(
    { oracle: ORACLE, rule: constraint.kind },
    ['Returns a row only if the constraint is violated.'],
    `SELECT ${countViolations(constraint)}`,
  )
}

/** DuckDB's keys ignore collations, but GROUP BY does not. */
function compareBytes(constraint: Constraint): Constraint {
  const terms = constraint.terms.map((term) => `(CAST(${term} AS VARCHAR) COLLATE "C")`)
  return constraint.kind === 'unique' ? { ...constraint, terms } : constraint
}

function mergeNotNull(constraints: readonly Constraint[]): readonly Constraint[] {
  const columns = constraints.flatMap(({ kind, terms }) => (kind === 'not-null' ? terms : []))
  const terms = [...new Set(columns)]
  return constraints.map((one) => (one.kind === 'not-null' ? { ...one, terms } : one))
}

function countViolations(constraint: Constraint): string {
  return `count(*) AS violations FROM ${buildViolations(constraint)} HAVING count(*) > 0`
}

function buildViolations({ kind, table, terms, parent }: Constraint): string {
  if (kind === 'check') return `${table} WHERE NOT (${terms[0]})`
  if (kind === 'not-null')
    return `${table} WHERE ${terms.map((term) => `${term} IS NULL`).join(' OR ')}`
  const present = terms.map((term) => `${term} IS NOT NULL`).join(' AND ')
  if (!parent)
    return `(SELECT 1 FROM ${table} WHERE ${present} GROUP BY ${terms.join(', ')} HAVING count(*) > 1) AS duplicates`
  const matches = terms
    .map((term, at) => `parent.${parent.terms[at]} = child.${term}`)
    .join(' AND ')
  return `${table} AS child WHERE ${present} AND NOT EXISTS (SELECT 1 FROM ${parent.table} AS parent WHERE ${matches})`
}
