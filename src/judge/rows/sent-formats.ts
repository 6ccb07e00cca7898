import type { Cell, DeclaredType, Rows } from '../../model/outcome.js'
import { type DuckType, parseDuckType } from '../../types/duck-type.js'
import { cellDecoder } from '../../values/postgres/column-reader.js'

/** A format counts as wrong only where all cells of a column can be read in the other one, or are right in it, and not in this. */
export function inSentFormats(subject: Rows, reference: Rows): Rows {
  const columns = subject.columns.map((column, at) => {
    const type = reference.columns[at]?.type
    if (type?.kind !== 'duckdb' || column.type.kind !== 'pg' || column.type.oid === 0) return column
    const cells = subject.rows.flatMap((row) => row[at] ?? [])
    const right = new Set(reference.rows.map((row) => row[at] ?? null))
    return { ...column, type: sentType(parseDuckType(type.name), column.type, { cells, right }) }
  })
  const isRight = columns.every(({ type }, at) => type === subject.columns[at]?.type)
  return isRight ? subject : { ...subject, columns }
}

function sentType(
  type: DuckType,
  told: Extract<DeclaredType, { kind: 'pg' }>,
  { cells, right }: { readonly cells: readonly string[]; readonly right: ReadonlySet<Cell> },
): DeclaredType {
  const other = { ...told, format: told.format === 'binary' ? undefined : ('binary' as const) }
  // Any four digits are an INTEGER in binary, too, so being readable is not enough.
  const fitOf = (from: typeof told) => {
    const read = cellDecoder(type, from)
    if (cells.some((cell) => read(cell) === undefined)) return 0
    return cells.every((cell) => right.has(read(cell) ?? '')) ? 2 : 1
  }
  const fit = fitOf(told)
  return fit < 2 && fitOf(other) > fit ? other : told
}
