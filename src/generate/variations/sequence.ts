import { type Plan, type Step, statementAt, statementsOf } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import { splitStatements } from '../../sql/split.js'
import { changesRows } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import { NAMES_VOLATILE_COLUMN } from '../combinations/listed-plan.js'
import { classifyStatement, type Surroundings, type Variation } from './variation.js'

type Rule = Pick<Variation, 'depth' | 'apply' | 'remove'>

/** A sequence keeps the values that a failed or undone statement drew, but only on its own node. */
const DRAWS_FROM_SEQUENCE = /nextval|\bSEQUENCE\b|\bSERIAL\b/i

/** Without its table, the rest of a case would only fail. */
export const leaveOut: Rule = {
  depth: 'effect',
  apply: (one, around) => {
    const { sql, params, postgres } = one
    const isNeeded = statementKind(sql) === 'CREATE TABLE'
    return isChange(one, around) && !isNeeded && params.length === 0 && !postgres ? one : undefined
  },
}

/** PostgreSQL only warns about a second BEGIN or COMMIT, which DuckDB rejects. */
export const sendTwice: Rule = {
  depth: 'effect',
  apply: (one, around) =>
    isChange(one, around) || /^(?:query|session)$/.test(classifyStatement(one.sql) ?? '')
      ? one
      : undefined,
}

export const rollBack: Rule = {
  depth: 'effect',
  apply: (one) => (one.sql === 'COMMIT' && !one.postgres ? { ...one, sql: 'ROLLBACK' } : undefined),
  remove: (one) => ({ ...one, sql: one.sql.replace(/^ROLLBACK/, 'COMMIT') }),
}

/** PostgreSQL and DuckDB disagree about which schema changes are errors. */
function isChange({ sql }: Statement, { supports }: Surroundings): boolean {
  if (splitStatements(sql).length !== 1) return false
  const isSchemaChange = classifyStatement(sql) === 'schema change'
  return changesRows(statementKind(sql)) || (isSchemaChange && supports('duckdb-types'))
}

/**
 * Lists the steps of each combination, or of a plan without any, if the reference can say what
 * another sequence of them does. With several sessions, one might wait for a lock of the other.
 */
export function listSequences(plan: Plan, { supports }: Surroundings): (readonly number[])[] {
  const indexes = [...plan.steps.keys()].filter((at) => statementAt(plan, at))
  const groups = new Map(Map.groupBy(indexes, (at) => statementAt(plan, at)?.combination?.number))
  if (groups.size > 1 || !supports('duckdb-types')) groups.delete(undefined)
  const drawing = statementsOf(plan)
    .filter(({ sql }) => DRAWS_FROM_SEQUENCE.test(sql))
    .flatMap(({ sql }) => readTarget(sql)?.name ?? [])
  const isPredictable = ({
    sql,
    mayReject,
    waits,
    same,
    compare,
    wire,
    isOriginal,
  }: Statement): boolean =>
    // The translation of an original, such as a FETCH, depends on the statements before it.
    !(mayReject || waits || same || compare || wire || isOriginal) &&
    !DRAWS_FROM_SEQUENCE.test(sql) &&
    !NAMES_VOLATILE_COLUMN.test(sql) &&
    !drawing.some((name) => sql.includes(name))
  return [...groups.values()].filter(
    (own) =>
      new Set(own.map((at) => plan.steps[at]?.session)).size === 1 &&
      own.every((at) => isPredictable(statementAt(plan, at) as Statement)),
  )
}

/** Returns the steps that replace a marked one when its variation is taken back. */
export function restoreSequence(step: Step, name: string): readonly Step[] {
  if (step.kind !== 'statement') return [step]
  if (name === 'twice') return []
  const { varied, combination } = step.statement
  if (name !== 'left-out' || varied?.omitted === undefined) return [step]
  return [
    { ...step, statement: statement(varied.omitted, combination && { combination }) },
    { ...step, statement: { ...step.statement, varied: { names: varied.names } } },
  ]
}
