import type { AllowedPart, AllowedRows } from '../../../core/allowed-rows.js'
import type { Outcome, Rows } from '../../../core/outcome.js'
import type { UnstableFunctions } from '../../../core/profile.js'
import type { Statement } from '../../../core/statement.js'
import { changesNothing } from '../../../sql/effects.js'
import { dropOriginal } from '../../../sql/original.js'
import { type QueryShape, queryShape } from '../../../sql/query-shape.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { diffAgainstValueLists, findDisallowedRow } from '../../rows/allowed-rows.js'
import { findNondeterministicColumns } from '../nondeterminism.js'
import { CursorRows } from './cursor-rows.js'
import { hasOnlyEqualTies } from './equal-ties.js'
import { sliceTokenText } from './query-text.js'
import {
  type AskReference,
  type Cut,
  fetchDistinctOnCandidates,
  fetchRowsAroundLimit,
  selectParts,
} from './ties.js'
import { buildValueList } from './value-lists.js'
import { fetchAllowedValues } from './values.js'

/** Whether the query can be rerun: it is a single SELECT whose result was read completely. */
function canRerun({ sql, compare, wire }: Statement): boolean {
  const isPart = wire?.abandon || wire?.describeOnly || wire?.cancelAfterMs !== undefined
  return !compare && !isPart && statementKind(sql) === 'SELECT' && splitStatements(sql).length === 1
}

/** Whether the query has a LIMIT, a DISTINCT ON, or a call whose allowed values can be listed. */
function mayHaveOtherResults(statement: Statement): boolean {
  if (!canRerun(statement) || !changesNothing(statement.sql)) return false
  const { limit, distinct, tokens, arms } = queryShape(statement.sql)
  if (limit || typeof distinct !== 'string' || tokens.some(({ word }) => word === 'OVER'))
    return true
  return arms[0]?.some((item) => buildValueList(statement.sql, item)) ?? false
}

interface SessionStatement {
  readonly session: string
  readonly statement: Statement
}

interface Lookup {
  readonly ask: AskReference
  readonly functions?: UnstableFunctions
  readonly cursors: CursorRows
}

/**
 * Asks the reference which other results would be correct for a nondeterministic query. Returns
 * undefined if that cannot be determined.
 */
async function findAllowedRows(
  step: SessionStatement,
  reference: Outcome | undefined,
  by: Lookup,
): Promise<AllowedRows | undefined> {
  by.cursors.follow(step.session, step.statement)
  if (reference?.kind !== 'rows' || reference.rows.length === 0) return undefined
  const { sql } = step.statement
  const shape = queryShape(sql)
  const { whole, columns } = findNondeterministicColumns(shape, reference, by.functions)
  if (whole) return undefined
  const query = { sql, shape, reference }
  if (typeof shape.distinct !== 'string') {
    const parts = await fetchDistinctOnCandidates(query, by.ask)
    return parts && validateParts(parts, reference)
  }
  if (columns.every(({ isPerStatement }) => isPerStatement)) {
    const varying = columns.map(({ index }) => index)
    return isCut(shape, reference) ? findRowsOfPage(step, { ...query, varying }, by) : undefined
  }
  const only = columns.length === 1 ? columns[0] : undefined
  if (only?.isWindow && (await hasOnlyEqualTies(query, only.index, by.ask)))
    return { parts: [{ from: 0, to: reference.rows.length, rows: reference.rows }] }
  const loose = new Set(columns.map(({ index }) => index))
  const values = await fetchAllowedValues(query, loose, by.ask)
  if (!values) return undefined
  const diff = diffAgainstValueLists(
    values,
    { columns: reference.columns, rows: reference.rows },
    columns,
  )
  return diff.kind === 'same' ? { values } : undefined
}

async function findRowsOfPage(
  { session, statement }: SessionStatement,
  cut: Cut & { readonly varying: readonly number[] },
  { ask, cursors }: Lookup,
): Promise<AllowedRows | undefined> {
  const offset = readOffset(cut.shape, statement)
  if (offset === undefined) return undefined
  const all = await cursors.fetch(session, statement, { cut, ask })
  const parts = all
    ? selectParts(all, offset, cut.reference.rows.length)
    : await fetchRowsAroundLimit(cut, offset, ask)
  const allowed = parts && validateParts(parts, cut.reference, cut.varying)
  return allowed && { ...allowed, offset, cursor: cursors.findNumber(session, statement) }
}

/** ORMs send the offset as a parameter, which is a string literal if it had no type. */
function readOffset({ limit }: QueryShape, statement: Statement): number | undefined {
  if (limit?.offset !== undefined) return limit.offset
  const clause = sliceTokenText(statement.sql, limit?.tokens ?? [])
  const [, number, literal] =
    /\bOFFSET\s+(?:\$(\d+)|'(\d+)')(?:::\w+)?\s*(?:$|;|LIMIT|ROW|FETCH)/i.exec(clause) ?? []
  const text = literal ?? dropOriginal(statement).params[Number(number) - 1]?.text ?? ''
  return /^\d+$/.test(text) ? Number(text) : undefined
}

function isCut({ limit }: QueryShape, { rows }: Rows): boolean {
  return limit !== undefined && (limit.hasOffset || rows.length >= (limit.count ?? 0))
}

/**
 * Returns undefined if the reference's own result is not among the allowed rows, for example
 * because a view returns random values.
 */
function validateParts(
  parts: readonly AllowedPart[],
  reference: Rows,
  varying: readonly number[] = [],
): AllowedRows | undefined {
  if (findDisallowedRow(reference.rows, parts, varying)) return undefined
  return varying.length > 0 ? { parts, varying } : { parts }
}

/**
 * Binds `findAllowedRows` to the functions that either side reports as unstable, for use while
 * executing a plan.
 */
export function createAllowedRowsFinder(functions: UnstableFunctions | undefined) {
  const cursors = new CursorRows()
  return {
    mayAsk: mayHaveOtherResults,
    find: (step: SessionStatement, reference: Outcome | undefined, ask: AskReference) =>
      findAllowedRows(step, reference, { ask, functions, cursors }),
    forgetRows: () => cursors.forgetRows(),
  }
}
