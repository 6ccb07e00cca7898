import type { Cell, DeclaredType, Rows } from '../../model/outcome.js'
import { type DuckType, parseDuckType } from '../../types/duck-type.js'
import { cellDecoder } from '../../values/postgres/column-reader.js'

/** Gives a column the other format, text or binary, if only in that one all of its cells are readable, or all are right. */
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
