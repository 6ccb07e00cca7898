import type { Assertion } from '../../core/assertion.js'
import type { Evidence, History, UnrepeatedAnswer } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Column, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { queryShape } from '../../sql/query-shape.js'
import { type PlacedToken, placedTokens } from '../../sql/query-tokens.js'
import { assignsValues } from '../../sql/statement-classes.js'
import { type Difference, describeRows, typeName } from '../describe.js'
import type { Determined } from '../determined/determined.js'
import { mapItemsToColumns } from '../determined/select-items.js'
import { findTieGroups } from '../determined/tie-groups.js'
import { findUnorderedCalls } from '../determined/unordered-calls.js'
import { isClockAt, isRandomAt } from '../determined/volatile.js'
import { hasUnorderedInnerLimit } from '../determined/whole-nondeterminism.js'
import { comparableRows } from '../rows/cells.js'
import {
  describeViolation,
  findViolations,
  getClockRules,
  listInvariants,
  type VaryingRules,
  type Violation,
} from './invariants.js'

/** The start of the names of these assertions, which expectation files store. */
export const VARYING_ASPECT = 'varying'

/** More wrong rows say nothing new, and a case has no more combinations. */
const FAILURES_MAX = 40

/** One result of the reference, and how it is compared. */
export interface ComparedResult {
  readonly sql: string
  readonly rows: Rows
  readonly determined: Determined
  readonly unrepeated: UnrepeatedAnswer | undefined
}

/** Finds the columns that are not compared exactly because they hold a clock or a random value. */
export function findVaryingColumns(
  { sql, rows, determined, unrepeated }: ComparedResult,
  evidence: Pick<Evidence, 'plan' | 'reference'> & { readonly subject?: History },
): VaryingRules | undefined {
  const free = determined.columns?.filter(({ rule }) => rule === 'any') ?? []
  const isReturning = determined.rows === 'count' && !unrepeated?.beyond && returnsVolatile(sql)
  if (!isReturning && (free.length === 0 || !COMPARES_ROWS.includes(determined.rows)))
    return undefined
  const all = [...rows.columns.keys()]
  const called = new Set(listCalledColumns(sql, rows))
  const isVarying = (index: number): boolean =>
    called.has(index) ||
    unrepeated?.columns.includes(index) === true ||
    evidence.plan.volatileColumns?.includes(rows.columns[index]?.name.toLowerCase() ?? '') === true
  const varying = (isReturning ? all : free.map(({ index }) => index).filter(isVarying))
    .map((index) => ({ index, invariants: listInvariants(index, unrepeated?.waived) }))
    .filter(({ invariants }) => invariants.length > 0)
  if (varying.length === 0) return undefined
  const isExact = (at: number): boolean =>
    !determined.columns?.some(({ index, rule }) => index === at && rule !== 'exact')
  return { ...getClockRules(evidence), varying, stable: isReturning ? [] : all.filter(isExact) }
}

const COMPARES_ROWS: readonly Determined['rows'][] = ['ordered', 'ties', 'bag']

type Tokens = readonly PlacedToken[]

/** Whether a write stores a volatile value, so that any column of its RETURNING may vary. */
function returnsVolatile(sql: string): boolean {
  const tokens = placedTokens(sql)
  return assignsValues(tokens[0]?.word ?? '') && hasOnlyVolatileCalls(tokens)
}

function listCalledColumns(sql: string, { columns }: Rows): readonly number[] {
  const { arms, distinct } = queryShape(sql)
  if (typeof distinct !== 'string') return []
  return arms.flatMap((items = []) => {
    const places = mapItemsToColumns(items, columns.length)
    return items.flatMap((item, at) => (hasOnlyVolatileCalls(item) ? (places?.[at] ?? []) : []))
  })
}

/** A value that also depends on the order of rows may be NULL on only one side. */
function hasOnlyVolatileCalls(tokens: Tokens): boolean {
  const isCall = (_: unknown, at: number): boolean =>
    isClockAt(tokens, at) || isRandomAt(tokens, at)
  return (
    tokens.some(isCall) &&
    !hasUnorderedInnerLimit(tokens) &&
    findUnorderedCalls(tokens, () => false).length === 0
  )
}

export function findResultViolations(
  [reference, subject]: readonly [Rows, Rows],
  { comparison, profile }: { readonly comparison: Determined; readonly profile: Profile },
): readonly Violation[] {
  const { varying } = comparison
  if (!varying || reference.columns.length !== subject.columns.length) return []
  const both = comparableRows(reference, subject, profile.types)
  const [from, to] = findCertainRows(reference, comparison)
  return findViolations([both.reference.slice(from, to), both.subject.slice(from, to)], varying)
}

/** Where LIMIT or OFFSET may split a group of ties, rows that look alike need not be the same rows. */
function findCertainRows(
  reference: Rows,
  { rows, ties }: Determined,
): readonly (number | undefined)[] {
  if (rows !== 'ties' || !ties) return []
  const groups = findTieGroups(reference, ties.keys)
  return [
    ties.cut.first ? groups[0]?.to : undefined,
    ties.cut.last ? groups.at(-1)?.from : undefined,
  ]
}

/** One assertion for each varying column. `others` has the result's other assertions. */
export function assertVaryingColumns(
  results: readonly [Rows, Rows],
  rules: Parameters<typeof findResultViolations>[1],
  others: readonly Assertion<Difference>[],
): Assertion<Difference>[] {
  const { varying = [], stable = [] } = rules.comparison.varying ?? {}
  const all = findResultViolations(results, rules)
  return varying.map(({ index }) => {
    // The text of a value of another type or format cannot be read as the reference's.
    const isMisread = others.some(
      ({ name, failures }) =>
        failures.length > 0 && new RegExp(`(?:type|format)[:-]${index + 1}$`).test(name),
    )
    const own = all.filter((one) => one.index === index && (!isMisread || one.invariant === 'null'))
    const shown = own.slice(0, FAILURES_MAX)
    return {
      name: `${VARYING_ASPECT}:${index + 1}`,
      failures: shown.map((one) => buildWrongValue(one, shown, results[0].columns)),
      ...(own.length > 0 && { observed: summarizeViolations(own, stable) }),
    }
  })
}

/** Identifies violations without their varying values. */
export function summarizeViolations(all: readonly Violation[], stable: readonly number[]): string {
  const print = (one: Violation): string =>
    JSON.stringify([one.index, describeViolation(one)[1], stable.map((at) => one.actual[at])])
  return all.map(print).sort().join()
}

/** Shows the violation's row first, and then the others of its kind. */
function buildWrongValue(
  violation: Violation,
  all: readonly Violation[],
  columns: readonly Column[],
): Difference {
  const { index, invariant, expected } = violation
  const column = columns[index] as Column
  const [wanted, found] = describeViolation(violation)
  const alike = new Set([violation, ...all.filter((one) => one.invariant === invariant)])
  const print = (side: 'expected' | 'actual'): string =>
    describeRows(
      columns,
      [...alike].map((one) => one[side]),
    )
  return {
    mismatch: 'value',
    code: 'wrong-varying-value',
    facts: { name: column.name, type: typeName(column.type), expected: wanted, actual: found },
    summary: `expected ${wanted} in column ${column.name}, got ${found}`,
    reference: print('expected'),
    subject: print('actual'),
    [LOCATION]: { row: expected },
  }
}
