import type { Observation } from '../../../cases/features/reading.js'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import { INERT } from '../../../cases/import/skips.js'
import { describeOutcome } from '../../../compare/describe.js'
import { clip, firstLine } from '../../../core/clip.js'
import { isNotSent, type Outcome } from '../../../core/outcome.js'
import { createMasker } from '../../../report/mask.js'
import { readPaths } from '../../../sql/read-paths.js'
import { isUnparsedReason } from '../../../targets/containment/containment.js'
import type { ObservedCase } from './feature-index.js'

/** A statement that did not do what it was written for, so its features are unknown. */
export interface Gap {
  readonly stepIndex: number
  readonly line: number
  readonly kind: 'not-run' | 'missing-file' | 'missing-object'
  readonly outcome: Outcome | undefined
  /** The lowercase name of the missing object. */
  readonly name?: string
}

/** Lists the statements that were withheld, not reached or timed out, or that lack a file or object unexpectedly. */
export function findGaps(
  { case: { plan }, lines, sources }: LoadedCase,
  { records }: Observation,
): readonly Gap[] {
  return plan.steps.flatMap((step, stepIndex): readonly Gap[] => {
    const source = sources?.[stepIndex]
    if (step.kind !== 'statement' || (sources && !source)) return []
    const { sql, expect = 'ok' } = step.statement
    const outcome = records[stepIndex]?.outcomes.at(-1)
    const place = { stepIndex, outcome, line: lines?.[stepIndex] ?? stepIndex + 1 }
    const mayFail = expect !== 'ok' || source?.mayFail
    if (outcome?.kind === 'error' && !mayFail) {
      const { errorClass, message } = outcome
      if ((errorClass === 'io' || errorClass === 'not-sent') && readPaths(sql).length > 0)
        return [{ ...place, kind: 'missing-file' }]
      const name = /with name "?(.+?)"? does not exist/.exec(message)?.[1]?.toLowerCase()
      if (name !== undefined || /does not exist|extension/.test(message))
        return [{ ...place, kind: 'missing-object', name }]
    }
    // No server would get the syntax error that the case asks for.
    if (mayFail && isNotSent(outcome) && isUnparsedReason(outcome.message)) return []
    return hasRun(outcome) ? [] : [{ ...place, kind: 'not-run' }]
  })
}

const REASON_LENGTH_MAX = 160

/** Says why the statement could not run. An error may quote a secret, and this text is stored in the index. */
export function explainGap({ outcome }: Gap): string {
  const reason = outcome?.kind === 'error' ? outcome.message : describeOutcome(outcome)
  return clip(firstLine(createMasker([])(reason)), REASON_LENGTH_MAX)
}

/** A crash is a feature like any other. */
function hasRun(outcome: Outcome | undefined): boolean {
  if (outcome?.kind === 'unknown') return outcome.reason === 'crash'
  return outcome !== undefined && !isNotSent(outcome)
}

/** Finds a statement that the reader skipped and that may have features. */
export function findSkippedStatement({
  skipped,
}: LoadedCase): Pick<ObservedCase, 'gapLine' | 'gapReason'> | undefined {
  const inert: readonly string[] = Object.values(INERT)
  const first = skipped.find(({ unit, reason }) => unit === 'statement' && !inert.includes(reason))
  return first && { gapLine: first.places[0]?.line ?? 1, gapReason: first.reason }
}
