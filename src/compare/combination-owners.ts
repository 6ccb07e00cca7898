import { type CombinationLabel, findOwnerNumber } from '../core/combination.js'
import type { Evidence, History } from '../core/history.js'
import { LOCATION } from '../core/mismatch-location.js'
import { listCombinations, type Plan, statementAt } from '../core/plan.js'
import type { TableRows } from '../core/state.js'
import type { Mismatch } from '../core/verdict.js'
import {
  findRows,
  listStateDifferences,
  type StateDifference,
  subtractRows,
} from './state-mismatch.js'
import { omitColumns } from './table-columns.js'

/** Lists the combinations whose statement, objects or rows a mismatch concerns. */
export function findMismatchOwners(
  evidence: Evidence,
  { stepIndex, code, [LOCATION]: location }: Mismatch,
): readonly CombinationLabel[] {
  const all = [...listCombinations(evidence.concurrent?.plan ?? evidence.plan).keys()]
  // A listed case with concurrent clients is one combination.
  if (all.length === 0 || evidence.concurrent) return all
  if (location?.part) return all.filter(({ number }) => number === location.part?.owner)
  if (stepIndex !== undefined) {
    const own = statementAt(evidence.plan, stepIndex)?.combination
    if (own) return all.filter(({ number }) => number === own.number)
    if (code === 'wrong-varying-value')
      return all.filter((one) => ownsAnyRow(one, { columns: ['k'], rows: [location?.row ?? []] }))
    const [expected, actual] = [evidence.reference, evidence.subject].map((history) =>
      readResult(history, stepIndex, evidence.plan),
    )
    return findRowOwners(all, expected, actual)
  }
  const differences = listStateDifferences(evidence, code === 'nodes-diverge' ? 'nodes' : 'state')
  return [
    ...new Set(
      differences.flatMap((one) => one.keys.flatMap((key) => findObjectOwners(all, key, one))),
    ),
  ]
}

/** Returns the combination that owns a differing object, or those that own its differing rows. */
export function findObjectOwners(
  all: readonly CombinationLabel[],
  key: string,
  { left, right }: StateDifference,
): readonly CombinationLabel[] {
  const owner = findOwnerNumber(key)
  if (owner !== undefined) return all.filter(({ number }) => number === owner)
  const ofTable = all.filter(({ table }) => table !== undefined && key.includes(table))
  return [...ofTable, ...findRowOwners(all, findRows(key, left), findRows(key, right))]
}

function findRowOwners(
  all: readonly CombinationLabel[],
  one: TableRows | undefined,
  other: TableRows | undefined,
): readonly CombinationLabel[] {
  if (!one || !other) return []
  const differing = [
    { columns: one.columns, rows: subtractRows(one, other) },
    { columns: other.columns, rows: subtractRows(other, one) },
  ]
  return all.filter((label) => differing.some((table) => ownsAnyRow(label, table)))
}

export function ownsAnyRow(
  { rows: range }: CombinationLabel,
  { columns, rows }: TableRows,
): boolean {
  if (!range) return false
  const [column, first, last] = range
  const keys = rows.map((row) => Number.parseInt(row[columns.indexOf(column)] ?? '', 10))
  return keys.some((key) => first <= key && key <= last)
}

/** Besides a volatile column, the query of a shared table returns only integers and text, which look the same on both sides. */
function readResult(
  { records }: History,
  stepIndex: number,
  { volatileColumns = [] }: Plan,
): TableRows | undefined {
  const outcome = records[stepIndex]?.outcomes.at(-1)
  if (outcome?.kind !== 'rows' || outcome.columns[0]?.name !== 'k') return undefined
  const columns = outcome.columns.map(({ name }) => name)
  return omitColumns({ columns, rows: outcome.rows }, volatileColumns)
}
