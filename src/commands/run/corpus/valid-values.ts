import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { parseStringLiteral } from '../../../sql/string-value.js'

/** Returns the first column of a query's result, or nothing if the query fails. */
export type ReadColumn = (sql: string) => Promise<readonly string[]>

const COUNTS = Array.from({ length: 20 }, (_, at) => at + 1)
const TEXT_LENGTH_MAX = 300

/** Finds distinct values that fit a column's type and pass its CHECK constraints, among their own literals and some common values. */
export async function findValidValues(
  { name, type }: { readonly name: string; readonly type: string },
  checks: readonly string[],
  read: ReadColumn,
): Promise<readonly string[] | undefined> {
  const candidates = [
    ...checks.flatMap(listNearValues),
    ...COUNTS.flatMap((n) => [`${n}`, `${n / 25}`, `${2020 + n}-01-15`]),
  ]
  const column = quoteIdentifier(name)
  const values = await read(
    `SELECT DISTINCT ${column}::VARCHAR
     FROM (SELECT TRY_CAST(unnest([${candidates.map(quoteString).join()}]) AS ${type}) AS ${column})
     WHERE ${[`${column} IS NOT NULL`, ...checks].map((check) => `TRY(${check})`).join(' AND ')} ORDER BY 1`,
  )
  return values.length > 0 ? values : undefined
}

/** A string may be a value or a LIKE pattern, and a number may be a bound or a length. */
function listNearValues(check: string): readonly string[] {
  return significantTokens(check).flatMap(({ kind, text }) => {
    if (kind === 'string') {
      const value = parseStringLiteral(text)
      return [value, ...COUNTS.map((n) => value.replaceAll('%', `x${n}`))]
    }
    if (kind !== 'number') return []
    const number = Number(text)
    const ofLength = COUNTS.map((n) =>
      String.fromCharCode(64 + n).repeat(Math.min(number, TEXT_LENGTH_MAX)),
    )
    return [...[number - 1, number, number + 1, number / 2].map(String), ...ofLength]
  })
}
