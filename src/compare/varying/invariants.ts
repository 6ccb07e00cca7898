import type { Evidence, History } from '../../core/history.js'
import { findMax, findMin } from '../../core/long-lists.js'
import type { Cell, Row } from '../../core/outcome.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import { type ClockValue, isNearClock, parseClockValue } from './clock-values.js'

/**
 * What must be the same on both sides although a value varies:
 *
 * - `null`: whether it is NULL.
 * - `clock`: a time is near the reference's.
 * - `distinct`: random values differ where the reference's do.
 */
export const INVARIANTS = ['null', 'clock', 'distinct'] as const

export type Invariant = (typeof INVARIANTS)[number]

interface VaryingColumn {
  readonly index: number
  readonly invariants: readonly Invariant[]
}

/** A row of the subject that breaks an invariant, and the reference's row for it. */
export interface Violation {
  readonly index: number
  readonly invariant: Invariant
  readonly expected: Row
  readonly actual: Row
}

/** What a case adds to the comparison of its clocks. */
export interface ClockRules {
  /** The time from the first statement on either side to the last. */
  readonly elapsedMs: number
  /** Whether the case converts a time to a number. Otherwise a number is never taken for a time. */
  readonly hasEpochs: boolean
  /** Both sides are in the same time zone, so a local time is as exact as one with a zone. */
  readonly isUtc?: boolean
}

export interface VaryingRules extends ClockRules {
  readonly varying: readonly VaryingColumn[]
  /** The columns that identify a row. */
  readonly stable: readonly number[]
}

/** The rows of the reference and of the subject. */
export type RowSides = readonly [expected: readonly Row[], actual: readonly Row[]]

/**
 * Compares the varying columns of the rows that are equal in their stable columns. Rows that only one
 * side has are left to the comparison of those columns.
 */
export function findViolations(sides: RowSides, rules: VaryingRules): readonly Violation[] {
  const groups = pairGroups(sides, rules.stable)
  return rules.varying.flatMap(({ index, invariants }) => {
    const found = invariants.flatMap((invariant) =>
      CHECKS[invariant](groups, index, rules).map(
        ([expected, actual]): Violation => ({ index, invariant, expected, actual }),
      ),
    )
    // A NULL is no clock either.
    return [...Map.groupBy(found, ({ actual }) => actual).values()].flatMap(
      ([first]) => first ?? [],
    )
  })
}

function pairGroups(sides: RowSides, stable: readonly number[]): readonly RowSides[] {
  const [left, right] = sides.map((rows) =>
    Map.groupBy(rows, (row) => JSON.stringify(stable.map((at) => row[at]))),
  )
  return [...(left ?? [])].flatMap(([key, expected]): RowSides[] => {
    const actual = right?.get(key)
    return actual?.length === expected.length ? [[expected, actual]] : []
  })
}

type RowPair = readonly [expected: Row, actual: Row]
type Check = (groups: readonly RowSides[], index: number, rules: ClockRules) => readonly RowPair[]

const CHECKS: Readonly<Record<Invariant, Check>> = {
  null: (groups, index) => groups.flatMap((group) => findWrongNulls(group, index)),
  clock: (groups, index, rules) => groups.flatMap((group) => findWrongClocks(group, index, rules)),
  distinct: findRepeatedValues,
}

function findWrongNulls(group: RowSides, index: number): readonly RowPair[] {
  const isNull = (row: Row): boolean => row[index] === null
  const [expected = [], actual = []] = group.map((rows) =>
    rows.toSorted((one, other) => Number(isNull(one)) - Number(isNull(other))),
  )
  return zip(expected, actual).filter(([one, other]) => isNull(one) !== isNull(other))
}

/** Walks through both sides' times in order, and gives each of the reference's its own partner. */
function findWrongClocks(group: RowSides, index: number, rules: ClockRules): readonly RowPair[] {
  const [expected = [], actual = []] = group.map((rows) => sortClocks(rows, index, rules))
  const matched = new Set<Row>()
  let next = 0
  const unmatched = expected.filter(({ value }) => {
    for (let one = actual[next]; one; one = actual[++next]) {
      if (isNearClock(value, one.value, rules.elapsedMs)) {
        matched.add(one.row)
        next += 1
        return false
      }
      if (compareClocks(one.value, value) > 0) break
    }
    return true
  })
  // A time of day that has passed midnight on one side sorts at the other end.
  const left = actual.filter(({ row }) => !matched.has(row))
  const ends = [left[0], left.at(-1)].flatMap((one) =>
    one?.value.form === 'time of day' ? one : [],
  )
  const wrong = unmatched.filter(
    ({ value }) => !ends.some((end) => isNearClock(value, end.value, rules.elapsedMs)),
  )
  const known = new Set(group[0].map((row) => row[index]))
  const others = group[1]
    .filter((row) => !matched.has(row))
    .sort((one, other) => Number(known.has(one[index])) - Number(known.has(other[index])))
  return zip(
    wrong.map(({ row }) => row),
    others,
  )
}

function sortClocks(rows: readonly Row[], index: number, { hasEpochs, isUtc }: ClockRules) {
  return rows
    .flatMap((row) => {
      const value = parseClockValue(row[index] ?? '', hasEpochs, isUtc)
      return value ? { row, value } : []
    })
    .sort((one, other) => compareClocks(one.value, other.value))
}

