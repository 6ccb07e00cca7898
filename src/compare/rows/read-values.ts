import type { Evidence, History } from '../../core/history.js'
import type { Cell, Column, DeclaredType, Outcome, Rows } from '../../core/outcome.js'
import { createCellDecoder } from '../../values/postgres/column-reader.js'
import { DecodeError, duckTypeOfOid, wireCanonical } from '../../values/postgres/wire-canonical.js'

/** Decodes all values in the evidence to one readable text form, whether they arrived as text or binary. */
export function decodeEvidenceValues(evidence: Evidence): Evidence {
  const [reference, subject] = [evidence.reference, evidence.subject].map(decodeHistoryValues)
  return { ...evidence, reference: reference as History, subject: subject as History }
}

export function decodeHistoryValues(history: History): History {
  const checks = history.checks?.map((one) => ({ ...one, outcome: decodeOutcome(one.outcome) }))
  const records = history.records.map((one) => ({
    ...one,
    outcomes: one.outcomes.map(decodeOutcome),
  }))
  return { ...history, records, ...(checks && { checks }) }
}

function decodeOutcome<T extends Outcome | undefined>(outcome: T): T {
  return outcome?.kind === 'rows' ? (decodeRows(outcome) as T) : outcome
}

function decodeRows(answer: Rows): Rows {
  const values = answer.columns.map((column, at) => decodeColumn(column, answer.rows, at))
  if (values.every((one) => one === undefined)) return answer
  return {
    ...answer,
    columns: answer.columns.map((column, at) => (values[at] ? markColumnDecoded(column) : column)),
    rows: answer.rows.map((row, index) => row.map((cell, at) => values[at]?.[index] ?? cell)),
  }
}

/** Decodes a column. Returns undefined to leave it unchanged if its type is unknown or a cell is invalid. */
function decodeColumn(
  { type }: Column,
  rows: Rows['rows'],
  at: number,
): readonly Cell[] | undefined {
  if (type.kind === 'duckdb') return undefined
  const duckType = duckTypeOfOid(type.oid, type.modifier)
  // Only a numeric without precision has no corresponding DuckDB type.
  const read = duckType ? createCellDecoder(duckType, type) : (cell: string) => readAs(cell, type)
  const values = rows.map((row) => {
    const cell = row[at] ?? null
    return cell === null ? null : read(cell)
  })
  return values.includes(undefined) ? undefined : (values as readonly Cell[])
}

/** Returns undefined if the cell is invalid for the type, or the type is unknown. */
export function readAs(cell: string, type: DeclaredType): string | undefined {
  try {
    return wireCanonical(cell, type) ?? undefined
  } catch (error) {
    if (error instanceof DecodeError) return undefined
    throw error
  }
}

function markColumnDecoded({ name, type }: Column): Column {
  if (type.kind === 'duckdb') return { name, type }
  const { kind, oid, modifier } = type
  return { name, type: { kind, oid, modifier, isRead: true } }
}
