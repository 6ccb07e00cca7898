import { clipLine, excerptFirstDifference } from '../model/clip.js'
import { shortHash } from '../model/short-hash.js'
import {
  type CheckFailure,
  type CheckLocation,
  type CheckResult,
  type CheckResults,
  isDependent,
} from './checks/check-result.js'

/** The recorded result of one check. */
export interface Expectation extends CheckLocation {
  /**
   * `unstable`: the check failed in some recorded runs. `optional`: it passed whenever it executed,
   * but did not execute in every run.
   */
  readonly status: 'pass' | 'fail' | 'unstable' | 'optional'
  /** For the values of a column: only these positions may fail. */
  readonly positions?: readonly number[]
  /** A hash of the wrong result. Undefined if the wrong result varies between runs. */
  readonly digest?: string
  /** A description for reviewers. It never affects a verdict. */
  readonly note?: string
}

/** The expectations for one case, by `formatCheckId`. */
export type Expectations = ReadonlyMap<string, Expectation>

/** Combines repeated runs of one case into its expectations. */
export function recordExpectations(runs: readonly CheckResults[]): Expectations {
  const expectations = new Map<string, Expectation>()
  for (const [id, check] of runs.flatMap((run) => [...run]))
    if (!expectations.has(id))
      expectations.set(
        id,
        combineCheckResults(
          check,
          runs.map((run) => run.get(id)),
        ),
      )
  return expectations
}

function combineCheckResults(
  { section, name }: CheckLocation,
  results: readonly (CheckResult | undefined)[],
): Expectation {
  const failures = results.flatMap((result) => result?.failure ?? [])
  const [first] = failures
  if (!first) {
    const isStable = !results.includes(undefined) || isDependent({ section, name })
    return { section, name, status: isStable ? 'pass' : 'optional' }
  }
  const positions = new Set(
    failures.flatMap(({ cells = [] }) => cells.map(({ position }) => position)),
  )
  const isStable =
    failures.length === results.length &&
    failures.every(({ cells = [] }) => cells.length === positions.size)
  const digests = new Set(failures.map(digestFailure))
  return {
    section,
    name,
    status: isStable ? 'fail' : 'unstable',
    ...(positions.size > 0 && { positions: [...positions].sort((a, b) => a - b) }),
    ...(isStable && digests.size === 1 && { digest: digestFailure(first) }),
    note: describeFailure(first),
  }
}

const DIGEST_LENGTH = 8

export function digestFailure({ observed }: CheckFailure): string {
  return shortHash(hideScopeNames(observed), DIGEST_LENGTH)
}

/** Every execution has its own schema name, which can appear in values and error messages. */
function hideScopeNames(text: string): string {
  return text.replaceAll(/goldeneye_\w+/g, 'goldeneye_…')
}

const TITLE_LENGTH_MAX = 160
const VALUE_LENGTH_MAX = 120

/** Example: `Wrong INTEGER value: expected 0, got NULL`. */
export function describeFailure({
  title,
  expected,
  actual,
}: Pick<CheckFailure, 'title' | 'expected' | 'actual'>): string {
  const isLong = Math.max(expected.length, actual.length) > VALUE_LENGTH_MAX
  const { left, right } = isLong
    ? excerptFirstDifference(expected, actual, VALUE_LENGTH_MAX)
    : { left: expected, right: actual }
  const text = `${clipLine(title, TITLE_LENGTH_MAX)}: expected ${left}, got ${right}`
  return hideScopeNames(text).replaceAll('\n', ' / ')
}
