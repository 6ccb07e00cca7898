import { type Statement, UNTYPED } from '../core/statement.js'
import { splitStatements } from './split.js'
import { statementKind } from './statement-kind.js'

export function isCursorKind(kind: string): boolean {
  return /^(?:DECLARE|FETCH|MOVE|CLOSE)$/.test(kind)
}

export function isOriginalCursor({ isOriginal, postgres = '' }: Statement): boolean {
  return isOriginal === true && isCursorKind(statementKind(postgres))
}

/** Returns the statement that standalone DuckDB gets in place of the user's original. */
export function dropOriginal(one: Statement): Statement {
  if (!one.isOriginal) return one
  const { isOriginal: _, postgres: _original, ...rest } = one
  const isSimple = one.delivery === 'copy' || splitStatements(one.sql).length > 1
  return {
    ...rest,
    params: one.params.filter(({ type }) => type !== UNTYPED),
    delivery: isSimple ? 'simple' : one.delivery,
  }
}
