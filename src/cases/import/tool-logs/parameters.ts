import { significantTokens } from '../../../sql/lexer.js'
import { statementKind } from '../../../sql/statement-kind.js'

/** The reason to skip a statement with `?`, `$1`, `$name` or `%s`, in a log that never has parameter values. */
export function explainMissingValues(sql: string): string | undefined {
  if (!/[?$%]/.test(sql) || statementKind(sql) === 'PREPARE') return undefined
  const isMissing = significantTokens(sql).some(
    ({ text, start }) =>
      /^(?:\?\d*|\$\w+)$/.test(text) || /^[(,]\s*%s\b/.test(sql.slice(start, start + 20)),
  )
  return isMissing ? 'has parameters whose values are not in the log' : undefined
}
