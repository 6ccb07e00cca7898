import type { Cell } from '../../core/outcome.js'
import { WireViolation } from './wire-violation.js'

/** Every binary COPY begins with this. Flags and the length of a header extension follow, four bytes each. */
const SIGNATURE = Buffer.from('PGCOPY\n\xff\r\n\0', 'latin1')
const HEADER_BYTES = SIGNATURE.length + 8
const COUNT_BYTES = 2
const LENGTH_BYTES = 4
/** This value in place of the number of columns marks the end of the rows. */
const TRAILER = -1

/**
 * Parses binary COPY data in either direction. A missing end marker throws WireViolation unless
 * `mayLackMarker` is set: clients may omit it.
 */
export function parseBinaryCopy(
  bytes: Buffer,
  columns: number,
  { mayLackMarker } = { mayLackMarker: false },
): Cell[][] {
  const rows: Cell[][] = []
  let at = findCopyHeaderEnd(bytes)
  while (!(mayLackMarker && at === bytes.length)) {
    const start = at
    const take = (length: number): number => {
      at += length
      if (at > bytes.length) throw copyViolation('has no end', bytes.subarray(start))
      return at - length
    }
    const count = bytes.readInt16BE(take(COUNT_BYTES))
    if (count === TRAILER) {
      if (at < bytes.length)
        throw copyViolation(
          'has something behind its end',
          bytes.subarray(start),
          'has trailing bytes',
        )
      break
    }
    if (count !== columns) {
      const what = `has a row of ${count} columns where ${columns} were announced`
      throw copyViolation(what, bytes.subarray(start))
    }
    const row: Cell[] = []
    for (let column = 0; column < count; column += 1) {
      const length = bytes.readInt32BE(take(LENGTH_BYTES))
      if (length < -1) throw copyViolation(`has a value of ${length} bytes`, bytes.subarray(start))
      row.push(length === -1 ? null : bytes.toString('latin1', take(length), at))
    }
    rows.push(row)
  }
  return rows
}

function findCopyHeaderEnd(bytes: Buffer): number {
  if (!bytes.subarray(0, SIGNATURE.length).equals(SIGNATURE))
    throw copyViolation('does not begin with its signature', bytes)
  if (bytes.length < HEADER_BYTES) throw copyViolation('has no end', bytes)
  const extension = bytes.readInt32BE(SIGNATURE.length + LENGTH_BYTES)
  if (extension < 0) throw copyViolation(`has a header of ${extension} bytes more`, bytes)
  return HEADER_BYTES + extension
}

function copyViolation(what: string, bytes: Buffer, text = what): WireViolation {
  return new WireViolation(
    { what: `a COPY in binary ${what}`, text: `binary COPY data ${text}` },
    bytes,
  )
}
