import { statementAt } from '../../../core/plan.js'
import { hasCopyFromStdin } from '../../../sql/copy-from-stdin.js'
import { formatCheckId, isFatal, parseStepIndex } from './check-result.js'
import { type Change, isRegression } from './compare.js'
import type { Expectations } from './expectation.js'
import type { CheckedRun } from './run-checks.js'

/**
 * An older suite may have sent a COPY that the guard now withholds. That is a regression only if the server
 * had implemented it. Otherwise the step's own checks are a gap, and so is whatever its failure had disturbed.
 */
export function excuseWithheldSteps(
  changes: readonly Change[],
  expectations: Expectations,
  { trial: { evidence } }: CheckedRun,
): readonly Change[] {
  const hasPassed = (at: number, name: string): boolean =>
    expectations.get(`step ${at + 1} ${name}`)?.status === 'pass'
  const withheld = evidence.subject.records
    .filter(({ rejection }) => rejection === 'withheld')
    .map(({ stepIndex }) => stepIndex)
    .filter((at) => !hasPassed(at, 'succeeds') || !hasPassed(at, 'protocol'))
  const disturbing = withheld.filter((at) => expectations.has(`step ${at + 1} no-crash`))
  if (withheld.length === 0) return changes
  const sections = new Set([...expectations.values()].map(({ section }) => section))
  const loads = disturbing.filter((at) =>
    hasCopyFromStdin(statementAt(evidence.plan, at)?.sql ?? ''),
  )
  return changes.flatMap((change) => {
    const at = parseStepIndex(change) ?? Infinity
    if (withheld.includes(at)) return []
    // The reference had loaded the rows that the server lacked, and now neither side has them.
    const lackedRows =
      loads.some((one) => one < at) && expectations.get(formatCheckId(change))?.status === 'fail'
    // The failure had ended the comparison, or the session.
    const wasMasked = disturbing.some((one) => one < at) && !sections.has(change.section)
    if (!(lackedRows || wasMasked) || isFatal(change.result?.failure)) return change
    return isRegression(change) ? { ...change, kind: 'unrecorded' } : []
  })
}
