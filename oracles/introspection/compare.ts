import {
  compareItems,
  type DeclaredColumn,
  type ForeignKey,
  type Index,
  type Problem,
  quoteIdentifier,
  type Relation,
} from '../../src/building-blocks.js'
import { isSameType } from './type-names.js'

/** A column as a catalog lists it. */
export interface ListedColumn {
  readonly name: string
  readonly type: string
  readonly isNotNull: boolean
  readonly defaultSql: string | undefined
}

export function formatName(name: string): string {
  return /^[a-z]\w*$/.test(name) && name === name.toLowerCase() ? name : quoteIdentifier(name)
}

function formatNames(names: readonly string[]): string {
  return names.length === 0 ? 'none' : `(${names.map(formatName).join(', ')})`
}

export function compareValues(what: string, expected: string, actual: string): readonly Problem[] {
  return expected === actual ? [] : [{ what, expected, actual }]
}

export function compareNames(
  noun: string,
  expected: readonly string[],
  actual: readonly string[],
): readonly Problem[] {
  return compareItems(noun, expected.map(formatName), actual.map(formatName))
}

export function compareColumns(
  { kind, columns }: Relation,
  listed: readonly ListedColumn[],
): readonly Problem[] {
  const expected = columns.map(({ name }) => name)
  const actual = listed.map(({ name }) => name)
  const formatShared = (names: readonly string[]): string =>
    formatNames(
      [...new Set(names)].filter((name) => expected.includes(name) && actual.includes(name)),
    )
  return [
    ...compareNames('column', expected, actual),
    ...compareValues('wrong column order', formatShared(expected), formatShared(actual)),
    ...columns.flatMap((column) => {
      const found = listed.find(({ name }) => name === column.name)
      const about = `of column ${formatName(column.name)}`
      return found ? compareColumn(column, found, kind).map((one) => ({ ...one, about })) : []
    }),
  ]
}

function compareColumn(
  column: DeclaredColumn,
  listed: ListedColumn,
  kind: Relation['kind'],
): readonly Problem[] {
  const ofType = isSameType(column.type, listed.type)
    ? []
    : [{ what: 'wrong type', expected: column.type, actual: listed.type }]
  // A server may or may not derive these for a view.
  if (kind === 'view') return ofType
  const describe = ({ isNotNull }: { isNotNull: boolean }) => (isNotNull ? 'NOT NULL' : 'nullable')
  return [
    ...ofType,
    ...compareValues('wrong nullability', describe(column), describe(listed)),
    ...compareDefault(column.defaultValue, listed.defaultSql),
  ]
}

/** Accepts the literal with any quotes and casts: `'x'::text`, `CAST(42 AS BIGINT)`. */
function compareDefault(value: string | undefined, sql = 'NULL'): readonly Problem[] {
  const [, text, number] = /^(?:CAST)?\(*(?:'([^']*)'|([\d.]+))/i.exec(sql) ?? []
  const isSame = value === undefined ? /^(?:NULL\b.*)?$/i.test(sql) : value === (text ?? number)
  if (isSame) return []
  return [
    { what: 'wrong default', expected: value ?? 'none', actual: sql === 'NULL' ? 'none' : sql },
  ]
}

export function comparePrimaryKey(
  { primaryKey }: Relation,
  listed: readonly string[],
): readonly Problem[] {
  const format = (key: readonly string[]) => (key.length === 0 ? [] : [formatNames(key)])
  return compareItems('primary key', format(primaryKey), format(listed))
}

export function compareForeignKeys(
  { foreignKeys }: Relation,
  listed: readonly ForeignKey[],
): readonly Problem[] {
  const format = ({ columns, parent, parentColumns }: ForeignKey) =>
    `${formatNames(columns)} REFERENCES ${formatName(parent)} ${formatNames(parentColumns)}`
  return compareItems('foreign key', foreignKeys.map(format), listed.map(format))
}

/** A server may also list the indexes that it builds for keys, under names of its choice. */
export function compareIndexes(table: Relation, listed: readonly Index[]): readonly Problem[] {
  const keys = [table.primaryKey, ...table.foreignKeys.map(({ columns }) => columns)]
  const isForKey = ({ name, columns }: Index) =>
    !table.indexes.some((index) => index.name === name) &&
    keys.some((key) => key.length > 0 && formatNames(key) === formatNames(columns))
  const format = ({ name, isUnique, columns }: Index) =>
    `${isUnique ? 'UNIQUE ' : ''}${formatName(name)} ${formatNames(columns)}`
  const explicit = listed.filter((index) => !isForKey(index))
  return compareItems('index', table.indexes.map(format), explicit.map(format))
}
