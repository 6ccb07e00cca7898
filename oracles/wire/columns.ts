import { type Column, type DeclaredType, typeName } from '../../src/building-blocks.js'
import { buildFirstDifference, type FirstDifference } from './first-difference.js'

/** Compares column names and types, ignoring whether cells are text or binary. */
export function diffColumns(
  left: readonly Column[],
  right: readonly Column[],
): FirstDifference | undefined {
  const names = [left, right].map((columns) => columns.map(({ name }) => name).join(', '))
  if (names[0] !== names[1]) {
    return buildFirstDifference('column-names', 'the column names differ', names)
  }
  const types = [left, right].map((columns) =>
    columns.map(({ name, type }) => `${name} ${formatDeclaredType(type)}`).join(', '),
  )
  return types[0] === types[1]
    ? undefined
    : buildFirstDifference('type', 'the column types differ', types)
}

export function formatDeclaredType(type: DeclaredType): string {
  return typeName(type.kind === 'pg' ? { ...type, format: undefined } : type)
}
