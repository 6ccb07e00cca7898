import type { Profile } from '../../../../core/profile.js'
import { listReplicas } from '../../../../core/replicas.js'
import { quoteIdentifier, quoteString } from '../../../../sql/identifiers.js'
import { buildStandardCatalogQuery } from '../../../state/portable-catalog.js'
import { buildChecksumQuery } from '../../../state/portable-state.js'
import type { PgNode } from '../../pg-node.js'
import { OF_STATE_READ, readNodeState } from '../state-reader.js'
import type { WrittenObject } from './written-objects.js'

/** The reading of an object that a node cannot show, such as a table that it does not have yet. */
export const UNREADABLE = 'unreadable'

const MACROS = [
  'duckdb_functions',
  'function_name',
  'parameters, macro_definition, comment',
] as const

/** For each type of object: its catalog function, its name, and the columns that DDL changes. */
const CATALOG: Readonly<Record<string, readonly [string, string, string]>> = {
  DATABASE: ['duckdb_databases', 'database_name', 'readonly'],
  SCHEMA: ['duckdb_schemas', 'schema_name', 'comment'],
  TABLE: ['duckdb_tables', 'table_name', 'sql, comment'],
  COLUMN: ['duckdb_columns', 'column_name', 'table_name, comment'],
  VIEW: ['duckdb_views', 'view_name', 'sql, comment'],
  INDEX: ['duckdb_indexes', 'index_name', 'sql, comment'],
  SEQUENCE: ['duckdb_sequences', 'sequence_name', 'sql, comment'],
  TYPE: ['duckdb_types', 'type_name', 'logical_type, labels, comment'],
  MACRO: MACROS,
  FUNCTION: MACROS,
}

/** Reads one object of a scope as a text that changes with it. That is undefined if the node does not respond. */
export class ObjectReader {
  constructor(
    private readonly schema: string,
    private readonly profile: Profile,
  ) {}

  /** Comparable only with readings of the same node, because DuckDB's hash depends on its version. */
  readQuickly(node: PgNode, object: WrittenObject): Promise<string | undefined> {
    if (object.kind !== 'rows' || !this.profile.capabilities.has('duckdb-catalog'))
      return this.read(node, object)
    const select = 'count(*)::VARCHAR, sum(hash(goldeneye_row))::VARCHAR'
    return queryAsText(node, `SELECT ${select} FROM ${this.qualify(object)} AS goldeneye_row`)
  }

  async read(node: PgNode, object: WrittenObject): Promise<string | undefined> {
    const { schema, profile } = this
    const sql = this.buildQuery(object)
    if (sql !== undefined) return queryAsText(node, sql)
    const scope = { schema, mayHaveMacros: object.kind === 'definition', isAfterFault: true }
    const { state } = await readNodeState(node, { ...scope, isReplica: true }, profile)
    const [replica] = listReplicas([state])
    if (replica) return JSON.stringify([...replica.objects].sort())
    return state.kind === 'unavailable' && state.outcome?.kind === 'error' ? UNREADABLE : undefined
  }

  async lacksSchema(node: PgNode): Promise<boolean> {
    const source = this.profile.capabilities.has('duckdb-catalog')
      ? 'duckdb_schemas()'
      : 'information_schema.schemata'
    const found = await node.query(
      `SELECT schema_name FROM ${source} WHERE schema_name = ${quoteString(this.schema)}`,
    )
    return found.kind === 'rows' && found.rows.length === 0
  }

  /** Undefined if only the whole state shows the object. */
  private buildQuery(object: WrittenObject): string | undefined {
    const { schema, profile } = this
    if (object.kind === 'everything') return undefined
    if (object.kind === 'rows')
      return buildChecksumQuery(this.qualify(object), {
        schema,
        isPostgres: profile.sql === 'postgres',
      })
    if (!profile.capabilities.has('duckdb-catalog')) return buildStandardCatalogQuery(schema)
    const [source, name, columns] = CATALOG[object.type] ?? []
    if (!source || profile.missingCatalog?.some((one) => one.startsWith(source))) return undefined
    const isOwn = (column: string) => `starts_with(${column} || '_', ${quoteString(`${schema}_`)})`
    const place = object.type === 'DATABASE' ? 'database_name' : 'schema_name'
    const named = object.name ? ` AND lower(${name}) = lower(${quoteString(object.name)})` : ''
    return `SELECT concat_ws(' ', ${`${place}, ${name}, ${columns}`.replaceAll(/\w+/g, '$&::VARCHAR')})
FROM ${source}() WHERE (${isOwn('database_name')} OR ${isOwn(place)})${named}`
  }

  /** Names are unqualified only if the guard is off. */
  private qualify({ table }: Extract<WrittenObject, { kind: 'rows' }>): string {
    return table.text === table.last ? `${quoteIdentifier(this.schema)}.${table.text}` : table.text
  }
}

async function queryAsText(node: PgNode, sql: string): Promise<string | undefined> {
  const outcome = await node.query(sql, { expects: OF_STATE_READ })
  if (outcome.kind === 'rows') return JSON.stringify(outcome.rows.toSorted())
  return outcome.kind === 'error' ? UNREADABLE : undefined
}
