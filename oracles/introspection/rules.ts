import {
  CONNECTION_QUERIES,
  CONNECTION_SETTINGS,
  INFORMATION_SCHEMA_FILTERS,
  type Index,
  PG_CATALOG_FILTERS,
  type Problem,
  type Relation,
  type Relations,
  type Row,
  readText,
} from '../../src/building-blocks.js'
import { readArray, readBoolean, readForeignKey, readIndexColumns } from './cells.js'
import {
  compareColumns,
  compareForeignKeys,
  compareIndexes,
  compareNames,
  comparePrimaryKey,
  compareValues,
  type ListedColumn,
} from './compare.js'
import { formatTypeOid } from './type-names.js'

/** What the case has created when a query runs. */
export interface Expected {
  readonly relations: Relations
  /** The name that the call describes, if the case has such a table or view. */
  readonly names: readonly string[]
  /** That table or view, or an empty table. */
  readonly table: Relation
}

type Rule = (rows: readonly Row[], expected: Expected) => readonly Problem[]

/** The rule for each query of each call. Cells are read by their position in the recorded query. */
export const RULES: ReadonlyMap<string, Rule> = new Map<string, Rule>([
  ['psql \\dt tables', (rows, { relations }) => compareList('table', relations, pluck(rows, 1))],
  ['psql \\d oid', (rows, { names }) => compareNames('table', names, pluck(rows, 2))],
  ['psql \\d flags', comparePsqlFlags],
  ['psql \\d columns', (rows, { table }) => compareColumns(table, rows.map(readColumn))],
  ['psql \\d indexes', comparePsqlIndexes],
  [
    'psql \\d foreign-keys',
    (rows, { table }) => compareForeignKeys(table, pluck(rows, 2).map(readForeignKey)),
  ],
  [
    'psql \\d referenced-by',
    (rows, { relations, names }) => {
      const children = [...relations].flatMap(([, { foreignKeys }]) =>
        foreignKeys.filter(({ parent }) => names.includes(parent)),
      )
      return compareValues('wrong number of foreign keys', `${children.length}`, `${rows.length}`)
    },
  ],
  ...['policies', 'statistics', 'triggers', 'parents', 'children'].map((name): [string, Rule] => [
    `psql \\d ${name}`,
    (rows) => compareValues(`unexpected ${name}`, '0', `${rows.length}`),
  ]),
  ['pgjdbc getTables relations', compareJdbcRelations],
  [
    'pgjdbc getColumns columns',
    (rows, { table }) => compareColumns(table, rows.map(readJdbcColumn)),
  ],
  [
    'pgjdbc getPrimaryKeys primary-key',
    (rows, { table }) => comparePrimaryKey(table, pluck(rows, 3)),
  ],
  [
    'pgjdbc getImportedKeys foreign-keys',
    (rows, { table }) => {
      const keys = groupRows(rows, 11).map((key) => ({
        columns: pluck(key, 7),
        parent: readText(key[0]?.[2]),
        parentColumns: pluck(key, 3),
      }))
      return compareForeignKeys(table, keys)
    },
  ],
  [
    'pgjdbc getIndexInfo indexes',
    (rows, { table }) => compareIndexes(table, groupRows(rows, 5).map(readJdbcIndex)),
  ],
  [
    'SQLAlchemy get_table_names tables',
    (rows, { relations }) => compareList('table', relations, pluck(rows, 0)),
  ],
  [
    'SQLAlchemy get_view_names views',
    (rows, { relations }) => compareList('view', relations, pluck(rows, 0)),
  ],
  [
    'SQLAlchemy get_columns columns',
    (rows, { table }) => compareColumns(table, rows.map(readColumn)),
  ],
  ['SQLAlchemy get_pk_constraint oid', compareSqlAlchemyLookup],
  [
    'SQLAlchemy get_pk_constraint primary-key',
    (rows, { table }) => comparePrimaryKey(table, pluck(rows, 1).flatMap(readArray)),
  ],
  [
    'SQLAlchemy get_foreign_keys foreign-keys',
    (rows, { table, names }) => {
      // The query's outer join gives a table without foreign keys one row of NULLs.
      const keys = rows.filter(([, name]) => name !== null)
      const ofTable = compareNames('table', names, [...new Set(pluck(rows, 0))])
      if (rows.length === 0) return ofTable
      return [...ofTable, ...compareForeignKeys(table, pluck(keys, 2).map(readForeignKey))]
    },
  ],
  ['SQLAlchemy get_indexes oid', compareSqlAlchemyLookup],
  [
    'SQLAlchemy get_indexes indexes',
    (rows, { table }) =>
      compareIndexes(
        table,
        rows.map((row) => readIndex(row[1], readBoolean(row[2]), readArray(row[11]))),
      ),
  ],
])

