import {
  compareWithReference,
  findRows,
  hasSameRows,
  subtractRows,
} from '../../compare/state-mismatch.js'
import { omitColumns } from '../../compare/table-columns.js'
import type { Evidence } from '../../core/history.js'
import { ALL_VOLATILE, type Replica } from '../../core/replicas.js'
import { parseKey, ROWS_KEY, type TableRows } from '../../core/state.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { WriteKind } from '../group/write-kind.js'
import { markVarying, type Search, takeCommittedPrefix } from './wrong-write.js'

/** A table that a write left wrong, without its varying columns. */
interface WrittenTable {
  readonly before: TableRows
  readonly expected: TableRows
  readonly actual: TableRows
}

/**
 * Whether a write had no effect at all, although the known write of its kind stores wrong values in its own case.
 * A row may already have the wrong value, such as NULL, and then the known bug explains it.
 */
export async function isLostUnlikeKnown(
  kind: WriteKind,
  { evidence, stepIndex }: { readonly evidence: Evidence; readonly stepIndex: number },
  search: Search,
): Promise<boolean> {
  if (search.isOfNodes || kind.isCommit || (kind.effect ?? 'changed') !== 'changed') return false
  const tables = await readWrittenTables(evidence, stepIndex, search)
  if (tables.length === 0 || !tables.every((one) => hasSameRows(one.before, one.actual)))
    return false
  const own = await tryPlan(kind.plan, search.sides, [], search.investigation.settings)
  const known = await readWrittenTables(own.evidence, kind.plan.steps.length - 1, search)
  if (known.length === 0 || !known.every(hasOnlyNewWrongRows)) return false
  const stored = new Set(known.flatMap(listWrongValues))
  return !tables.flatMap(listWrongValues).some((value) => stored.has(value))
}

/** Whether the table has the right number of rows, and the write has changed each wrong one. */
function hasOnlyNewWrongRows({ before, expected, actual }: WrittenTable): boolean {
  const wrong = { ...actual, rows: subtractRows(actual, expected) }
  return (
    actual.rows.length === expected.rows.length &&
    subtractRows(wrong, before).length === wrong.rows.length
  )
}

function listWrongValues({ expected, actual }: WrittenTable): readonly (string | null)[] {
  const right = subtractRows(expected, actual)
  return subtractRows(actual, expected).flatMap((row) =>
    row.filter((value, at) => !right.some((other) => other[at] === value)),
  )
}

/** Empty if the rows of a wrong table are not available. Both sides must have been equal before the write. */
async function readWrittenTables(
  evidence: Evidence,
  stepIndex: number,
  search: Search,
): Promise<readonly WrittenTable[]> {
  const { sides, investigation } = search
  const { settings } = investigation
  const oracles = investigation.oracles.filter(({ readsState }) => readsState === true)
  const runUpTo = async (count: number): Promise<Evidence> =>
    (await tryPlan(takeCommittedPrefix(evidence, count), sides, oracles, settings)).evidence
  const after = compareWithReference(await markVarying(await runUpTo(stepIndex + 1), search))
  const earlier = compareWithReference(await runUpTo(stepIndex))
  if (!after || !earlier) return []
  const keys = after.keys.filter((key) => key.startsWith(ROWS_KEY) && !parseKey(key).point)
  const tables = keys.flatMap((key): readonly WrittenTable[] => {
    const [before, expected, actual] = [earlier.left, after.left, after.right].map((state) =>
      readStableColumns(key, state, after.excused?.get(key) ?? []),
    )
    return before && expected && actual ? [{ before, expected, actual }] : []
  })
  return tables.length === keys.length ? tables : []
}

function readStableColumns(
  key: string,
  state: Replica,
  varying: readonly string[],
): TableRows | undefined {
  const table = findRows(key, state)
  return table && !varying.includes(ALL_VOLATILE) ? omitColumns(table, varying) : undefined
}
