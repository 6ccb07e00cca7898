import { listIdentifiers } from '../../../sql/identifiers.js'
import type { SqlText } from '../../../sql/sql-text.js'
import { resolveType } from '../../columns/resolve-type.js'
import { getElementType, isList } from '../rows/values.js'
import type { CatalogTable, ValueType } from '../schema.js'
import type { Term } from './scope.js'

export function getTermType({ slot, type }: Term): ValueType | undefined {
  return slot?.valueType ?? (type === undefined ? undefined : { type })
}

/** Gives a parameter a type, unless it has one. */
export function suggestType({ slot }: Term, valueType: ValueType): void {
  if (slot) slot.valueType ??= valueType
}

/** Gives untyped parameters the type of the values that they are compared or combined with. */
export function unifyTypes(terms: readonly Term[]): void {
  if (terms.some(({ literal }) => literal === ''))
    for (const { slot } of terms) if (slot) slot.isSentAsText = true
  const column = terms.find(({ slot }) => slot?.column)
  const [valueType] = [column ?? {}, ...terms].flatMap((term) => getTermType(term) ?? [])
  if (valueType) for (const term of terms) suggestType(term, valueType)
}

/** Types the operands of `element = ANY (list)`. */
export function suggestList(list: Term, element: Term): void {
  const listType = getTermType(list)
  if (listType) suggestType(element, getElementType(listType))
  suggestType(list, toListType(getTermType(element) ?? { type: 'VARCHAR' }))
}

function toListType(element: ValueType): ValueType {
  const { type, castType = type } = element
  return isList(type) ? element : { type: `${type}[]`, castType: `${castType}[]` }
}

/** Resolves an alias such as `int8`, or the name of an enum that a column uses. */
export function readCastType(sql: SqlText, tables: readonly CatalogTable[]): ValueType {
  const { length } = sql.tokens
  if (sql.isAt(length - 2, '[ ]')) return toListType(readCastType(sql.part(0, length - 2), tables))
  const column = tables
    .flatMap(({ columns }) => columns)
    .find(({ castType = '' }) => listIdentifiers(castType).at(-1) === sql.name(length - 1))
  if (column) return getElementType(column)
  return { type: sql.word(0) === 'JSONB' ? 'JSON' : resolveType(sql.text).type }
}
