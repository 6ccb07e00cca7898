import type { Case } from '../../../core/case.js'
import { type Plan, statementsOf } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import { splitTexts } from '../../../sql/split.js'

/**
 * Returns a filter that rejects candidates which send DuckDB's translation of a statement to PostgreSQL. There it means
 * something else, so the reduced case would fail even after the bug is fixed. Generated cases are not translations.
 */
export function createDialectFilter(
  { header, plan }: Case,
  profile: Pick<Profile, 'sql'>,
): (candidate: Plan) => boolean {
  if (profile.sql !== 'postgres' || header.from) return () => true
  const onlyForDuckDB = new Set(statementsOf(plan).flatMap(({ sql }) => splitTexts(sql)))
  for (const text of findPostgresTexts(plan)) onlyForDuckDB.delete(text)
  return (candidate) =>
    onlyForDuckDB.size === 0 ||
    !findPostgresTexts(candidate).some((text) => onlyForDuckDB.has(text))
}

function findPostgresTexts(plan: Plan): readonly string[] {
  return statementsOf(plan).flatMap(({ sql, postgres = sql }) => splitTexts(postgres))
}
