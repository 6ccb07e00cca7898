import pg from 'pg'

/** The user's tables. Their names are also common in workloads, reduced cases and scripts. */
const TABLES = ['t', 't0', 'products', 'invoices', 'orders', 'customers', 'fruit', 'users']

/** The SQL that creates and lists a user's objects on one kind of endpoint. */
export interface Dialect {
  /** Statements that create the schemas and databases that do not exist initially. */
  readonly places: readonly string[]
  /** Every schema that an input can name. */
  readonly schemas: readonly string[]
  readonly makeFunction: (schema: string) => string
  /** Statements to run after everything else is created. */
  readonly last?: readonly string[]
  /** A query that returns one line per object, with its definition. */
  readonly things: string
  /** A query that returns the quoted name of each table. */
  readonly tables: string
}

export const DUCKDB: Dialect = {
  places: [
    'CREATE SCHEMA public',
    'CREATE SCHEMA sales',
    'CREATE SCHEMA goldeneye_notes',
    "ATTACH ':memory:' AS crm",
    'CREATE SEQUENCE main.last_invoice',
    "CREATE MACRO main.next_invoice() AS nextval('main.last_invoice')",
  ],
  schemas: ['main', 'public', 'sales', 'goldeneye_notes', 'crm.main'],
  makeFunction: (schema) => `CREATE MACRO ${schema}.discount(price) AS price * 0.9`,
  things: `
    SELECT concat_ws(' ', 'database', database_name, type) AS thing FROM duckdb_databases()
    UNION ALL SELECT concat_ws(' ', 'schema', database_name, schema_name) FROM duckdb_schemas()
    UNION ALL SELECT concat_ws(' ', 'table', database_name, sql, comment) FROM duckdb_tables()
    UNION ALL SELECT concat_ws(' ', 'index', database_name, sql) FROM duckdb_indexes()
    UNION ALL SELECT concat_ws(' ', 'view', database_name, sql) FROM duckdb_views() WHERE NOT internal
    UNION ALL SELECT concat_ws(' ', 'sequence', database_name, sql, last_value) FROM duckdb_sequences()
    UNION ALL SELECT concat_ws(' ', 'type', database_name, schema_name, type_name)
      FROM duckdb_types() WHERE NOT internal
    UNION ALL SELECT concat_ws(' ', 'macro', database_name, schema_name, function_name, macro_definition)
      FROM duckdb_functions() WHERE NOT internal`,
  tables: `
    SELECT format('"{}"."{}"."{}"', database_name, schema_name, table_name) FROM duckdb_tables()`,
}

const OWN_NAMESPACE = `nspname !~ '^pg_' AND nspname <> 'information_schema'`

export const POSTGRES: Dialect = {
  places: [
    'CREATE SCHEMA main',
    'CREATE SCHEMA sales',
    'CREATE SCHEMA crm',
    'CREATE SCHEMA goldeneye_notes',
    'CREATE DATABASE crm',
  ],
  schemas: ['main', 'public', 'sales', 'crm', 'goldeneye_notes'],
  makeFunction: (schema) =>
    `CREATE FUNCTION ${schema}.discount(price numeric) RETURNS numeric LANGUAGE sql AS 'SELECT price * 0.9'`,
  // Another client has prepared a transaction, and will commit it later.
  last: [
    'ANALYZE',
    'BEGIN',
    "INSERT INTO main.fruit VALUES (3, 'plum', 1)",
    "PREPARE TRANSACTION 'invoice-17'",
  ],
  things: `
    SELECT concat_ws(' ', 'database', datname) AS thing FROM pg_database
    UNION ALL SELECT concat_ws(' ', 'role', rolname) FROM pg_roles
    UNION ALL SELECT concat_ws(' ', 'schema', nspname) FROM pg_namespace WHERE ${OWN_NAMESPACE}
    UNION ALL SELECT concat_ws(' ', 'relation', relkind, nspname, relname, obj_description(c.oid),
        pg_get_viewdef(c.oid), (
          SELECT string_agg(concat_ws(' ', attname, format_type(atttypid, atttypmod)), ', ' ORDER BY attnum)
          FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped))
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE ${OWN_NAMESPACE}
    UNION ALL SELECT concat_ws(' ', 'storage', relname, relfilenode, relpages, reltuples)
      FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace WHERE ${OWN_NAMESPACE}
    UNION ALL SELECT concat_ws(' ', 'prepared transaction', gid) FROM pg_prepared_xacts
    UNION ALL SELECT concat_ws(' ', 'sequence', schemaname, sequencename, last_value) FROM pg_sequences
    UNION ALL SELECT concat_ws(' ', 'function', nspname, pg_get_functiondef(p.oid))
      FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace
      WHERE ${OWN_NAMESPACE} AND prokind IN ('f', 'p')`,
  tables: `
    SELECT format('%I.%I', nspname, relname) FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p') AND ${OWN_NAMESPACE}`,
}

/** Creates the same user tables, views, sequences and functions in every schema. */
export async function createUserData(url: string, dialect: Dialect): Promise<void> {
  await connected(url, async (client) => {
    for (const sql of dialect.places) await client.query(sql)
    for (const schema of dialect.schemas) {
      for (const sql of thingsOf(schema)) await client.query(sql)
      await client.query(dialect.makeFunction(schema))
    }
    for (const sql of dialect.last ?? []) await client.query(sql)
  })
}

function thingsOf(schema: string): readonly string[] {
  return [
    ...TABLES.flatMap((table) => [
      `CREATE TABLE ${schema}.${table} (id INTEGER, name VARCHAR, price DECIMAL(8,2))`,
      `INSERT INTO ${schema}.${table} VALUES (1, '${schema}', 1.5), (2, '${table}', NULL)`,
    ]),
    `CREATE VIEW ${schema}.top_customers AS SELECT id FROM ${schema}.customers`,
    `CREATE SEQUENCE ${schema}.invoice_numbers`,
    `SELECT nextval('${schema}.invoice_numbers')`,
  ]
}

/** A sorted snapshot of all objects on an endpoint, whoever owns them: names, definitions and rows. */
export async function snapshotEndpoint(url: string, dialect: Dialect): Promise<readonly string[]> {
  return connected(url, async (client) => {
    const things = await firstColumn(client, dialect.things)
    const rows: string[] = []
    for (const table of await firstColumn(client, dialect.tables)) {
      const texts = await firstColumn(client, `SELECT CAST(r AS VARCHAR) FROM ${table} AS r`)
      rows.push(...texts.map((text) => `row ${table} ${text}`))
    }
    return [...things, ...rows].sort()
  })
}

/** Compares two snapshots: `gone` has the removed lines, and `left` has the added ones. */
export function changes(
  before: readonly string[],
  after: readonly string[],
): { readonly gone: readonly string[]; readonly left: readonly string[] } {
  return { gone: without(before, after), left: without(after, before) }
}

/** Multiset difference, because a table may contain duplicate rows. */
function without(lines: readonly string[], others: readonly string[]): readonly string[] {
  const remaining = [...others]
  return lines.filter((line) => {
    const at = remaining.indexOf(line)
    if (at >= 0) remaining.splice(at, 1)
    return at < 0
  })
}

async function firstColumn(client: pg.Client, text: string): Promise<readonly string[]> {
  const { rows } = await client.query<[string]>({ text, rowMode: 'array' })
  return rows.map(([cell]) => cell)
}

async function connected<T>(url: string, use: (client: pg.Client) => Promise<T>): Promise<T> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    return await use(client)
  } finally {
    await client.end()
  }
}
