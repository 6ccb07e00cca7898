export interface WrongValueExample {
  readonly statement: string
  readonly reference: string
  readonly subject: string
  readonly hex?: string
}

/** The results for one type and one transfer method. All counts are numbers of values. */
export interface MatrixCell {
  readonly way: string
  readonly notApplicable?: string
  readonly same: number
  readonly lossy: number
  readonly wrong: number
  readonly refused: number
  readonly loss?: { readonly because: string }
  readonly message?: string
  readonly examples: readonly WrongValueExample[]
}

export interface MatrixRow {
  readonly type: string
  /** The OID of the result column; undefined if the endpoint does not have the type. */
  readonly oid?: number
  readonly modifier?: number
  /** The first boundary value as returned in text format; null is NULL. */
  readonly text?: string | null
  readonly missing?: string
  readonly cells: readonly MatrixCell[]
}

export interface ProbeReportHeader {
  readonly endpoint: { readonly name: string; readonly version: string; readonly profile: string }
  readonly reference: string
  /** The date that the caller has given, such as `2026-11-22`. */
  readonly date: string
}

export interface MatrixReport extends ProbeReportHeader {
  readonly goldeneye: 'type matrix 1'
  readonly seed: string
  readonly valuesPerType: number
  readonly rows: readonly MatrixRow[]
  readonly unprobed: readonly string[]
  /** If the endpoint was lost: at which type, and why. `rows` has the types before that one. */
  readonly ended?: string
}

export type CellState = 'right' | 'lossy' | 'wrong' | 'refused' | 'not-applicable'

/**
 * One wrong value makes a cell wrong. `refused` takes a majority, because an endpoint without the
 * type may still accept NULL.
 */
export function classifyMatrixCell(cell: MatrixCell): CellState {
  const isAsked = cell.same + cell.lossy + cell.wrong + cell.refused > 0
  if (cell.notApplicable !== undefined || !isAsked) return 'not-applicable'
  if (cell.wrong > 0) return 'wrong'
  if (cell.lossy > 0) return 'lossy'
  return cell.refused > cell.same ? 'refused' : 'right'
}

export function computeMatrixTotals({ rows }: Pick<MatrixReport, 'rows'>) {
  const cells = { right: 0, lossy: 0, wrong: 0, refused: 0, 'not-applicable': 0 }
  let [comparisons, differences, refusedValues] = [0, 0, 0]
  for (const cell of rows.flatMap((row) => row.cells)) {
    const state = classifyMatrixCell(cell)
    cells[state] += 1
    comparisons += cell.same + cell.lossy + cell.wrong
    differences += cell.wrong
    if (state !== 'refused') refusedValues += cell.refused
  }
  const missing = rows.filter((row) => row.missing !== undefined).length
  const types = rows.length - missing
  return { comparisons, differences, cells, types, missing, refusedValues }
}
