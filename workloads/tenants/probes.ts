import {
  type Capability,
  nameMarker,
  type Statement,
  statement,
  type Tenant,
  type TenantFeature,
  type WorkloadContext,
} from '../../src/building-blocks.js'

/**
 * How to test one feature. Both tenants use the same object names. Every read names an object of
 * the case or filters by the case's schema, so it cannot return the user's data.
 */
export interface Probe {
  readonly feature: TenantFeature
  readonly requires?: readonly Capability[]
  /** Stores the tenant's marker. */
  readonly write: (tenant: Tenant) => readonly Statement[]
  /** Returns the marker. */
  readonly read: (tenant: Tenant) => readonly Statement[]
  /** Removes session state that a server may keep after the connection closes. */
  readonly undo?: Statement
}

const literal = (tenant: Tenant, feature: TenantFeature) =>
  `'\${schema}_${nameMarker(tenant, feature)}'`

const statements = (...texts: readonly string[]) => texts.map((sql) => statement(sql))

/** Session objects are named after the case, so that one left in a pooled session cannot collide with them. */
const TEMPORARY_TABLE = '"${schema}_temp"'
const PREPARED_NAME = '"${schema}_prepared"'

const IS_MARKER = "LIKE '${schema}_tenant%'"

function withTemporaryTable(start: string): Statement {
  return statement(`${start} temp.${TEMPORARY_TABLE}`, {
    postgres: `${start} pg_temp.${TEMPORARY_TABLE}`,
  })
}

/** Lists the probes that the subject supports. */
export function listProbes({ supports }: Pick<WorkloadContext, 'supports'>): readonly Probe[] {
  const isDuckDB = supports('duckdb-catalog')
  // A setting that accepts any text and is local to the session.
  const setting = isDuckDB ? 'file_search_path' : 'application_name'
  const probes: readonly Probe[] = [
    {
      feature: 'rows',
      write: (tenant) =>
        statements(
          'CREATE TABLE accounts (marker VARCHAR)',
          `INSERT INTO accounts VALUES (${literal(tenant, 'rows')})`,
        ),
      read: () => statements('SELECT marker FROM accounts'),
    },
    {
      feature: 'catalog',
      write: (tenant) => {
        const schema = `\${schema:${nameMarker(tenant, 'catalog')}}`
        return statements(`CREATE SCHEMA ${schema}`, `CREATE TABLE ${schema}.listed (i INTEGER)`)
      },
      read: () =>
        statements(
          `SELECT table_schema FROM information_schema.tables WHERE table_schema ${IS_MARKER}`,
          isDuckDB
            ? `SELECT schema_name FROM duckdb_tables() WHERE schema_name ${IS_MARKER}`
            : `SELECT schemaname FROM pg_catalog.pg_tables WHERE schemaname ${IS_MARKER}`,
        ),
    },
    {
      feature: 'attached',
      requires: ['attach-memory'],
      write: (tenant) =>
        statements(
          "ATTACH ':memory:' AS ${db:store}",
          'CREATE TABLE ${db:store}.orders (marker VARCHAR)',
          `INSERT INTO \${db:store}.orders VALUES (${literal(tenant, 'attached')})`,
        ),
      read: () => statements('SELECT marker FROM ${db:store}.orders'),
    },
    {
      feature: 'databases',
      requires: ['attach-memory', 'duckdb-catalog'],
      write: (tenant) =>
        statements(`ATTACH ':memory:' AS \${db:${nameMarker(tenant, 'databases')}}`),
      read: () =>
        statements(`SELECT database_name FROM duckdb_databases() WHERE database_name ${IS_MARKER}`),
    },
    {
      feature: 'setting',
      write: (tenant) => statements(`SET ${setting} = ${literal(tenant, 'setting')}`),
      read: () =>
        statements(
          `SELECT marker FROM (SELECT current_setting('${setting}') AS marker) AS s WHERE marker ${IS_MARKER}`,
        ),
      undo: statement(`RESET ${setting}`),
    },
    {
      feature: 'variable',
      requires: ['duckdb-catalog'],
      write: (tenant) =>
        statements(`SET VARIABLE goldeneye_marker = ${literal(tenant, 'variable')}`),
      read: () => statements("SELECT getvariable('goldeneye_marker')::VARCHAR AS marker"),
      undo: statement('RESET VARIABLE goldeneye_marker'),
    },
    {
      feature: 'temp',
      write: (tenant) =>
        statements(
          `CREATE TEMP TABLE ${TEMPORARY_TABLE} AS SELECT ${literal(tenant, 'temp')} AS marker`,
        ),
      read: () => [withTemporaryTable('SELECT marker FROM')],
      undo: withTemporaryTable('DROP TABLE IF EXISTS'),
    },
    {
      feature: 'prepare',
      write: (tenant) =>
        statements(`PREPARE ${PREPARED_NAME} AS SELECT ${literal(tenant, 'prepare')} AS marker`),
      read: () => statements(`EXECUTE ${PREPARED_NAME}`),
      undo: statement(`DEALLOCATE ${PREPARED_NAME}`),
    },
    {
      // A session numbers its named statements, so the first one has the same name in both tenants.
      // The first read sends Parse, and later ones only Bind and Execute.
      feature: 'statement',
      write: () => [],
      read: (tenant) => [
        statement(`SELECT ${literal(tenant, 'statement')} AS marker`, { delivery: 'prepared' }),
      ],
    },
  ]
  return probes.filter(({ requires = [] }) => requires.every(supports))
}
