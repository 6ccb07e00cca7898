import type { Cell } from '../../core/outcome.js'
import { type BufferedMessage, getMessageBytes } from './frame-reader.js'
import { decodeUtf8 } from './message-reader.js'
import {
  type Breach,
  beginSentence,
  TRAILING_BYTES,
  TRUNCATED,
  WireViolation,
} from './wire-violation.js'

/**
 * Decodes text cells as UTF-8 and binary cells as one character per byte. After a WireViolation
 * here, later messages are still readable.
 */
export function readDataRow(frame: BufferedMessage, isBinary: readonly boolean[]): Cell[] {
  const { buffer, body, end } = frame
  if (end - body < 2) throw buildRowViolation(frame, TRUNCATED)
  const count = buffer.readInt16BE(body)
  if (count !== isBinary.length)
    throw new WireViolation(
      {
        what: `a row has ${count} columns where ${isBinary.length} were described`,
        text: `a row has the wrong column count: expected ${isBinary.length}, got ${count}`,
      },
      getMessageBytes(frame),
    )
  const cells = new Array<Cell>(count)
  let at = body + 2
  for (let i = 0; i < count; i += 1) {
    if (at + 4 > end) throw buildRowViolation(frame, TRUNCATED)
    const length = buffer.readInt32BE(at)
    at += 4
    if (length < -1 || at + length > end)
      throw buildRowViolation(frame, { what: `has a cell of ${length} bytes` })
    const next = at + Math.max(0, length)
    if (length === -1) cells[i] = null
    else if (isBinary[i]) cells[i] = buffer.toString('latin1', at, next)
    else cells[i] = decodeUtf8(buffer, at, next) ?? throwInvalidUtf8(frame, i)
    at = next
  }
  if (at !== end) throw buildRowViolation(frame, TRAILING_BYTES)
  return cells
}

function throwInvalidUtf8(frame: BufferedMessage, column: number): never {
  throw buildRowViolation(frame, { what: `has text in column ${column + 1} that is not UTF-8` })
}

/** A wrong length field can cause each of these. */
function buildRowViolation(frame: BufferedMessage, breach: Exclude<Breach, string>): WireViolation {
  return new WireViolation(
    beginSentence('a row', { ...breach, code: 'wrong-length' }),
    getMessageBytes(frame),
  )
}
