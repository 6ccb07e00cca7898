import type { Row } from '../../core/outcome.js'
import { readDdl } from '../../sql/ddl/read-ddl.js'
import { identifierName } from '../../sql/identifiers.js'
import { VOLATILE_COLUMN } from '../combinations/combination.js'
import { printName } from './pools/names.js'
import { MANY_ROWS, type Table } from './scene.js'

/** Returns undefined if the query fails. */
type Query = (session: string, sql: string) => readonly Row[] | undefined

/** A unique index has no database here. */
const TABLES = `SELECT database_name, schema_name, table_name, sql, table_oid::VARCHAR, current_database(), current_schema() FROM duckdb_tables()
UNION ALL SELECT NULL, NULL, NULL, sql, table_oid::VARCHAR, NULL, NULL FROM duckdb_indexes() WHERE is_unique`

const AGE_MAX = 2

/** Reads the tables that a session sees from the model, and keeps them until a statement may have changed them. */
export class Catalog {
  private readonly tables = new Map<string, readonly Table[] | undefined>()
  private readonly rows = new Map<
    string,
    { definition: string; rows: readonly Row[]; age: number }
  >()
  /** The result of DESCRIBE for each definition. */
  private readonly columns = new Map<string, readonly Row[]>()

  constructor(private readonly query: Query) {}

  forgetTables(): void {
    this.tables.clear()
  }

  /** Without a name, it forgets the rows of every table. Most rows outlive a few INSERTs and UPDATEs, so those need no new read. */
  forgetRows(name?: string, kind = ''): void {
    const read = this.rows.get(name ?? '')
    if (name === undefined) this.rows.clear()
    else if (read && read.rows.length > 2 && read.age < AGE_MAX && /^(?:INSERT|UPDATE)$/.test(kind))
      read.age += 1
    else this.rows.delete(name)
  }

  /** Undefined if the session cannot read the catalog, because its transaction has failed or its database is gone. */
  listTables(session: string): readonly Table[] | undefined {
    return this.tables.getOrInsertComputed(session, () => {
      const all = this.query(session, TABLES) as readonly (readonly string[])[] | undefined
      const temporary = all?.filter(([database]) => database === 'temp').map((row) => row[2])
      return all
        ?.flatMap(([database, schema, name = '', definition = '', oid, ownDatabase, ownSchema]) => {
          const isTemporary = database === 'temp'
          const isAttached = database?.startsWith('${')
          // The guard keeps a session that uses an attached database away from the default one.
          if (!database || (!isTemporary && !isAttached && database !== ownDatabase)) return []
          const isOwn =
            database === ownDatabase && schema === ownSchema && !temporary?.includes(name)
          const prefix = isTemporary || isOwn ? '' : `${isAttached ? `${database}.` : ''}${schema}.`
          const table = { name: `${prefix}${printName(name)}`, prefix, definition, isTemporary }
          const indexes = all.flatMap((row) => (!row[0] && row[4] === oid ? (row[3] ?? []) : []))
          return this.describe(session, table, indexes.toSorted()) ?? []
        })
        .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    })
  }

  private describe(
    session: string,
    table: Pick<Table, 'name' | 'prefix' | 'definition'>,
    indexes: readonly string[],
  ): Table | undefined {
    const { name, definition } = table
    const all = this.columns.get(definition) ?? this.query(session, `DESCRIBE ${name}`)
    if (!all) return undefined
    this.columns.set(definition, all)
    const visible = all.filter(([column]) => column !== VOLATILE_COLUMN)
    const names = visible.map(([column]) => printName(column ?? ''))
    const texts = names.map((column) => `${column}::VARCHAR`).join(', ')
    const readRows = (): readonly Row[] => {
      if (this.rows.get(name)?.definition !== definition) {
        const rows = this.query(session, `SELECT ${texts} FROM ${name} LIMIT ${MANY_ROWS}`) ?? []
        this.rows.set(name, { definition, rows, age: 0 })
      }
      return this.rows.get(name)?.rows ?? []
    }
    const declared = [definition, ...indexes].flatMap(
      (one) => readDdl(one.replaceAll(/\$\{[^}]*\}/g, 's')) ?? [],
    )
    const isGenerated = (column: string | null | undefined): boolean =>
      !!declared[0]?.columns.some((one) => identifierName(one.name) === column && one.isGenerated)
    return {
      ...table,
      isVolatile: visible.length < all.length,
      countRows: () => readRows().length,
      columns: visible.map(([column, type, nullable, , defaultValue], at) => ({
        name: names[at] ?? '',
        type: type ?? '',
        isRequired: nullable === 'NO',
        isGenerated: isGenerated(column),
        hasDefault: defaultValue !== null,
        texts: () =>
          readRows().flatMap((row) => (row[at]?.includes('\0') === false ? row[at] : [])),
      })),
      keys: declared
        .flatMap(({ constraints }) => constraints)
        .filter(({ kind }) => kind === 'primary-key' || kind === 'unique')
        .map(({ terms }) => terms.map((term) => printName(identifierName(term))))
        .filter((key) => key.every((column) => names.includes(column))),
    }
  }
}
