import { identifierName, significantTokens } from '../../../src/building-blocks.js'
import type { CreatedTables } from './changes.js'
import type { Scan } from './scan.js'

const TABLE = /"\$\{schema:lake\}"\."?(\w+)"?(?:\s+(?:AS\s+)?(\w+))?/g
const MATERIALIZED_CTE = /\b\w+ AS MATERIALIZED \(([^()]*)\)/g

/** The common table expressions that the client sends to the server as a whole. */
export function listMaterializedCtes(sql: string): readonly string[] {
  return [...sql.matchAll(MATERIALIZED_CTE)].map(([, body = '']) => body.trim())
}

/**
 * Derives one scan per table, with the column-to-constant comparisons pushed down. The client
 * evaluates the rest locally.
 */
export function deriveTableScans(sql: string, made: CreatedTables): readonly Scan[] {
  const text = sql.replaceAll(MATERIALIZED_CTE, '')
  const words = new Set(significantTokens(text).map((token) => identifierName(token.text)))
  const comparisons = findColumnComparisons(text)
  return [...text.matchAll(TABLE)].map(([, table = '', alias]) => {
    const types = made.get(table) ?? new Map<string, string>()
    const compared = comparisons.filter(
      ({ qualifier = table, column }) =>
        types.has(column) && (qualifier === table || qualifier === alias),
    )
    const conditions = new Set(
      compared.map((one) => formatPushedDownCondition(types.get(one.column), one)),
    )
    const named = new Set([...compared.map(({ column }) => column), ...words])
    const columns = [...named].filter((name) => types.has(name))
    const limit = columns.length === 0 ? /\bLIMIT \d+/.exec(text)?.[0] : undefined
    return { table, columns, conditions: [...conditions], limit }
  })
}

interface ColumnComparison {
  readonly qualifier: string | undefined
  readonly column: string
  readonly operator: string
  readonly constants: readonly string[]
}

const COMPARISON =
  /(?:(\w+)\.)?"?([a-z_]\w*)"?(?:::\w+)? ?(<=|>=|=|<|>|IN) ?(\d+|'[^']*(?:''[^']*)*'|\[[\d', ]+\])/gi
const EXCHANGED = /((?<!\d)\d+|'[^']*(?:''[^']*)*') ?(<=|>=|<|>) ?((?:\w+\.)?[a-z_]\w*)/gi
const OPPOSITE: Readonly<Record<string, string>> = { '<': '>', '>': '<', '<=': '>=', '>=': '<=' }

/** Finds `column < constant`, `constant >= column` and `column IN (constants)`, except inside an OR. */
function findColumnComparisons(sql: string): readonly ColumnComparison[] {
  const text = removeOrGroups(sql).replaceAll(
    EXCHANGED,
    (_, constant, operator, column) => `${column} ${OPPOSITE[operator]} ${constant}`,
  )
  return [...text.matchAll(COMPARISON)].map(
    ([, qualifier, column = '', operator = '', constants = '']) => {
      const isList = constants.startsWith('[')
      const all = isList ? (constants.match(/'[^']*'|\d+/g) ?? []) : [constants]
      return { qualifier, column, operator: isList && !all[1] ? '=' : operator, constants: all }
    },
  )
}

/** Removes every parenthesized group that contains OR. The remaining parentheses become square brackets. */
function removeOrGroups(sql: string): string {
  const rest = sql.replaceAll(/\(([^()]*)\)/g, (_, inside: string) =>
    /\bOR\b/.test(inside) ? '' : `[${inside}]`,
  )
  return rest === sql ? sql : removeOrGroups(rest)
}

/**
 * Formats a pushed-down condition. All constants are quoted, even numbers, and strings are compared
 * bytewise.
 */
function formatPushedDownCondition(
  type = '',
  { column, operator, constants }: ColumnComparison,
): string {
  const collation = type.startsWith('VARCHAR') ? ' COLLATE "C"' : ''
  const quoted = constants.map((text) => (text.startsWith("'") ? text : `'${text}'`) + collation)
  return `"${column}" ${operator} ${operator === 'IN' ? `(${quoted.join(', ')})` : quoted[0]}`
}
