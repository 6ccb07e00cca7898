import { type DuckDBMaterializedResult, ResultReturnType, StatementType } from '@duckdb/node-api'
import { isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { hasResultRows, readResultRows } from '../../targets/duckdb/read-result.js'
import { readResultColumns } from '../../targets/duckdb/result-columns.js'
import type { EngineResult } from '../engine.js'

/** Copies a finished statement's whole result out of DuckDB's memory. */
export function readResult(sql: string, result: DuckDBMaterializedResult): EngineResult {
  const type = result.statementType
  if (hasResultRows(sql, result)) {
    const columns = readResultColumns(result)
    const rows = readResultRows(result, columns, (value) => value)
    const verb = deriveCommandTag(sql, type, false)
    return { columns, rows, verb, affected: isDml(verb) ? rows.length : undefined }
  }
  const isTable = type === StatementType.CREATE && statementKind(sql) === 'CREATE TABLE'
  const created = isTable ? readCreatedRowCount(result) : undefined
  const verb = deriveCommandTag(sql, type, created !== undefined)
  const changed = result.returnType === ResultReturnType.CHANGED_ROWS
  return { columns: undefined, rows: [], verb, affected: changed ? result.rowsChanged : created }
}

const CHANGES: ReadonlyMap<StatementType, string> = new Map([
  [StatementType.INSERT, 'INSERT'],
  [StatementType.UPDATE, 'UPDATE'],
  [StatementType.DELETE, 'DELETE'],
  [StatementType.MERGE_INTO, 'MERGE'],
])

/** PostgreSQL's command tag without the count. PostgreSQL tags CREATE TABLE AS as SELECT. */
function deriveCommandTag(sql: string, type: StatementType, createdRows: boolean): string {
  const kind = statementKind(sql)
  if (kind === 'TRUNCATE') return 'TRUNCATE TABLE'
  if (type === StatementType.SELECT) return kind === 'SHOW' ? kind : 'SELECT'
  return createdRows ? 'SELECT' : (CHANGES.get(type) ?? kind)
}

/** CREATE TABLE AS returns its row count. So does a CREATE INDEX IF NOT EXISTS that does nothing, but that count is garbage. */
function readCreatedRowCount(result: DuckDBMaterializedResult): number | undefined {
  const count = result.rowCount > 0 ? result.getChunk(0).getColumnValues(0)[0] : undefined
  return typeof count === 'bigint' ? Number(count) : undefined
}
