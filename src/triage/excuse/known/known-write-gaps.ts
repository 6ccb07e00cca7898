import { compareWithReference } from '../../../compare/state-mismatch.js'
import { buildGap, buildStepGap, type Gap } from '../../../core/gap.js'
import { isDataMismatch } from '../../../core/severity.js'
import { mismatchesIn } from '../../../core/verdict.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { EventBody } from '../../../report/events.js'
import type { KnownDifferences } from './known-differences.js'

const BECAUSE = 'a known wrong write (after=) accepts whatever rows it leaves'

/**
 * Lists the wrong tables and results of a case in which a known write was accepted. A new bug in
 * that write would be accepted too, so they count as not compared.
 */
export function listKnownWriteGaps(
  { evidence, verdicts }: Trial,
  events: readonly EventBody[],
  known: KnownDifferences,
): readonly Gap[] {
  const names = [...known.writes.keys()].map(({ name }) => name)
  if (!events.some((event) => event.type === 'known-matched' && names.includes(event.name)))
    return []
  const results = verdicts
    .flatMap(({ verdict }) => mismatchesIn(verdict))
    .flatMap(({ mismatch, stepIndex }) =>
      isDataMismatch(mismatch) && stepIndex !== undefined
        ? [buildStepGap('known', stepIndex, BECAUSE)]
        : [],
    )
  const tables = compareWithReference(evidence)?.keys ?? []
  return [...results, ...tables.map((key) => buildGap('known', 'statement', key, BECAUSE))]
}
