import { excerptFirstDifference } from '../../core/clip.js'
import type { AnyMismatch } from '../../core/mismatch-code.js'
import type { Cell } from '../../core/outcome.js'
import { findTypeNameByOid } from '../../values/types/sql-types.js'

const CHANGED_LENGTH_MAX = 30
const CELL_LENGTH_MAX = 60

const NULL_TEXT = "the string 'NULL'"

export function formatExpected(expected: string, actual: string): string {
  return `expected ${expected}, got ${actual}`
}

/** Formats a cell in canonical text, so that NULL, the string `'NULL'` and the empty string differ. */
function formatCell(cell: Cell): string {
  if (cell === null) return 'NULL'
  const opaque = /^\?"([^"\\]*(?:\\.[^"\\]*)*)"$/s.exec(cell)?.[1]?.replaceAll(/\\(["\\])/g, '$1')
  const text = opaque ?? cell.replace(/^\?"NULL"/, NULL_TEXT)
  return text === 'NULL' ? NULL_TEXT : text || 'an empty string'
}

/** Formats two cells that differ, short enough that both fit into a headline. */
export function formatCellPair(expected: Cell, actual: Cell): readonly [string, string] {
  const [one, other] = clipAroundDifference(
    formatCell(expected),
    formatCell(actual),
    CELL_LENGTH_MAX,
  )
  return [joinCells([one]), joinCells([other])]
}

/** Parentheses delimit a row of several cells, and a value whose ends would otherwise be invisible. */
export function joinCells(cells: readonly string[]): string {
  const text = cells.join(' | ')
  return cells.length === 1 && /^\S(?:.*\S)?$/s.test(text) ? text : `(${text})`
}

/** Clips two long texts to the region around their first difference. */
export function clipAroundDifference(
  one: string,
  other: string,
  lengthMax = CHANGED_LENGTH_MAX,
): readonly [string, string] {
  if (Math.max(one.length, other.length) <= lengthMax) return [one, other]
  const { left, right } = excerptFirstDifference(one, other, lengthMax)
  return [left, right]
}

/** Returns PostgreSQL's type name for `oid 25`, or for `oid 25 modifier 0` from a server that sends no modifiers. */
export function resolvePgTypeName(declared = ''): string | undefined {
  return findTypeNameByOid(Number(/^oid (\d+)(?: modifier 0)?$/.exec(declared)?.[1]))
}

/** Drops the parameters, fields or labels of a type: `DECIMAL(4,1)[]` becomes `DECIMAL[]`. */
export function shortenTypeName(type: string): string {
  return type.replace(/^([^(]*)\(.*\)/s, '$1')
}

/** Drops the case's own schema, which holds nearly all of its objects. */
export function shortenObjectName(name: string): string {
  return simplifyPlaceholders(name.replace('${schema}.', ''))
}

/** Replaces schema and database placeholders with their names. The case's own schema is abbreviated, as its name varies by run. */
export function simplifyPlaceholders(text: string): string {
  return text.replaceAll(/\$\{(?:schema|db):(\w+)\}/g, '$1').replaceAll('${schema}', 'goldeneye_…')
}

/** Returns the expected and the actual result, or only the differing cells if the results print alike. */
export function formatSides({
  reference = '',
  subject = '',
  facts,
}: AnyMismatch): readonly [string, string] {
  const [expected, actual] = facts?.sides ?? []
  if (expected !== undefined && actual !== undefined) return [expected, actual]
  return reference === subject && facts?.cell
    ? [formatCell(facts.cell.expected), formatCell(facts.cell.actual)]
    : [reference, subject]
}

/** The printed name of a case's own schema, whose real name varies by run. */
export const CASE_SCHEMA = 'goldeneye_case'

/** Makes SQL runnable in any schema: drops the case's own schema from names, and names the other placeholders. */
export function removePlaceholders(text: string): string {
  return simplifyPlaceholders(
    text.replaceAll(/("?)\$\{schema\}\1\./g, '').replaceAll('${schema}', CASE_SCHEMA),
  )
}
