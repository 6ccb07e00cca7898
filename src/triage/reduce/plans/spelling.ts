import { mapStatements, type Plan, statementAt } from '../../../core/plan.js'
import { applySpellings } from '../../../sql/spelling.js'
import type { Search } from './search.js'
import { minimizeByChunks } from './sweep.js'

/** Removes the spellings that the mismatch does not need, and writes the others into the SQL. */
export async function reduceSpelling(search: Search): Promise<void> {
  const { plan } = search
  const all = plan.steps.flatMap((_, at) =>
    (statementAt(plan, at)?.spelling ?? []).map((style) => ({ at, style })),
  )
  const keep = (kept: Readonly<typeof all>): Plan =>
    mapStatements(plan, ({ spelling: _, ...plain }, at) => {
      const spelling = kept.filter((one) => one.at === at).map(({ style }) => style)
      return spelling.length > 0 ? { ...plain, spelling } : plain
    })
  if (all.length === 0 || (await search.attempt(keep([])))) return
  await minimizeByChunks(search, all, keep)
  await search.attempt(applySpellings(search.plan))
}
