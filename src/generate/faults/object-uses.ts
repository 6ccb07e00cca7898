import type { Step } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import { PlanTracker } from '../storage/plan-tracker.js'
import { isCheck, readSql } from './split-script.js'

/** Clear of the keys that a combination inserts itself. */
const KEY_STEP = 500

/** Writes to each table that a combination leaves behind. These steps can be repeated. */
export function listTableWrites(steps: readonly Step[]): readonly Step[] {
  const tracker = new PlanTracker()
  for (const step of steps) tracker.follow(step)
  const statements = steps.flatMap((step) => (step.kind === 'statement' ? step.statement : []))
  const texts = statements.map(({ sql }) => sql)
  const details = {
    combination: statements[0]?.combination,
    ...(statements.some(({ mayReject }) => mayReject) && { mayReject: true as const }),
  }
  return [...tracker.tables.values()].map((table) => ({
    kind: 'statement',
    session: 'a',
    statement: { ...statement(printWrite(table, texts)), ...details },
  }))
}

/** The queries and forbidden writes that can be repeated. A server may skip a sequence's values after a crash. */
export function listRepeatableChecks(steps: readonly Step[]): readonly Step[] {
  return steps.filter((step) => isCheck([step]) && !readSql(step).includes('nextval'))
}

/** To apply an UPDATE, a node has to know the table's current columns, and to find the row. */
function printWrite(table: string, texts: readonly string[]): string {
  const origin = texts.find((sql) => sql.includes(table)) ?? ''
  const hasKey =
    /\bk\b|RENAME TO/.test(origin) && !texts.some((sql) => sql.includes('RENAME COLUMN k'))
  return hasKey
    ? `UPDATE ${table} SET k = k + ${KEY_STEP} WHERE k = (SELECT max(k) FROM ${table})`
    : `INSERT INTO ${table} DEFAULT VALUES`
}
