import { mapStatements, type Plan, statementAt } from '../../../../core/plan.js'
import type { Statement } from '../../../../core/statement.js'
import { knownCopyFromStdin } from '../../../../sql/copy-from-stdin.js'
import { findInsertRowRanges } from '../../../../sql/values-rows.js'
import { type CopyPieces, splitCopyData } from '../../../../wire/client/copy-pieces.js'
import type { Search } from '../search.js'
import { minimizeByChunks } from '../sweep.js'
import { replaceStepSql } from '../with-text.js'

/**
 * Removes rows from the data of each COPY FROM STDIN, then columns from both its column list and
 * its data.
 */
export async function reduceCopiedRows(search: Search): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    const copied = readCopyStep(search.plan, index)
    if (!copied) continue
    await minimizeByChunks(search, copied.pieces.rows, (rows) =>
      replaceCopyRows(search.plan, index, rows),
    )
    const columns = [...copied.copy.columns.keys()]
    const base = search.plan
    await minimizeByChunks(search, columns, (kept) => keepCopyColumns(base, index, kept))
  }
}

export function* listCopyRowRemovals(plan: Plan) {
  for (let index = plan.steps.length - 1; index >= 0; index -= 1) {
    const rows = readCopyStep(plan, index)?.pieces.rows ?? []
    for (let at = rows.length - 1; at >= 0; at -= 1) {
      const shorter = replaceCopyRows(plan, index, rows.toSpliced(at, 1))
      if (shorter) yield { what: `row ${at + 1} of the data that it copies`, plan: shorter }
    }
  }
}

function readCopyStep({ steps }: Plan, index: number) {
  const step = steps[index]
  if (step?.kind !== 'statement' || !step.statement.copyData) return undefined
  const { statement } = step
  const copy = knownCopyFromStdin(statement.sql)
  const pieces = copy && splitCopyData(step.statement.copyData, copy)
  return pieces && { statement, copy, pieces }
}

function replaceCopyRows(plan: Plan, index: number, rows: CopyPieces['rows']): Plan | undefined {
  const copied = readCopyStep(plan, index)
  return copied && updateStatement(plan, copied.statement, { copyData: copied.pieces.join(rows) })
}

/** The omitted columns get their default values. */
function keepCopyColumns(plan: Plan, index: number, kept: readonly number[]): Plan | undefined {
  const copied = readCopyStep(plan, index)
  if (!copied || kept.length === 0 || copied.statement.postgres !== undefined) return undefined
  const { sql } = copied.statement
  const { copy, pieces } = copied
  const list = kept.map((at) => copy.columns[at]).join(', ')
  const open = sql.indexOf('(')
  return updateStatement(plan, copied.statement, {
    sql: `${sql.slice(0, open)}(${list}${sql.slice(sql.indexOf(')', open))}`,
    copyData: pieces.join(pieces.rows.map((row) => kept.map((at) => row[at] ?? ''))),
  })
}

function updateStatement(plan: Plan, statement: Statement, more: Partial<Statement>): Plan {
  const { same, sql } = statement
  const isSame = (one: Statement) => same !== undefined && one.same === same && one.sql === sql
  return mapStatements(plan, (one) => (one === statement || isSame(one)) && { ...one, ...more })
}

/** Shorter INSERTs are left to the general removal of list items. */
const ROWS_MIN = 100

/** Removes rows from large INSERTs early. Most are irrelevant, and this keeps all later candidates short. */
export async function reduceInsertedRows(search: Search): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    const { plan } = search
    const sql = statementAt(plan, index)?.sql ?? ''
    const rows = findInsertRowRanges(sql)
    const [first, last] = [rows[0], rows.at(-1)]
    if (!first || !last || rows.length < ROWS_MIN) continue
    const texts = rows.map(({ start, end }) => sql.slice(start, end))
    const [before, behind] = [sql.slice(0, first.start), sql.slice(last.end)]
    await minimizeByChunks(search, texts, (kept) =>
      kept.length === 0
        ? undefined
        : replaceStepSql(plan, index, before + kept.join(', ') + behind),
    )
  }
}
