import { printActualValue } from '../../../compare/rows/missing-values.js'
import type { MissingValue } from '../../../core/assertion.js'
import { shortHash } from '../../../core/short-hash.js'
import { describeMismatch } from '../../../report/headline/describe-mismatch.js'
import {
  type CheckFailure,
  type CheckLocation,
  type CheckResult,
  type CheckResults,
  isDependent,
} from './check-result.js'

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
  /** Hashes of a column's wrong values, which tell a partial fix from new wrong data. */
  readonly values?: readonly string[]
  /** For a table whose wrong rows vary: the columns that may be wrong, each with a hash if its values do not vary. */
  readonly parts?: ReadonlyMap<string, string | undefined>
  /** Set if the check was read from a file of format 1 or 2, whose release compared less. */
  readonly isOlderFormat?: true
  /** The ways in which the check failed. Undefined in a file of format 1. */
  readonly symptoms?: readonly string[]
  /** For an error that passed: the subject's SQLSTATE. It never affects a verdict. */
  readonly sqlstate?: string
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
    const sqlstate = results[0]?.sqlstate?.match(/^\w+$/)?.[0]
    return { section, name, status: isStable ? 'pass' : 'optional', ...(sqlstate && { sqlstate }) }
  }
  const positions = new Set(
    failures.flatMap(({ missing = [] }) => missing.map(({ position }) => position)),
  )
  const isStable =
    failures.length === results.length &&
    failures.every(({ missing = [] }) => missing.length === positions.size)
  // One occurrence of an unstable failure does not show whether its wrong result varies.
  const isRepeated =
    new Set(failures.map(digestFailure)).size === 1 && (isStable || failures.length > 1)
  const values = [
    ...new Set(isRepeated && positions.size > 1 ? first.missing?.map(digestValue) : []),
  ]
  return {
    section,
    name,
    status: isStable ? 'fail' : 'unstable',
    ...(positions.size > 0 && { positions: [...positions].sort((a, b) => a - b) }),
    ...(isRepeated && { digest: digestFailure(first) }),
    ...(values.length > 0 && values.length <= VALUES_MAX && { values: values.sort() }),
    ...(!isRepeated && combineParts(failures)),
    symptoms: [...new Set(failures.flatMap(({ symptoms }) => symptoms))].sort(),
    note: describeFailure(first),
  }
}

function combineParts(failures: readonly CheckFailure[]): Pick<Expectation, 'parts'> {
  const parts = new Map<string, string | undefined>()
  for (const [name, hash] of failures.flatMap((one) => [...(one.parts ?? [])])) {
    const isRepeated = failures.length > 1 && failures.every((one) => one.parts?.get(name) === hash)
    parts.set(name, (isRepeated && hash) || undefined)
  }
  return parts.size > 0 ? { parts } : {}
}

export function isOlderFormat(expectations: Expectations): boolean {
  return expectations.values().next().value?.isOlderFormat === true
}

const DIGEST_LENGTH = 8
const VALUE_DIGEST_LENGTH = 4
const VALUES_MAX = 64

export function digestValue(value: MissingValue): string {
  return shortHash(hideScopeNames(printActualValue(value)), VALUE_DIGEST_LENGTH)
}

export function digestFailure({ observed }: CheckFailure): string {
  return shortHash(hideScopeNames(observed), DIGEST_LENGTH)
}

/** Every execution has its own schema name, which can appear in values and error messages. */
function hideScopeNames(text: string): string {
  return text.replaceAll(/goldeneye_\w+/g, 'goldeneye_…')
}

/** Example: `Wrong INTEGER value: expected 0, got NULL`. A suite stores no address. */
export function describeFailure({ mismatch }: Pick<CheckFailure, 'mismatch'>): string {
  const nodes = mismatch.facts?.nodes ?? []
  const text = hideScopeNames(describeMismatch(mismatch))
  return nodes
    .filter((node) => /:\d+$/.test(node))
    .reduce((rest, node) => rest.replaceAll(node, 'a node'), text)
}
