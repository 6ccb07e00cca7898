import type { Cell } from '../core/outcome.js'
import { getBaseTypeName, parseDuckType } from './types/duck-type.js'

interface TypedCell {
  readonly cell: Cell
  readonly type: string
}

const INTEGERS = ['INTEGER', 'BIGINT', 'HUGEINT']

/** More familiar types that might hold the same value, the most familiar first. */
const SIMPLER: Readonly<Record<string, readonly string[]>> = {
  TINYINT: INTEGERS,
  SMALLINT: INTEGERS,
  BIGINT: ['INTEGER'],
  HUGEINT: ['INTEGER', 'BIGINT'],
  UTINYINT: INTEGERS,
  USMALLINT: INTEGERS,
  UINTEGER: INTEGERS,
  UBIGINT: INTEGERS,
  UHUGEINT: INTEGERS,
  BIGNUM: [...INTEGERS, 'DECIMAL(18,3)'],
  DECIMAL: ['INTEGER', 'DECIMAL(18,3)'],
  FLOAT: ['DOUBLE'],
  JSON: ['VARCHAR'],
  ENUM: ['VARCHAR'],
  UUID: ['VARCHAR'],
  BIT: ['VARCHAR'],
}

/**
 * Suggests simpler types for a value: TIMESTAMP for dates and times, INTEGER for numbers, VARCHAR
 * for strings. These are guesses, and a query with a wrong one simply fails.
 */
export function suggestSimplerTypes(cell: Cell, type: string): readonly TypedCell[] {
  const key = getBaseTypeName(parseDuckType(type))
  const moment = convertToTimestamp(cell, key)
  if (moment !== undefined) return [{ cell: moment, type: 'TIMESTAMP' }]
  if (key === 'LIST' || key === 'ARRAY')
    return [{ cell: replaceElementsWithPositions(cell), type: 'INTEGER[]' }]
  return (SIMPLER[key] ?? []).map((simpler) => ({ cell, type: simpler }))
}

/**
 * Converts a date (at midnight) or a time (on 2000-01-01) to a timestamp. Undefined for other types
 * and for TIMESTAMP itself.
 */
function convertToTimestamp(cell: Cell, key: string): Cell | undefined {
  if (key === 'TIMESTAMP' || !/^(?:DATE|TIME)/.test(key)) return undefined
  if (cell === null || /infinity/.test(cell)) return cell
  if (key === 'DATE') return cell.replace(/( BC)?$/, ' 00:00:00$1')
  if (key.startsWith('TIMESTAMP')) return cell.replace(/[+-]\d\d(?= BC|$)/, '')
  return `2000-01-01 ${cell.replace(/[+-][\d:]+$/, '')}`
}

/**
 * Replaces a list's elements with their positions, for bugs that depend only on the list's shape.
 * NULLs are kept.
 */
function replaceElementsWithPositions(cell: Cell): Cell {
  if (cell === null || cell === '[]') return cell
  const elements = cell.slice(1, -1).split(', ')
  return `[${elements.map((element, at) => (element === 'NULL' ? 'NULL' : at + 1)).join(', ')}]`
}
