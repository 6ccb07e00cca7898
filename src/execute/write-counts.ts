import { isSuccess, type Reply } from '../core/outcome.js'
import type { Statement } from '../core/statement.js'
import { splitStatements } from '../sql/split.js'
import { changesRows, changesSchema } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'

function isWrite(kind: string): boolean {
  return changesRows(kind) || changesSchema(kind) || /^(?:COMMENT|ATTACH|DETACH)$/.test(kind)
}

/** Counts the statements of a text that changed rows or the catalog, and that the server acknowledged. */
export function countWrites({ sql, copyData, wire }: Statement, { outcomes }: Reply): number {
  if (wire?.describeOnly) return 0
  return splitStatements(sql).filter(
    ({ text }, at) =>
      isSuccess(outcomes[at]) && (copyData !== undefined || isWrite(statementKind(text))),
  ).length
}
