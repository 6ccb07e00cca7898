import type { Cell } from '../../model/outcome.js'
import { type BufferedMessage, bytesOf } from './frame-reader.js'
import { utf8Text } from './message-reader.js'
import { WireViolation } from './wire-violation.js'

/**
 * Decodes text cells as UTF-8 and binary cells as one character per byte. After a WireViolation
 * here, later messages are still readable.
 */
export function readDataRow(frame: BufferedMessage, isBinary: readonly boolean[]): Cell[] {
  const { buffer, body, end } = frame
  if (end - body < 2) throw rowViolation(frame, 'is shorter than what it must hold')
  const count = buffer.readInt16BE(body)
  if (count !== isBinary.length)
    throw rowViolation(frame, `has ${count} columns where ${isBinary.length} were described`)
  const cells = new Array<Cell>(count)
  let at = body + 2
  for (let i = 0; i < count; i += 1) {
    if (at + 4 > end) throw rowViolation(frame, 'is shorter than what it must hold')
    const length = buffer.readInt32BE(at)
    at += 4
    if (length < -1 || at + length > end) throw rowViolation(frame, `has a cell of ${length} bytes`)
    const next = at + Math.max(0, length)
    if (length === -1) cells[i] = null
    else if (isBinary[i]) cells[i] = buffer.toString('latin1', at, next)
    else cells[i] = utf8Text(buffer, at, next) ?? notUtf8(frame, i)
    at = next
  }
  if (at !== end) throw rowViolation(frame, 'is longer than what it holds')
  return cells
}

function notUtf8(frame: BufferedMessage, column: number): never {
  throw rowViolation(frame, `has text in column ${column + 1} that is not UTF-8`)
}

function rowViolation(frame: BufferedMessage, what: string): WireViolation {
  return new WireViolation(`a row ${what}`, bytesOf(frame))
}
