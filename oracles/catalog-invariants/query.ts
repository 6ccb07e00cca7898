import type { CatalogState } from './catalogs.js'
import type { Invariant } from './invariant.js'
import { buildWithClause } from './relations.js'

/** The maximum number of violations that one check returns. */
const ROWS_MAX = 200

export function buildInvariantQuery(
  invariants: readonly Invariant[],
  { prefix, spec }: Pick<CatalogState, 'prefix' | 'spec'>,
): string {
  const arms = invariants.map(
    ({ id, sql }) =>
      `SELECT '${id}' AS invariant, v.snapshot, v.detail FROM (\n${sql}\n) v(snapshot, detail)`,
  )
  const all = arms.length === 1 ? (arms[0] ?? '') : buildViolationUnion(arms)
  const by = arms.length === 1 ? 'v.snapshot, v.detail' : 'invariant, snapshot, detail'
  const body = `${all}\nORDER BY ${by} LIMIT ${ROWS_MAX}`
  return (buildWithClause(body, spec) + body).replaceAll('{M}', prefix)
}

function buildViolationUnion(arms: readonly string[]): string {
  return `SELECT invariant, snapshot, detail FROM (\n${arms.join('\nUNION ALL\n')}\n) w`
}
