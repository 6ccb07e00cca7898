import type { CombinationLabel } from '../core/combination.js'
import type { Evidence } from '../core/history.js'
import { LOCATION } from '../core/mismatch-location.js'
import { listCombinations } from '../core/plan.js'
import type { Replica } from '../core/replicas.js'
import type { TableRows } from '../core/state.js'
import { getObjectName, ROWS_KEY, toRowsKey } from '../core/state.js'
import type { Mismatch } from '../core/verdict.js'
import { findObjectOwners, ownsAnyRow } from './combination-owners.js'
import {
  buildStateMismatch,
  dropRepeatedKeys,
  findRows,
  hasSameRows,
  hasTables,
  listStateDifferences,
  type StateDifference,
} from './state-mismatch.js'

/** A case with more differences has lost most of its writes, and these show that. */
const PARTS_MAX = 40

/** One of the differences in a final state: the wrong objects and rows of one combination, or one wrong object. */
export interface WrongData {
  /** The unqualified name of its first object, in lower case. */
  readonly object: string
  readonly owner: CombinationLabel | undefined
  readonly keys: readonly string[]
  readonly mismatch: Mismatch
}

/** Splits the differences between the nodes, or from the reference, into parts that may have different causes. */
export function listWrongData(evidence: Evidence, kind: StateDifference['kind']): WrongData[] {
  const labels = [...listCombinations(evidence.plan).keys()]
  const pieces = listStateDifferences(evidence, kind).flatMap((one) => splitDifference(one, labels))
  const parts = Map.groupBy(pieces, ({ owner, key }) => owner ?? getObjectName(key))
  return [...parts.values()].slice(0, PARTS_MAX).map((same) => {
    const { owner, key, difference } = same[0] as Piece
    const keys = same.filter((one) => one.difference.right.node === difference.right.node)
    const own = { ...difference, keys: keys.map((one) => one.key) }
    const mismatch = buildStateMismatch(own)
    const location = { ...mismatch[LOCATION], part: { owner: owner?.number } }
    return {
      object: getObjectName(key),
      owner,
      keys: own.keys,
      mismatch: parts.size > 1 ? { ...mismatch, [LOCATION]: location } : mismatch,
    }
  })
}

interface Piece {
  readonly key: string
  readonly owner: CombinationLabel | undefined
  readonly difference: StateDifference
}

function splitDifference(
  difference: StateDifference,
  labels: readonly CombinationLabel[],
): readonly Piece[] {
  const { left, right } = difference
  const keys = dropRepeatedKeys(difference.keys)
  return keys.flatMap((key): readonly Piece[] => {
    const owners = findObjectOwners(labels, key, difference)
    const ofRows = owners.filter(({ rows }) => rows && !/_c\d/.test(key))
    if (
      !toRowsKey(key).startsWith(ROWS_KEY) ||
      ofRows.length === 0 ||
      hasTables(left) !== hasTables(right)
    )
      return [{ key, owner: owners.length === 1 ? owners[0] : undefined, difference }]
    const isOwned = (owner: CombinationLabel | undefined) => (row: TableRows) =>
      (owner ? [owner] : ofRows).some((one) => ownsAnyRow(one, row)) === (owner !== undefined)
    return [...ofRows, undefined]
      .map((owner) => ({ key, owner, difference: keepRows(difference, key, isOwned(owner)) }))
      .filter(
        ({ difference: own }) => !hasSameRows(findRows(key, own.left), findRows(key, own.right)),
      )
  })
}

function keepRows(
  difference: StateDifference,
  key: string,
  isKept: (row: TableRows) => boolean,
): StateDifference {
  const narrow = (state: Replica): Replica => {
    const table = state.tables?.get(key)
    if (!table) return state
    const rows = table.rows.filter((row) => isKept({ ...table, rows: [row] }))
    return { ...state, tables: new Map(state.tables).set(key, { ...table, rows }) }
  }
  const { left, right, arbiter } = difference
  return {
    ...difference,
    left: narrow(left),
    right: narrow(right),
    arbiter: typeof arbiter === 'object' ? narrow(arbiter) : arbiter,
  }
}
