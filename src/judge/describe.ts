import { aroundChange, clip, firstLine } from '../model/clip.js'
import { unreachable } from '../model/errors.js'
import type { Column, DeclaredType, Outcome, Row } from '../model/outcome.js'
import type { MismatchKind } from '../model/verdict.js'

const ROWS_SHOWN_MAX = 20

export function typeName(type: DeclaredType): string {
  if (type.kind === 'duckdb') return type.name
  return type.modifier === -1 ? `oid ${type.oid}` : `oid ${type.oid} modifier ${type.modifier}`
}

/** The column names and types, then at most twenty rows. */
export function describeRows(columns: readonly Column[], rows: readonly Row[]): string {
  const heading = columns.map((column) => `${column.name} ${typeName(column.type)}`).join(' | ')
  const shown = rows.slice(0, ROWS_SHOWN_MAX).map(describeRow)
  const rest = rows.length - shown.length
  return [heading, ...shown, ...(rest > 0 ? [`and ${rest} more rows`] : [])].join('\n')
}

export function describeRow(row: Row): string {
  return row.map((cell) => (cell === null ? 'NULL' : cell)).join(' | ')
}

const CHANGE_LENGTH_MAX = 200
const CELL_SHOWN_MAX = 60
/** A column without an alias has its whole expression as its name. */
const NAME_LENGTH_MAX = 30

/** How a row became another. Of a long row, only the first cell that differs is shown, around the place where it does. */
export function describeChange(
  columns: readonly Column[],
  [one, other]: readonly [Row, Row],
  tolerant: ReadonlyMap<number, unknown> = new Map(),
): string {
  const whole = `(${describeRow(one)}) became (${describeRow(other)})`
  if (whole.length <= CHANGE_LENGTH_MAX) return whole
  const changed = [...one.keys()].filter((at) => one[at] !== other[at])
  // A cell that may differ a little is named only if no other cell differs.
  const at = changed.find((index) => !tolerant.has(index)) ?? changed[0] ?? 0
  const change = aroundChange(one[at] ?? 'NULL', other[at] ?? 'NULL', CELL_SHOWN_MAX)
  const name = clip(columns[at]?.name ?? String(at + 1), NAME_LENGTH_MAX)
  const far = change.same > CELL_SHOWN_MAX && `at character ${change.same + 1}`
  const where = [one.length > 1 && `in column ${name}`, far].filter(Boolean).join(' ')
  return `${where && `${where}, `}${change.left} became ${change.right}`
}

export function describeOutcome(outcome: Outcome | undefined): string {
  if (!outcome) return 'nothing was executed'
  switch (outcome.kind) {
    case 'rows':
      return rowCountText(outcome.rows.length)
    case 'done':
      return outcome.affected === undefined ? 'done' : `${rowCountText(outcome.affected)} changed`
    case 'error': {
      const code = outcome.lacksSqlstate ? 'without SQLSTATE' : (outcome.sqlstate ?? '')
      return `${`error ${outcome.errorClass} ${code}`.trim()}: ${firstLine(outcome.message)}`
    }
    case 'violation': {
      const due = outcome.unanswered ? `; ${outcome.unanswered} is not answered` : ''
      return `protocol violation: ${outcome.what} (bytes ${outcome.hex})${due}`
    }
    case 'unknown':
      return `unknown (${outcome.reason}): ${firstLine(outcome.detail)}`
    default:
      return unreachable(outcome)
  }
}

export function rowCountText(count: number): string {
  return `${count} row${count === 1 ? '' : 's'}`
}

/** One difference between two outcomes. The oracle adds the step at which it was found. */
export interface Difference {
  readonly mismatch: MismatchKind
  readonly summary: string
  readonly reference: string
  readonly subject: string
}
