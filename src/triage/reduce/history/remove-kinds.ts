import type { Step } from '../../../core/plan.js'
import { readEffects } from '../../../sql/effects.js'
import { splitTexts } from '../../../sql/split.js'
import { controlsTransaction, isRead, statementKind } from '../../../sql/statement-kind.js'
import type { Search } from '../plans/search.js'
import { getStepSql } from '../plans/transactions.js'

/**
 * Tries a history without all steps of one kind, the most frequent kind first. A bug needs few kinds, but their
 * steps are spread so widely that most stretches have one. The last `tailLength` steps stay.
 */
export async function removeKinds(search: Search, tailLength: number): Promise<void> {
  const { steps } = search.plan
  const groups = [...Map.groupBy(steps.slice(0, steps.length - tailLength), nameKind).values()]
  for (const group of groups.sort((one, other) => other.length - one.length))
    if (group.length > 1)
      await search.firstSteps([search.plan.steps.filter((one) => !group.includes(one))])
}

/** Statements that are only valid together have the same name. */
function nameKind(step: Step): string {
  const sql = splitTexts(getStepSql(step)).find((text) => !isRead(text)) ?? ''
  const kind = statementKind(sql)
  if (controlsTransaction(kind)) return 'BEGIN'
  if (kind === 'EXECUTE' || kind === 'DEALLOCATE') return 'PREPARE'
  return readEffects(sql).writes[0]?.renamed ? 'RENAME' : kind
}
