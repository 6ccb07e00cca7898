import type { Row } from '../../core/outcome.js'

/** How two lists of rows differ: rows that only one side has, or the same rows in a different order. */
export type RowDiff =
  | { readonly kind: 'same' }
  | { readonly kind: 'order'; readonly rowIndex: number }
  | {
      readonly kind: 'content'
      readonly onlyReference: readonly Row[]
      readonly onlySubject: readonly Row[]
    }

export function diffRows(
  reference: readonly Row[],
  subject: readonly Row[],
  ordered: boolean,
): RowDiff {
  // Fast path: most results are equal, and serializing every row is costly for many rows or long cells.
  if (
    reference.length === subject.length &&
    reference.every((row, at) => isSameRow(row, subject[at]))
  )
    return { kind: 'same' }
  const [left, right] = [reference.map(serializeRow), subject.map(serializeRow)]
  const firstOutOfPlace = left.findIndex((key, index) => key !== right[index])
  if (firstOutOfPlace === -1 && left.length === right.length) return { kind: 'same' }
  const onlyReference = subtractRows(reference, left, right)
  const onlySubject = subtractRows(subject, right, left)
  if (onlyReference.length > 0 || onlySubject.length > 0) {
    return { kind: 'content', onlyReference, onlySubject }
  }
  return ordered ? { kind: 'order', rowIndex: firstOutOfPlace } : { kind: 'same' }
}

function isSameRow(one: Row, other: Row | undefined): boolean {
  return one.length === other?.length && one.every((cell, at) => cell === other[at])
}

/** Returns a key that is the same for two rows exactly when their cells are equal. */
export function serializeRow(row: Row): string {
  return JSON.stringify(row)
}

function subtractRows(rows: readonly Row[], keys: readonly string[], others: readonly string[]) {
  const left = new Map<string, number>()
  for (const key of others) left.set(key, (left.get(key) ?? 0) + 1)
  return rows.filter((_, index) => {
    const key = keys[index] as string
    const count = left.get(key) ?? 0
    left.set(key, count - 1)
    return count <= 0
  })
}
