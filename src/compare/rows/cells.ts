import { buildGap, type Gap } from '../../core/gap.js'
import type { History } from '../../core/history.js'
import type { Cell, Column, Row, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import {
  applyLossProjection,
  applyProjection,
  type ColumnLoss,
  listColumnLosses,
} from '../../values/compare/projection.js'
import { columnReader } from '../../values/postgres/column-reader.js'
import { type DuckType, parseDuckType } from '../../values/types/duck-type.js'
import { lostOnWire } from '../../values/types/loss-on-wire.js'
import { OID } from '../../values/types/sql-types.js'
import { createChangesSorter } from './snapshot-changes.js'

/** Both sides' rows as canonical text, and a list of the details that were removed from them. */
export interface ComparableRows {
  readonly reference: readonly Row[]
  readonly subject: readonly Row[]
  readonly ignored: readonly Gap[]
}

/**
 * Converts both results to canonical text and removes the details that the protocol or the profile
 * loses. Cells that are invalid for their type are marked.
 */
export function comparableRows(
  reference: Rows,
  subject: Rows,
  types: Profile['types'] = new Map(),
): ComparableRows {
  const losses = reference.columns.map((column, at) =>
    ignoreCreationOrder(reference, at, findColumnLosses(column, subject.columns[at], types)),
  )
  return {
    reference: applyLosses(reference.rows, losses),
    subject: applyLosses(canonicalizeRows(subject, reference.columns), losses),
    ignored: losses.flatMap((loss) => loss?.ignored ?? []),
  }
}

/** Converts the subject's rows to canonical text without removing anything. */
export function canonicalizeRows(subject: Rows, reference: readonly Column[]): readonly Row[] {
  const rows = subject.rows.map((row) => row.slice())
  for (const [index, column] of subject.columns.entries()) {
    const read = createCellReader(column, reference[index])
    if (read) rewriteColumn(rows, index, read)
  }
  return rows
}

/** Works column by column, which is twice as fast as row by row. */
function rewriteColumn(rows: readonly Cell[][], index: number, read: (cell: Cell) => Cell): void {
  for (const row of rows) {
    const cell = row[index]
    if (cell !== null && cell !== undefined) row[index] = read(cell)
  }
}

function createCellReader(
  subject: Column,
  reference: Column | undefined,
): ((cell: Cell) => Cell) | undefined {
  if (reference?.type.kind !== 'duckdb' || subject.type.kind === 'duckdb') return undefined
  return columnReader(parseDuckType(reference.type.name), subject.type)
}

interface ColumnLosses {
  readonly reduce: (cell: Cell) => Cell
  readonly ignored: readonly Gap[]
}

/** Returns undefined if nothing is lost, which is true of most columns and of any in-process subject. */
function findColumnLosses(
  reference: Column,
  subject: Column | undefined,
  types: Profile['types'],
): ColumnLosses | undefined {
  if (reference.type.kind !== 'duckdb' || subject?.type.kind !== 'pg') return undefined
  const type = parseDuckType(reference.type.name)
  const onWire = lostOnWire(type)
  const declared = listColumnLosses(type, types)
  if (onWire === undefined && declared.length === 0) return undefined
  const what = `part of ${type.name}`
  return {
    reduce: (cell) => applyCellLosses(cell, type, declared),
    ignored: [
      ...(onWire === undefined ? [] : [buildGap('tolerated', 'cell', what, onWire)]),
      ...declared.map(({ of, because }) => buildGap('tolerated', 'cell', `part of ${of}`, because)),
    ],
  }
}

/** Adds the order of the objects that a DuckLake snapshot created to a column's other losses. */
function ignoreCreationOrder(
  { columns, rows }: Rows,
  index: number,
  losses: ColumnLosses | undefined,
): ColumnLosses | undefined {
  const sort = createChangesSorter(columns[index] as Column, rows, index)
  if (!sort) return losses
  const what = 'the order of the objects that a snapshot created'
  const gap = buildGap('nondeterministic', 'cell', what, 'DuckLake lists them in any order')
  return {
    reduce: (cell) => (losses ? losses.reduce(sort(cell)) : sort(cell)),
    ignored: [...(losses?.ignored ?? []), gap],
  }
}

function applyCellLosses(cell: Cell, type: DuckType, declared: readonly ColumnLoss[]): Cell {
  return declared.reduce(
    (left, loss) => applyLossProjection(left, type, loss),
    applyProjection(cell, type, 'untagged'),
  )
}

function applyLosses(
  rows: readonly Row[],
  losses: readonly (ColumnLosses | undefined)[],
): readonly Row[] {
  if (losses.every((loss) => loss === undefined)) return rows
  return rows.map((row) => row.map((cell, at) => losses[at]?.reduce(cell) ?? cell))
}

/**
 * Whether the endpoint sent a precision with any DECIMAL, so that a DECIMAL without one has lost
 * it. False for PostgreSQL, which omits it for some computed values.
 */
export function sendsPrecisions({ records }: History, { sql }: Pick<Profile, 'sql'>): boolean {
  if (sql === 'postgres') return false
  return records.some(({ outcomes }) =>
    outcomes.some(
      (outcome) =>
        outcome.kind === 'rows' &&
        outcome.columns.some(
          ({ type }) => type.kind === 'pg' && type.oid === OID.numeric && type.modifier >= 0,
        ),
    ),
  )
}
