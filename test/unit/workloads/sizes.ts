import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { listSql, printSql } from './samples.js'

const MIB = 1_048_576

export function countParameters(plan: Plan): number {
  return Math.max(0, ...statementsOf(plan).map(({ params }) => params.length))
}

/** The most UPDATE statements in one query string. */
function countBatched(plan: Plan): number {
  return Math.max(0, ...listSql(plan).map((sql) => sql.split('; UPDATE ').length))
}

/** Whether a literal or a parameter has 1 MiB, give or take a byte. */
export function hasMebibyteValue(plan: Plan): boolean {
  return statementsOf(plan).some(
    ({ sql, params }) =>
      sql.length >= MIB - 1 || params.some(({ text }) => (text?.length ?? 0) >= MIB - 1),
  )
}

/** The sizes that can stall an ordinary server. */
export const EXTREME_SIZES = ['parameters', 'batch', 'rows']

export function listExtremeSizes(plan: Plan): readonly string[] {
  const series = [...printSql(plan).matchAll(/\b(?:range|generate_series)\((?:\d+, )?(\d+)\)/g)]
  return [
    ...(countParameters(plan) > 2000 ? ['parameters'] : []),
    ...(countBatched(plan) > 300 ? ['batch'] : []),
    ...(series.some(([, rows]) => Number(rows) > 200_000) ? ['rows'] : []),
  ]
}
