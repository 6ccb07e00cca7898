import { printActualValue } from '../../../compare/rows/missing-values.js'
import type { MissingValue } from '../../../core/assertion.js'
import { shortHash } from '../../../core/short-hash.js'
import { describeMismatch } from '../../../report/headline/describe-mismatch.js'
import type { Masker } from '../../../report/mask.js'
import type { FailureRate } from '../../../triage/confirm/reruns.js'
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
  /** For an unstable check: how often it failed. */
  readonly rate?: FailureRate
  /** The line lacks details of its failure, so a failure that differs from it may still be the recorded one. */
  readonly isIncomplete?: true
  /** The ways in which the check failed, if they are known. */
  readonly symptoms?: readonly string[]
  /** For an error that passed: the subject's SQLSTATE. It never affects a verdict. */
  readonly sqlstate?: string
  /** A hash of an answer that only the server can give, if it was the same in every run. */
  readonly snapshot?: string
  /** A description for reviewers. It never affects a verdict. */
  readonly note?: string
}

/** The expectations for one case, by `formatCheckId`. */
export type Expectations = ReadonlyMap<string, Expectation>

export interface Recording {
  readonly expectations: Expectations
  /** The recording predates some of the current checks. */
  readonly isOutdated?: boolean
}

/** Combines repeated runs of one case into its expectations. */
export function recordExpectations(runs: readonly CheckResults[]): Expectations {
  return combineRuns(runs.map(summarizeResults))
}

/** Keeps what a recording needs of one run: hashes in place of the wrong results. */
export function summarizeResults(results: CheckResults): Expectations {
  return new Map([...results].map(([id, result]) => [id, summarizeResult(result)]))
}

function summarizeResult({ section, name, sqlstate, snapshot, failure }: CheckResult): Expectation {
  if (snapshot) return { section, name, status: 'pass', snapshot }
  if (!failure) return { section, name, status: 'pass', sqlstate: sqlstate?.match(/^\w+$/)?.[0] }
  const { missing = [], parts, symptoms } = failure
  const values = [...new Set(missing.map(digestValue))].sort()
  return {
    section,
    name,
    status: 'fail',
    parts,
    symptoms,
    ...(missing.length > 0 && {
      positions: sortPositions(missing.map(({ position }) => position)),
    }),
    ...(missing.length > 1 && values.length <= VALUES_MAX && { values }),
    digest: digestFailure(failure),
    note: describeFailure(failure),
  }
}

/** Combines the results of `summarizeResults` for repeated runs of one case. */
export function combineRuns(runs: readonly Expectations[]): Expectations {
  const checks = new Map(runs.flatMap((run) => [...run]))
  return new Map(
    [...checks].map(([id, check]) => [
      id,
      combineChecks(
        check,
        runs.map((run) => run.get(id)),
      ),
    ]),
  )
}

function combineChecks(
  { section, name }: CheckLocation,
  results: readonly (Expectation | undefined)[],
): Expectation {
  const failures = results.flatMap((result) => (result?.status === 'fail' ? result : []))
  const [first] = failures
  if (!first) {
    const isStable = !results.includes(undefined) || isDependent({ section, name })
    const sqlstate = results[0]?.sqlstate
    const snapshot = results[0]?.snapshot
    const isRepeated = results.length > 1 && results.every((one) => one?.snapshot === snapshot)
    return {
      section,
      name,
      status: isStable ? 'pass' : 'optional',
      ...(sqlstate && { sqlstate }),
      ...(snapshot && isRepeated && { snapshot }),
    }
  }
  const positions = sortPositions(failures.flatMap((one) => one.positions ?? []))
  const isStable =
    failures.length === results.length &&
    failures.every((one) => (one.positions?.length ?? 0) === positions.length)
  // One occurrence of an unstable failure does not show whether its wrong result varies.
  const isRepeated =
    failures.every(({ digest }) => digest === first.digest) && (isStable || failures.length > 1)
  return {
    section,
    name,
    status: isStable ? 'fail' : 'unstable',
    ...(!isStable && { rate: { failed: failures.length, runs: results.length } }),
    ...(positions.length > 0 && { positions }),
    ...(isRepeated ? { digest: first.digest } : combineParts(failures)),
    ...(isRepeated && first.values && { values: first.values }),
    symptoms: [...new Set(failures.flatMap(({ symptoms = [] }) => symptoms))].sort(),
    note: first.note,
  }
}

function sortPositions(positions: readonly number[]): readonly number[] {
  return [...new Set(positions)].sort((a, b) => a - b)
}

function combineParts(failures: readonly Expectation[]): Pick<Expectation, 'parts'> {
  const parts = new Map<string, string | undefined>()
  for (const [name, hash] of failures.flatMap((one) => [...(one.parts ?? [])])) {
    const isRepeated = failures.length > 1 && failures.every((one) => one.parts?.get(name) === hash)
    parts.set(name, (isRepeated && hash) || undefined)
  }
  return parts.size > 0 ? { parts } : {}
}

export function maskNotes(expectations: Expectations, mask: Masker): Expectations {
  return new Map(
    [...expectations].map(([id, one]) => [id, { ...one, note: one.note && mask(one.note) }]),
  )
}

const DIGEST_LENGTH = 8
const VALUE_DIGEST_LENGTH = 4
const VALUES_MAX = 64

export function digestValue(value: MissingValue): string {
  return shortHash(hideScopeNames(printActualValue(value)), VALUE_DIGEST_LENGTH)
}

export function digestFailure({ observed }: CheckFailure): string {
  return digestText(observed)
}

export function digestText(text: string): string {
  return shortHash(hideScopeNames(text), DIGEST_LENGTH)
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
    .replace(/^Nodes a node and a node\b/, 'Two nodes')
    .replace(/^Node a node\b/, 'A node')
}
