import {
  type CheckResult,
  type CheckResults,
  formatCheckId,
  isAnomaly,
  isFatal,
} from './check-result.js'
import type { Expectation, Expectations } from './expectation.js'

/** The checks of a step's outcome. If a protocol violation breaks the response off, their failures are named `other:CODE`. */
const OUTCOME_CHECKS: readonly string[] = ['succeeds', 'outcome']

/**
 * Returns the recorded failure of a step's outcome, if it has another name than this result because
 * only one of the two responses broke off.
 */
function findRenamedFailure(
  result: CheckResult,
  expectations: Expectations,
): Expectation | undefined {
  const { section, name, failure } = result
  if (!failure || expectations.has(formatCheckId(result))) return undefined
  const other = `other:${failure.mismatch.code}`
  const usual = [...OUTCOME_CHECKS, 'error-class']
  const names = name === other ? usual : usual.includes(name) ? [other] : []
  return names
    .map((one) => expectations.get(formatCheckId({ section, name: one })))
    .find((one) => one?.symptoms !== undefined)
}

/** Gives such failures the names that they have now, so that they are compared like any other. */
export function renameFailures(expectations: Expectations, results: CheckResults): Expectations {
  let renamed: Map<string, Expectation> | undefined
  for (const [id, result] of results) {
    const recorded = findRenamedFailure(result, expectations)
    if (!recorded) continue
    renamed ??= new Map(expectations)
    renamed.delete(formatCheckId(recorded))
    // The two checks hash different parts of the response, so only the symptoms are comparable.
    renamed.set(id, { ...recorded, name: result.name, digest: undefined })
  }
  return renamed ?? expectations
}

/** Whether an oracle only repeats a recorded failure of the step's outcome, which it could not see beside a protocol violation. */
export function repeatsRecordedOutcome(
  anomaly: CheckResult,
  expectations: Expectations,
  results: CheckResults,
): boolean {
  const { failure, stepIndex = -1 } = anomaly
  if (!isAnomaly(anomaly) || failure?.mismatch.mismatch !== 'outcome' || isFatal(failure))
    return false
  const toId = (name: string) => formatCheckId({ section: `step ${stepIndex + 1}`, name })
  const hasFailed = (name: string) => expectations.get(toId(name))?.status === 'fail'
  return (
    hasFailed('protocol') &&
    OUTCOME_CHECKS.some((name) => hasFailed(name) && results.get(toId(name))?.failure)
  )
}

/**
 * Whether the recording has no outcome for a step whose violation or rejected protocol mode remains,
 * although the step has one now. The recording then lacks whatever came behind that step.
 */
export function wasCutAtHarmlessFault(expectations: Expectations, results: CheckResults): boolean {
  return results.entries().some(([id, { section, name, failure }]) => {
    if (!failure || (name !== 'protocol' && name !== 'succeeds')) return false
    const ids = [section, `${section}.1`].map((one) =>
      formatCheckId({ section: one, name: 'outcome' }),
    )
    const isNew = ids.some((one) => results.has(one)) && !ids.some((one) => expectations.has(one))
    return isNew && expectations.get(id)?.status === 'fail'
  })
}

/** Whether the recorded response to a step had a violation that left its outcome unread. */
export function wasUnread(stepIndex: number, expectations: Expectations): boolean {
  const section = `step ${stepIndex + 1}`
  const find = (part: string, name: string) =>
    expectations.get(formatCheckId({ section: part, name }))
  return (
    find(section, 'protocol')?.status === 'fail' &&
    !find(section, 'outcome') &&
    !find(`${section}.1`, 'outcome')
  )
}
