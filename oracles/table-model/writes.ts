import {
  type CopyFromStdin,
  copiedRows,
  identifierName,
  nodeOf,
  nodesOf,
  normalizeIdentifier,
  type Outcome,
  type Row,
  type Statement,
} from '../../src/building-blocks.js'
import { type Command, findChildByRule, NotPredicted } from './command.js'
import { applyInsert, insertNew } from './insert.js'
import { applyMerge } from './merge.js'
import type { Change, ModelContext } from './model-context.js'
import { fillDefaults } from './new-rows.js'
import { buildValuesCte, runModelQuery } from './queries.js'
import { predictWriteOutcome } from './returning.js'
import {
  listStoredColumns,
  type ModelColumn,
  requireColumnIndex,
  requireKnownTable,
} from './tables.js'
import { applyDelete, applyTruncate, applyUpdate } from './update.js'
import { addCommonTables } from './with-clause.js'

const WRITES: Readonly<
  Record<string, (command: Command, moment: ModelContext) => Promise<Change>>
> = {
  InsertStatement: applyInsert,
  UpdateStatement: applyUpdate,
  DeleteStatement: applyDelete,
  MergeIntoStatement: applyMerge,
  TruncateStatement: async (command, moment) => applyTruncate(command, moment),
}

/**
 * Returns a function that applies a write to the model's tables, or undefined if the statement is
 * not a write.
 */
export function writeOf(
  command: Command,
): ((moment: ModelContext) => Promise<Written>) | undefined {
  const apply = WRITES[command.node.rule]
  return (
    apply &&
    (async (moment) => {
      const change = await apply(command, await addCommonTables(command, moment))
      if (hasMergeReturningBug(command)) return { change, due: undefined }
      return { change, due: await predictWriteOutcome(command, change, moment) }
    })
  )
}

export interface Written {
  readonly change: Change
  /** The expected outcome; undefined if DuckDB itself is known to return a wrong one. */
  readonly due: Outcome | undefined
}

/**
 * DuckDB applies such a MERGE correctly but returns garbage:
 * https://github.com/duckdb/duckdb/issues/24666
 */
function hasMergeReturningBug({ node }: Command): boolean {
  const updates = nodesOf(node, 'NotMatchedClause').filter(
    (clause) => nodeOf(clause, 'BySource') && nodeOf(clause, 'UpdateMatchClause'),
  )
  return updates.length > 0 && findChildByRule(node, 'ReturningClause') !== undefined
}

/** Applies COPY FROM STDIN. Each field is cast from text to the column's type. */
export async function copyIn(
  copy: CopyFromStdin,
  data: Statement['copyData'],
  moment: ModelContext,
): Promise<Written> {
  const table = requireKnownTable(moment.tables, normalizeIdentifier(copy.table))
  const columns =
    copy.columns.length === 0
      ? listStoredColumns(table)
      : copy.columns.map(
          (one) => table.columns[requireColumnIndex(table, identifierName(one))] as ModelColumn,
        )
  const texts = copiedRows({ copy, columns }, data)
  if (!texts) throw new NotPredicted('the COPY data is invalid')
  const given = {
    names: columns.map(({ name }) => name),
    rows: await castRowsToColumnTypes(columns, texts, moment),
  }
  const change = await insertNew(table, await fillDefaults(table, given, moment), moment)
  return { change, due: { kind: 'done', affected: change.affected } }
}

async function castRowsToColumnTypes(
  columns: readonly ModelColumn[],
  rows: readonly Row[],
  { evaluate }: ModelContext,
): Promise<readonly Row[]> {
  if (rows.length === 0) return []
  const texts = columns.map((_, at) => ({ name: `c${at}`, type: 'VARCHAR' }))
  const casts = columns.map(({ type }, at) => `CAST(c${at} AS ${type})`)
  const query = `WITH ${buildValuesCte('copied', texts, rows)} SELECT ${casts.join(', ')} FROM copied`
  return (await runModelQuery(evaluate, query)).rows
}

/** Whether the endpoint rejected a statement before executing it. The model does not predict such errors. */
export function isRejectedBeforeExecution(outcome: Outcome): boolean {
  if (outcome.kind !== 'error') return false
  const classes = ['parser', 'binder', 'catalog', 'not-implemented', 'not-sent', 'permission']
  return classes.includes(outcome.errorClass) || outcome.sqlstate === '0A000'
}
