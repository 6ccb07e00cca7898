/** What the sessions of a storm create: databases, or schemas if the endpoint has no ATTACH. */
export interface PlaceKind {
  readonly schemas: boolean
  readonly files: boolean
}

const FILE_EVERY = 3

export interface PlaceTexts {
  readonly name: string
  readonly attach: string
  readonly createTable: string
  readonly insert: string
  readonly use: string
  readonly read: string
  readonly detach: string
}

/** Builds the SQL for one session's database or schema. Its table has one row, with the value `number`. */
export function buildSessionDatabaseSql(
  id: string,
  number: number,
  { schemas, files }: PlaceKind,
): PlaceTexts {
  const name = schemas ? `\${schema:${id}}` : `\${db:${id}}`
  const isFile = files && number % FILE_EVERY === 0
  const path = isFile ? `\${dir:storm}/${id}.duckdb` : ':memory:'
  return {
    name,
    attach: schemas ? `CREATE SCHEMA ${name}` : `ATTACH '${path}' AS ${name}`,
    createTable: `CREATE TABLE ${name}.own (i INTEGER)`,
    insert: `INSERT INTO ${name}.own VALUES (${number})`,
    use: schemas ? `SET search_path = '${name}'` : `USE ${name}`,
    read: `SELECT i FROM ${name}.own`,
    detach: schemas ? `DROP SCHEMA ${name} CASCADE` : `DETACH ${name}`,
  }
}

export function buildSessionStateQuery({ schemas }: PlaceKind): string {
  return `SELECT ${schemas ? 'current_schema()' : 'current_database()'} AS place, current_setting('TimeZone') AS zone`
}

export function buildDatabaseListQuery({ schemas }: PlaceKind): string {
  const [column, source] = schemas
    ? ['schema_name', 'information_schema.schemata']
    : ['database_name', 'duckdb_databases()']
  return `SELECT ${column} AS name FROM ${source} WHERE starts_with(${column}, '\${schema}_') ORDER BY name`
}