/** The rules for goldeneye's own lookups, with keys like those of `RULES`. */
export const LOOKUP_RULES: ReadonlyMap<string, Rule> = new Map(
  [CONNECTION_SETTINGS, CONNECTION_QUERIES, INFORMATION_SCHEMA_FILTERS, PG_CATALOG_FILTERS].flatMap(
    ({ call, lookups }) =>
      lookups.flatMap(({ name, check }): [string, Rule][] => {
        if (!check) return []
        const rule: Rule = (rows, { relations }) =>
          check(rows, relations).map((problem) => ({ ...problem, about: `for ${name}` }))
        return [[`${call} ${name}`, rule]]
      }),
  ),
)

function pluck(rows: readonly Row[], position: number): readonly string[] {
  return rows.map((row) => readText(row[position]))
}

function groupRows(rows: readonly Row[], position: number): readonly (readonly Row[])[] {
  return [...Map.groupBy(rows, (row) => readText(row[position])).values()]
}

function compareList(kind: Relation['kind'], relations: Relations, listed: readonly string[]) {
  const names = [...relations].flatMap(([name, relation]) => (relation.kind === kind ? name : []))
  return compareNames(kind, names, listed)
}

/** psql and SQLAlchemy select the same first four columns. */
function readColumn([name, type, defaultSql, notNull]: Row): ListedColumn {
  return {
    name: readText(name),
    type: readText(type),
    isNotNull: readBoolean(notNull),
    defaultSql: defaultSql ?? undefined,
  }
}

function readIndex(name: Row[number] | undefined, isUnique: boolean, columns: Index['columns']) {
  return { name: readText(name), isUnique, columns }
}

/** psql asks for indexes only if `relhasindex` is true. PostgreSQL keeps it true after DROP INDEX. */
function comparePsqlFlags(rows: readonly Row[], { table }: Expected): readonly Problem[] {
  const isIndexed = table.indexes.length + table.primaryKey.length > 0
  const hasFlag = readBoolean(rows[0]?.[2])
  const relkind = table.kind === 'view' ? 'v' : 'r'
  return [
    ...compareValues('wrong relkind', relkind, pluck(rows, 1).join() || 'no row'),
    ...(isIndexed && rows.length > 0
      ? compareValues('wrong relhasindex', 'true', `${hasFlag}`)
      : []),
  ]
}

function comparePsqlIndexes(rows: readonly Row[], { table }: Expected): readonly Problem[] {
  const key = rows.filter((row) => readBoolean(row[1])).flatMap((row) => readIndexColumns(row[5]))
  const indexes = rows.map((row) =>
    readIndex(row[0], readBoolean(row[2]), readIndexColumns(row[5])),
  )
  return [...comparePrimaryKey(table, key), ...compareIndexes(table, indexes)]
}

function compareJdbcRelations(rows: readonly Row[], { relations }: Expected): readonly Problem[] {
  const views = rows.filter((row) => row[3] === 'VIEW')
  const tables = rows.filter((row) => !views.includes(row))
  return [
    ...compareList('table', relations, pluck(tables, 2)),
    ...compareList('view', relations, pluck(views, 2)),
  ]
}

function readJdbcColumn(row: Row): ListedColumn {
  const type = formatTypeOid(Number(row[3]), Number(row[5]))
  return readColumn([row[2] ?? null, type, row[11] ?? null, row[4] ?? null])
}

function readJdbcIndex(rows: readonly Row[]): Index {
  // The query removes the quotes around a name, but leaves those inside it doubled.
  const columns = pluck(rows, 8).map((name) => name.replaceAll('""', '"'))
  return readIndex(rows[0]?.[5], !readBoolean(rows[0]?.[3]), columns)
}

function compareSqlAlchemyLookup(rows: readonly Row[], { names }: Expected): readonly Problem[] {
  return compareNames('table', names, pluck(rows, 1))
}
