/**
 * Expectation files of format 1 were recorded when one failure could hide others. Their failures
 * have no symptoms, which is how they are recognized.
 */
import { NODE_ORACLE } from '../verdict.js'

interface Check {
  readonly section: string
  readonly name: string
}

interface StoredCheck extends Check {
  readonly status: string
  readonly symptoms?: readonly string[]
}

export function isFormat1Failure({ status, symptoms }: StoredCheck): boolean {
  return (status === 'fail' || status === 'unstable') && symptoms === undefined
}

/** These oracles already reported each failing step. */
const STEPWISE_SECTIONS = /^oracle (?:wire|introspection|robustness|server-log|tenant-isolation)$/
const ENDED_THE_SEARCH = /^protocol\/(?:protocol-violation|sqlstate-missing)/

/**
 * Whether format 1 could not have recorded a failing check, because one of its recorded failures
 * hid it. `isEarlier` says whether a recorded check fails now and is listed before this one.
 */
export function wasHiddenInFormat1(
  check: Check,
  recorded: readonly Check[],
  isEarlier: (other: Check) => boolean,
): boolean {
  const { section, name } = check
  // Diverging nodes were a failure of the `state` oracle.
  if (section === `oracle ${NODE_ORACLE}`)
    return recorded.some((one) => /^(?:oracle )?state$/.test(one.section))
  if (name.startsWith('other:')) return recorded.some((one) => getStep(one) === getStep(check))
  if (
    section.startsWith('step ') &&
    recorded.some(
      (one) => one.name === 'protocol' && getStep(one) === getStep(check) && isEarlier(one),
    )
  )
    return true
  const own = recorded.filter((one) => one.section === section)
  // Nothing else was compared in a result with the wrong number of columns.
  if (!section.startsWith('oracle '))
    return own.some((one) => one.name === 'columns' && isEarlier(one))
  const hides = (one: Check): boolean =>
    !STEPWISE_SECTIONS.test(section) ||
    ENDED_THE_SEARCH.test(one.name) ||
    getStep(one) === getStep(check)
  return own.some((one) => isEarlier(one) && hides(one))
}

function getStep({ section, name }: Check): string | undefined {
  return /\bstep[ -](\d+)/.exec(`${section} ${name}`)?.[1]
}
