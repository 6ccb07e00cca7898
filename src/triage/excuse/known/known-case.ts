import type { Case } from '../../../core/case.js'
import type { Known, KnownMatch } from '../../../core/known.js'
import { skeleton } from '../../../sql/skeleton.js'

/** A known difference, as loaded from its case file. */
export interface KnownCase {
  readonly name: string
  readonly file: string
  readonly known: Known
  readonly case: Case
  /** Further match lines, if the stored one has a spelling that is no longer written. */
  readonly spellings?: readonly KnownMatch[]
}

/** Returns the entry once for each of its match lines. */
export function expandSpellings(one: KnownCase): readonly KnownCase[] {
  return [
    one,
    ...(one.spellings ?? []).map((match) => ({ ...one, known: { ...one.known, match } })),
  ]
}

/** Returns the index of the write that `after=` names in a known difference's case. */
export function findAfterStep({ case: { plan }, known: { match } }: KnownCase): number | undefined {
  const at = plan.steps.findLastIndex(
    (step) => step.kind === 'statement' && skeleton(step.statement.sql) === match.after,
  )
  return at < 0 ? undefined : at
}
