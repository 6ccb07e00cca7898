import type pg from 'pg'
import {
  type Column,
  isSuccess,
  type Outcome,
  type Rows,
  TOLERATED,
} from '../../../core/outcome.js'
import { sentText } from '../../../values/postgres/cell-encoding.js'
import { checkNodePostgresValue } from '../../../values/postgres/node-postgres-values.js'
import { WireViolation } from '../../../wire/client/wire-violation.js'
import type { QueryResponse } from './bridged-client.js'

/**
 * Combines the outcomes that goldeneye decoded with what node-postgres returned for the same
 * messages. Cells keep the server's text, which has the digits that node-postgres drops. A value
 * that node-postgres returned wrongly is recorded in its column's `misreads`, and fails the comparison.
 */
export function applyResponse(
  outcomes: readonly Outcome[],
  response: QueryResponse | undefined,
): readonly Outcome[] {
  // These are mismatches in any protocol mode, and their own descriptions are more precise.
  if (outcomes.some((one) => one.kind === 'violation' || hasBinaryColumn(one))) return outcomes
  if (response?.kind !== 'results' && outcomes.some((one) => one[TOLERATED])) return outcomes
  if (!response) return [buildFailure('never finishes the query')]
  if (response.kind === 'exception')
    return [buildFailure(`fails with ${describeError(response.error)}`, response.message)]
  if (response.kind === 'error') return outcomes
  // An empty query has neither a command nor columns. A malformed tag leaves only the command empty.
  const results = response.results.filter(({ command, fields }) => command || fields.length > 0)
  return outcomes.map((outcome) =>
    isSuccess(outcome) && outcome.tag ? applyResult(outcome, results.shift()) : outcome,
  )
}

function applyResult(outcome: Outcome, result: pg.QueryArrayResult | undefined): Outcome {
  if (!result) return buildFailure('returns no result for a statement')
  if (outcome.kind === 'done' && outcome.affected !== undefined)
    return result.rowCount === null
      ? buildFailure('returns no row count')
      : { ...outcome, affected: result.rowCount }
  if (outcome.kind !== 'rows') return outcome
  if (result.rows.length !== outcome.rows.length)
    return buildFailure('returns other rows than the server sent for the statement')
  const columns = outcome.columns.map((column, at) => checkColumn(column, at, { outcome, result }))
  return { ...outcome, columns }
}

function checkColumn(
  column: Column,
  at: number,
  { outcome, result }: { readonly outcome: Rows; readonly result: pg.QueryArrayResult },
): Column {
  const { type } = column
  if (type.kind !== 'pg') return column
  const misreads = new Map<string, string>()
  for (const [index, row] of outcome.rows.entries()) {
    const cell = row[at]
    if (cell === null || cell === undefined) continue
    const note = checkValue(type.oid, sentText(cell, type), result.rows[index]?.[at])
    if (note !== undefined) misreads.set(cell, note)
  }
  const name = result.fields[at]?.name ?? ''
  return { name, type: misreads.size === 0 ? type : { ...type, misreads } }
}

/** The check runs node-postgres's parsers again, and a deeply nested value can overflow the stack. */
function checkValue(oid: number, text: string, value: unknown): string | undefined {
  try {
    return checkNodePostgresValue(oid, text, value)
  } catch {
    return 'node-postgres cannot read it'
  }
}

function hasBinaryColumn(outcome: Outcome): boolean {
  if (outcome.kind !== 'rows') return false
  return outcome.columns.some(({ type }) => type.kind === 'pg' && type.format === 'binary')
}

/** The text is part of the finding's id. Only node-postgres's own errors have messages without data. */
function describeError({ name, message }: Error): string {
  return name === 'Error' ? `"${message}"` : `a ${name}`
}

function buildFailure(what: string, message: Uint8Array = new Uint8Array()): Outcome {
  return new WireViolation(`node-postgres ${what}`, message).asOutcome()
}
