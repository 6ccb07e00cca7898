import { appendAll } from '../../core/long-lists.js'
import type { Row } from '../../core/outcome.js'
import { isNear, type RuledRows } from './cell-rule.js'
import { diffRows, type RowDiff, serializeRow } from './row-diff.js'

type Tolerant = RuledRows['tolerant']

/** Larger groups are compared exactly, because pairing them would take too long. */
export const MATCHED_ROWS_MAX = 500

/**
 * Compares rows in order or as multisets, with tolerances. The caller must have applied all other
 * cell rules.
 */
export function matchRows(
  reference: readonly Row[],
  subject: readonly Row[],
  ordered: boolean,
  tolerant: Tolerant,
): RowDiff {
  const diff = diffRows(reference, subject, ordered)
  if (diff.kind === 'same' || tolerant.size === 0) return diff
  if (ordered && reference.length === subject.length) {
    const isSame = (row: Row, at: number) => isSameRow(row, subject[at] as Row, tolerant)
    if (reference.every(isSame)) return { kind: 'same' }
  }
  const rest = findUnpairedRows(reference, subject, tolerant)
  const isPaired = rest.onlyReference.length === 0 && rest.onlySubject.length === 0
  if (!isPaired) return { kind: 'content', ...rest }
  return ordered
    ? { kind: 'order', rowIndex: findFirstMisplaced(reference, subject, tolerant) }
    : SAME
}

const SAME: RowDiff = { kind: 'same' }

function isSameRow(one: Row, other: Row, tolerant: Tolerant): boolean {
  return (
    serializeExactCells(one, tolerant) === serializeExactCells(other, tolerant) &&
    isNear(one, other, tolerant)
  )
}

function findFirstMisplaced(
  reference: readonly Row[],
  subject: readonly Row[],
  tolerant: Tolerant,
) {
  return reference.findIndex((row, at) => !isSameRow(row, subject[at] as Row, tolerant))
}

function serializeExactCells(row: Row, tolerant: Tolerant): string {
  return serializeRow(row.filter((_, index) => !tolerant.has(index)))
}

/** Pairs rows within the tolerance, and returns those without a partner. */
function findUnpairedRows(reference: readonly Row[], subject: readonly Row[], tolerant: Tolerant) {
  const keyOf = (row: Row) => serializeExactCells(row, tolerant)
  const [left, right] = [Map.groupBy(reference, keyOf), Map.groupBy(subject, keyOf)]
  const onlyReference: Row[] = []
  const onlySubject: Row[] = []
  for (const key of new Set([...left.keys(), ...right.keys()])) {
    const rest = unpairedInGroup(left.get(key) ?? [], right.get(key) ?? [], tolerant)
    appendAll(onlyReference, rest.onlyReference)
    appendAll(onlySubject, rest.onlySubject)
  }
  return { onlyReference, onlySubject }
}

function unpairedInGroup(left: readonly Row[], right: readonly Row[], tolerant: Tolerant) {
  if (left.length > MATCHED_ROWS_MAX || right.length > MATCHED_ROWS_MAX) {
    const diff = diffRows(left, right, false)
    return diff.kind === 'content' ? diff : { onlyReference: [], onlySubject: [] }
  }
  const partners = findMaximumMatching(left, right, tolerant)
  const taken = new Set(partners.filter((partner) => partner !== undefined))
  return {
    onlyReference: left.filter((_, at) => !taken.has(at)),
    onlySubject: right.filter((_, at) => partners[at] === undefined),
  }
}

/** Finds a partner on the left for as many rows on the right as possible (Kuhn's algorithm for bipartite matching). */
function findMaximumMatching(left: readonly Row[], right: readonly Row[], tolerant: Tolerant) {
  const partners: (number | undefined)[] = right.map(() => undefined)
  const place = (at: number, tried: Set<number>): boolean => {
    for (const [other, row] of right.entries()) {
      if (tried.has(other) || !isNear(left[at] as Row, row, tolerant)) continue
      tried.add(other)
      const partner = partners[other]
      if (partner === undefined || place(partner, tried)) {
        partners[other] = at
        return true
      }
    }
    return false
  }
  for (const at of left.keys()) place(at, new Set())
  return partners
}
