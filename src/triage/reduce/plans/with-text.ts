import { mapStatements, type Plan, statementAt } from '../../../core/plan.js'
import type { Statement } from '../../../core/statement.js'
import { tokenize } from '../../../sql/lexer.js'
import { replaceNumbered } from '../../../sql/parameters.js'

/**
 * Replaces a step's SQL, also in the steps that send the same statement in other protocol modes.
 * Returns undefined if it has a PostgreSQL variant.
 */
export function replaceStepSql(
  plan: Plan,
  stepIndex: number,
  sql: string | undefined,
): Plan | undefined {
  const { same, sql: before, postgres } = statementAt(plan, stepIndex) ?? {}
  if (before === undefined || postgres !== undefined || !sql) return undefined
  const isSame = (one: Statement) => same !== undefined && one.same === same && one.sql === before
  return mapStatements(
    plan,
    (one, at) => (at === stepIndex || isSame(one)) && replaceSqlAndPruneParams(one, sql),
  )
}

const NUMBERED = /^\$\d+$/

/** Replaces a statement's SQL, dropping the parameters that are no longer used and renumbering the rest. */
export function replaceSqlAndPruneParams(statement: Statement, sql: string): Statement {
  const { params } = statement
  if (params.length === 0) return { ...statement, sql }
  const parameters = tokenize(sql).filter(({ kind }) => kind === 'parameter')
  // The meaning of `?` depends on the parameters before it, so do not renumber.
  if (parameters.some(({ text }) => !NUMBERED.test(text))) return { ...statement, sql }
  const named = parameters.map(({ text }) => Number(text.slice(1)))
  const kept = params.flatMap((_, index) => (named.includes(index + 1) ? [index + 1] : []))
  if (kept.length === params.length) return { ...statement, sql }
  return {
    ...statement,
    sql: replaceNumbered(sql, (number) => `$${kept.indexOf(number) + 1}`),
    params: kept.flatMap((number) => params[number - 1] ?? []),
  }
}
