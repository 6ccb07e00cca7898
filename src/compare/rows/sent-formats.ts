import type { Cell, DeclaredType, Rows } from '../../core/outcome.js'
import { getCellWireBytes, sentText } from '../../values/postgres/cell-encoding.js'
import { createCellDecoder } from '../../values/postgres/column-reader.js'
import { type DuckType, parseDuckType } from '../../values/types/duck-type.js'

/**
 * Infers the format (text or binary) that each column really arrived in. It switches to the other
 * format if more cells match there, or if only there all cells are readable.
 */
export function inferSentFormats(subject: Rows, reference: Rows): Rows {
  const columns = subject.columns.map((column, at) => {
    const type = reference.columns[at]?.type
    if (type?.kind !== 'duckdb' || column.type.kind !== 'pg' || column.type.oid === 0) return column
    const cells = subject.rows.flatMap((row) => row[at] ?? [])
    const right = new Set(reference.rows.map((row) => row[at] ?? null))
    return {
      ...column,
      type: detectSentFormat(parseDuckType(type.name), column.type, { cells, right }),
    }
  })
  const changed = subject.columns.map(({ type }, at) => type !== columns[at]?.type && type)
  if (!changed.some(Boolean)) return subject
  const rows = subject.rows.map((row) =>
    row.map((cell, at) =>
      cell !== null && changed[at] ? reinterpretCell(cell, changed[at]) : cell,
    ),
  )
  return { ...subject, columns, rows }
}

/** Reinterprets a cell in the opposite format to the one its column declares. */
function reinterpretCell(cell: string, declared: DeclaredType): string {
  return declared.kind === 'pg' && declared.format === 'binary'
    ? sentText(cell, declared)
    : getCellWireBytes(cell, declared)
}

function detectSentFormat(
  type: DuckType,
  declared: Extract<DeclaredType, { kind: 'pg' }>,
  { cells, right }: { readonly cells: readonly string[]; readonly right: ReadonlySet<Cell> },
): DeclaredType {
  const other = {
    ...declared,
    format: declared.format === 'binary' ? undefined : ('binary' as const),
  }
  // Being readable is not enough, because any four characters also form a binary number: the text
  // `+Inf` would read as 7e-13.
  const isText = cells.every((cell) => /^[ -~]+$/.test(cell))
  // Any bytes form a binary BLOB, and DuckDB's text of one equals its bytes if they are printable.
  if (type.name === 'BLOB' && other.format && /^[ -~]*$/.test(cells.join(''))) return declared
  const fitOf = (from: typeof declared) => {
    const read = createCellDecoder(type, from)
    const values = cells.map((cell) =>
      read(from === declared ? cell : reinterpretCell(cell, declared)),
    )
    const count = values.filter((value) => value !== undefined && right.has(value)).length
    if (count > 0) return 1 + count / values.length
    if (isText && from.format === 'binary') return -1
    return values.includes(undefined) ? 0 : 1
  }
  return cells.length > 0 && fitOf(other) > fitOf(declared) ? other : declared
}
