import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import type { Plan, Step } from '../../../core/plan.js'
import { getSql, hasKind, type Kinds } from '../../../generate/corpus/steps.js'
import { mayChangeRows } from '../../../sql/statement-classes.js'

/** Test files, generated cases and findings are complete, so they are never another file's setup. */
export function isSelfContained({ isTest, case: { header } }: LoadedCase): boolean {
  return isTest === true || header.finding !== undefined || header.from !== undefined
}

/** A file defines a schema if it creates tables, but does not both write and query them. Migrations often insert a few rows. */
export function definesSchema({ steps }: Plan): boolean {
  const has = (kinds: Kinds): boolean => steps.some((step) => hasKind(step, kinds))
  return has(/^CREATE TABLE$/) && !(has(mayChangeRows) && steps.some(isTableQuery))
}

export function isTableQuery(step: Step): boolean {
  return hasKind(step, /^SELECT$/) && /\bFROM\b/i.test(getSql(step))
}