function compareClocks(one: ClockValue, other: ClockValue): number {
  return one.form === other.form ? one.ms - other.ms : one.form < other.form ? -1 : 1
}

/** A UUID, a hash or a double with all its digits. Two such values are never equal by chance. */
const UNIQUE_VALUE =
  /^(?:[\da-f]{8}-?(?:[\da-f]{4}-?){3}[\da-f]{12,}|-?(?=[\d.]{14})\d{1,9}\.\d+(?:e-\d+)?)$/i

/** A column with this many different values on the reference does not have a single one by chance. */
const SPREAD_MIN = 16

/** Finds the values that the subject repeats in rows whose values differ on the reference. */
function findRepeatedValues(
  groups: readonly RowSides[],
  index: number,
  { hasEpochs }: ClockRules,
): readonly RowPair[] {
  const byGroup = groups.map((group) =>
    pairVaryingRows(group, index, hasEpochs).filter(([, actual]) => actual[index] !== null),
  )
  const pairs = byGroup.flat()
  const countValues = (some: readonly RowPair[], side: 0 | 1): number =>
    new Set(some.map((pair) => pair[side][index])).size
  if (countValues(pairs, 0) >= SPREAD_MIN && countValues(pairs, 1) === 1) return pairs
  const isUnique = ([expected]: RowPair): boolean => UNIQUE_VALUE.test(expected[index] ?? '')
  const unique = pairs.filter(isUnique)
  // The pairs within a group are arbitrary, so only the totals prove a repetition.
  const candidates = byGroup.filter((own) => own.some(isUnique)).flat()
  if (countValues(candidates, 1) >= countValues(unique, 0)) return []
  return [...Map.groupBy(unique, ([, actual]) => actual[index]).values()]
    .filter((same) => countValues(same, 0) > 1)
    .flat()
}

/** Pairs the rows by the kind of their values, and omits the reference's NULLs and clocks. */
function pairVaryingRows(group: RowSides, index: number, hasEpochs: boolean): readonly RowPair[] {
  const rank = (cell: Cell | undefined = null): number =>
    cell === null || parseClockValue(cell, hasEpochs) ? 2 : Number(!UNIQUE_VALUE.test(cell))
  const [expected = [], actual = []] = group.map((rows) =>
    rows.toSorted((one, other) => rank(one[index]) - rank(other[index])),
  )
  return zip(expected, actual).filter(([row]) => rank(row[index]) < 2)
}

function zip(expected: readonly Row[], actual: readonly Row[]): RowPair[] {
  return expected.flatMap((row, at): RowPair[] => (actual[at] ? [[row, actual[at]]] : []))
}

/** Describes both sides of a violation without the values, which differ in every run. */
export function describeViolation(violation: Violation): readonly [string, string] {
  const { invariant, index, actual } = violation
  if (invariant === 'null')
    return actual[index] === null ? ['a value', 'NULL'] : ['NULL', 'a value']
  if (invariant === 'clock') return ["a time near the reference's", 'another value']
  return ['different random values', 'a repeated value']
}

/** Names an invariant that does not hold for a column, as `Unrepeated` stores it. */
export function nameWaiver(column: number | string, invariant: Invariant): string {
  return `${column} ${invariant}`
}

export function listInvariants(
  column: number | string,
  waived: readonly string[] = [],
): readonly Invariant[] {
  return INVARIANTS.filter((one) => !waived.includes(nameWaiver(column, one)))
}

const NS_PER_MS = 1_000_000n

export function getClockRules({
  plan,
  reference,
  subject = reference,
}: Pick<Evidence, 'plan' | 'reference'> & { readonly subject?: History }): ClockRules {
  const times = [reference, subject]
    .flatMap(({ records }) => [
      records.find(({ invokedNs }) => invokedNs > 0n)?.invokedNs,
      records.findLast(({ completedNs }) => completedNs > 0n)?.completedNs,
    ])
    .flatMap((ns) => (ns === undefined ? [] : Number(ns / NS_PER_MS)))
  const elapsedMs = times.length > 0 ? findMax(times) - findMin(times) : 0
  const { hasEpochs, mayResetZone } = CLOCK_USES.getOrInsertComputed(plan.steps, () =>
    readClockUses(plan),
  )
  return { elapsedMs, hasEpochs, isUtc: reference.target.isUtc && !mayResetZone }
}

/** These return a session to the server's own time zone, which need not be UTC. */
const RESETS_ZONE =
  /\b(?:reset|discard)\s+(?:\w+\s+)?"?(?:all|time)|\bset\s+(?:\w+\s+)?"?time\s*zone"?[\s=]+(?:to\s+)?(?:default|local)/i

const CLOCK_USES = new WeakMap<Plan['steps'], ReturnType<typeof readClockUses>>()

function readClockUses(plan: Plan): Readonly<Record<'hasEpochs' | 'mayResetZone', boolean>> {
  const mentions = (pattern: RegExp) => statementsOf(plan).some(({ sql }) => pattern.test(sql))
  return { hasEpochs: mentions(/\bepoch/i), mayResetZone: mentions(RESETS_ZONE) }
}
