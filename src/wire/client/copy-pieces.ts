import type { CopyData } from '../../core/statement.js'
import { copyBytes } from '../../sql/copy-data.js'
import type { CopyFromStdin } from '../../sql/copy-from-stdin.js'

/** COPY data split into rows and raw fields, with escapes and quotes intact. */
export interface CopyPieces {
  readonly rows: readonly (readonly string[])[]
  readonly join: (rows: readonly (readonly string[])[]) => CopyData
}

/** Returns undefined if the data is malformed for its format. */
export function splitCopyData(data: CopyData, copy: CopyFromStdin): CopyPieces | undefined {
  if (copy.format === 'binary') return splitBinaryCopyData(copyBytes(data))
  const text = 'text' in data ? data.text : copyBytes(data).toString('utf8')
  const lineEnd = /\r?\n$|\r$/.exec(text)?.[0] ?? '\n'
  return {
    rows: splitRawRows(text, copy),
    join: (rows) => ({ text: rows.map((row) => row.join(copy.delimiter) + lineEnd).join('') }),
  }
}

/**
 * Splits text or CSV data into raw fields. A delimiter or line break is part of a field after a
 * backslash (text) or inside quotes (CSV).
 */
export function splitRawRows(
  text: string,
  copy: CopyFromStdin,
  seeLineEnd: (end: string) => void = () => undefined,
): readonly string[][] {
  const { format, delimiter, quote, escape: escaper } = copy
  const rows: string[][] = []
  let row: string[] = []
  let start = 0
  let isInside = false
  for (let at = 0; at < text.length; at += 1) {
    const [character, next] = [text[at], text[at + 1]]
    const isQuoteEscaped = isInside && character === escaper && (next === quote || next === escaper)
    if (isQuoteEscaped || (format === 'text' && character === '\\')) at += 1
    else if (format === 'csv' && character === quote) isInside = !isInside
    else if (!isInside && (character === delimiter || character === '\n' || character === '\r')) {
      row.push(text.slice(start, at))
      const end = character === '\r' && next === '\n' ? '\r\n' : character
      at += end.length - 1
      start = at + 1
      if (character === delimiter) continue
      seeLineEnd(end)
      rows.push(row.splice(0))
    }
  }
  if (start < text.length || row.length > 0) {
    row = [...row, text.slice(start)]
    rows.push(row)
  }
  return rows
}

const SIGNATURE_BYTES = 11
const HEADER_BYTES = SIGNATURE_BYTES + 8
const END_OF_ROWS = 'ffff'

function splitBinaryCopyData(data: Buffer): CopyPieces | undefined {
  const rows: string[][] = []
  try {
    const start = HEADER_BYTES + data.readInt32BE(HEADER_BYTES - 4)
    for (let at = start; at < data.length;) {
      const count = data.readInt16BE(at)
      at += 2
      if (count < 0) break
      const row: string[] = []
      for (let column = 0; column < count; column += 1) {
        const end = at + 4 + Math.max(0, data.readInt32BE(at))
        row.push(data.toString('hex', at, end))
        at = end
      }
      rows.push(row)
    }
    const header = data.toString('hex', 0, start)
    return {
      rows,
      join: (kept) => ({ hex: header + kept.map(formatCopyRowHex).join('') + END_OF_ROWS }),
    }
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

function formatCopyRowHex(fields: readonly string[]): string {
  return fields.length.toString(16).padStart(4, '0') + fields.join('')
}
