import type { Evidence } from '../../core/history.js'
import type { Row } from '../../core/outcome.js'
import { ALL_VOLATILE } from '../../core/replicas.js'
import { ROWS_KEY, type StateContents, VARYING_KEY } from '../../core/state.js'
import { parseClockValue } from './clock-values.js'
import {
  describeViolation,
  findViolations,
  getClockRules,
  listInvariants,
  type RowSides,
  type Violation,
} from './invariants.js'
import { summarizeViolations } from './results.js'

/** The comparison of one table's varying columns. */
export interface VaryingTable {
  /** The table's key with `VARYING_KEY` in place of `ROWS_KEY`. */
  readonly key: string
  readonly columns: readonly string[]
  readonly varying: readonly string[]
  readonly violations: readonly Violation[]
  /** The violations without the values that differ in every run. */
  readonly observed: string
}

type TableEvidence = Pick<Evidence, 'plan' | 'reference' | 'subject' | 'unrepeated'>

/** Compares the columns that the plan declares volatile, and those that have varied on the reference. */
export function compareVaryingTables(
  states: readonly [StateContents, StateContents],
  evidence: TableEvidence,
): readonly VaryingTable[] {
  const { plan, unrepeated } = evidence
  const [{ volatileTables = [], columnBounds = [] }] = states
  const keys = new Set(
    [...volatileTables, ...columnBounds, ...(unrepeated?.columns ?? [])].map(([key]) => key),
  )
  return [...keys].flatMap((rowsKey) => {
    const found = unrepeated?.columns?.get(rowsKey)
    // If rows come and go, or values move between them, nothing says which rows to compare.
    if (found ? found.includes(ALL_VOLATILE) : unrepeated?.objects.includes(rowsKey)) return []
    const isVarying = (name: string): boolean =>
      plan.volatileColumns?.includes(name.toLowerCase()) === true || found?.includes(name) === true
    const read = readTables(states, rowsKey, isVarying)
    if (!read) return []
    const { columns, sides, isBounds } = read
    const key = VARYING_KEY + rowsKey.slice(ROWS_KEY.length)
    const varying = columns.flatMap((name, index) => {
      // Among values of several kinds, chance decides whether a time is the smallest.
      const isMixed =
        isBounds && !sides[0].slice(0, 2).every((row) => parseClockValue(row[index] ?? '', true))
      const invariants = listInvariants(name, unrepeated?.waived?.get(key)).filter(
        (one) => one !== 'clock' || !isMixed,
      )
      return isVarying(name) && invariants.length > 0 ? { index, invariants } : []
    })
    if (varying.length === 0) return []
    const stable = isBounds ? [] : columns.flatMap((name, index) => (isVarying(name) ? [] : index))
    const violations = findViolations(sides, { ...getClockRules(evidence), varying, stable })
    return {
      key,
      columns,
      varying: varying.map(({ index }) => columns[index] as string),
      violations,
      observed: summarizeViolations(violations, stable),
    }
  })
}

interface ReadTables {
  readonly columns: readonly string[]
  readonly sides: RowSides
  /** The table is large, so only the bounds of its varying columns stand for its rows. */
  readonly isBounds: boolean
}

/** Undefined if the table is excused, was not read, or has other columns on each side. */
function readTables(
  states: readonly [StateContents, StateContents],
  key: string,
  isVarying: (column: string) => boolean,
): ReadTables | undefined {
  const counts = states.map(({ objects }) => Number.parseInt(objects.get(key) ?? '', 10))
  if (counts.some(Number.isNaN)) return undefined
  const isBounds = states.some((one) => !one.volatileTables?.has(key) && one.columnBounds?.has(key))
  const [left, right] = states.map((one) =>
    isBounds ? one.columnBounds?.get(key) : (one.volatileTables?.get(key) ?? one.tables?.get(key)),
  )
  if (!left || left.columns.join() !== right?.columns.join()) return undefined
  if (!isBounds) return { columns: left.columns, sides: [left.rows, right.rows], isBounds }
  if (counts[0] !== counts[1]) return undefined
  const keep = (row: Row): Row => row.filter((_, at) => isVarying(left.columns[at] ?? ''))
  const sides = [left.rows.map(keep), right.rows.map(keep)] as const
  return { columns: left.columns.filter(isVarying), sides, isBounds }
}

/** Adds an object for each table with violations to both states. Its rows are the wrong ones. */
export function addViolations<State extends StateContents>(
  states: Readonly<Record<'left' | 'right', State>>,
  wrong: readonly VaryingTable[],
): Readonly<Record<'left' | 'right', State>> {
  if (wrong.length === 0) return states
  const add = (state: State, side: 0 | 1): State => {
    const [objects, tables] = [new Map(state.objects), new Map(state.tables)]
    for (const { key, columns, violations } of wrong) {
      const first = violations[0] as Violation
      const where = side === 0 ? ` in column ${columns[first.index]}` : ''
      const rows = new Set<Row>(violations.map((one) => (side === 0 ? one.expected : one.actual)))
      objects.set(key, describeViolation(first)[side] + where)
      tables.set(key, { columns, rows: [...rows] })
    }
    return { ...state, objects, tables }
  }
  return { left: add(states.left, 0), right: add(states.right, 1) }
}
