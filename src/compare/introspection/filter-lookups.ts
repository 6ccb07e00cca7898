import { type Check, expectRows, type Lookup, type LookupGroup } from './lookup.js'
import { DECOY_SCHEMA, type DeclaredColumn, type Relation } from './relations.js'

export const FILTERED_TABLE = 'pond'

/** Every filter must exclude some of these: a similar name, another kind, or the same name in another schema. */
export const FILTERED_DDL: readonly string[] = [
  "CREATE TABLE pond (id INTEGER, label VARCHAR DEFAULT 'x' NOT NULL, area DECIMAL(9, 4), PRIMARY KEY (id))",
  'CREATE TABLE pond_log (entry BIGINT)',
  'CREATE TABLE pondxlog (line BIGINT)',
  'CREATE TABLE millpond (wheel INTEGER)',
  'CREATE VIEW pond_view AS SELECT label FROM pond',
  'CREATE INDEX by_label ON pond (label)',
  'CREATE INDEX by_wheel ON millpond (wheel)',
  `CREATE SCHEMA ${DECOY_SCHEMA}`,
  `CREATE TABLE ${DECOY_SCHEMA}.pond (lure INTEGER PRIMARY KEY)`,
  `CREATE VIEW ${DECOY_SCHEMA}.pond_lure AS SELECT 1 AS lure`,
]

function expectNames(pattern: RegExp, kind?: Relation['kind']): Check {
  return expectRows((relations) =>
    [...relations].flatMap(([name, one]) =>
      pattern.test(name) && (!kind || one.kind === kind) ? name : [],
    ),
  )
}

function expectOfTable(list: (table: Relation) => readonly string[]): Check {
  return expectRows((relations) => {
    const table = relations.get(FILTERED_TABLE)
    return table ? list(table) : []
  })
}

function expectColumns(keeps: (column: DeclaredColumn) => boolean = () => true): Check {
  return expectOfTable(({ columns }) =>
    columns.flatMap((one, at) => (keeps(one) ? `${one.name} ${at + 1}` : [])),
  )
}

const ALL = /^/
const POND = expectNames(/^pond$/)
const TABLES = expectNames(ALL, 'table')
const VIEWS = expectNames(ALL, 'view')
const REQUIRED = expectColumns(({ isNotNull }) => isNotNull)
const INDEXES = expectOfTable(({ indexes }) => indexes.map(({ name }) => name))

type Entry = readonly [name: string, sql: string, check: Check, ...params: string[]]

const NAME_FILTERS: readonly Entry[] = [
  ['equals', "= 'pond'", POND],
  ['differs', "<> 'pond'", expectNames(/^(?!pond$)/)],
  ['missing', "= 'pon'", expectNames(/^pon$/)],
  ['like', "LIKE 'pond_log'", expectNames(/^pond.log$/)],
  ['like-escape', "LIKE 'pond!_%' ESCAPE '!'", expectNames(/^pond_/)],
  ['not-like', "NOT LIKE 'pond%'", expectNames(/^(?!pond)/)],
  ['ilike', "ILIKE '%POND'", expectNames(/pond$/i)],
  ['in', "IN ('pond', 'pond_view')", expectNames(/^pond(?:_view)?$/)],
  ['any', "= ANY (ARRAY['pond', 'millpond'])", expectNames(/^(?:mill)?pond$/)],
  ['regex', "~ '^(pond)$'", POND],
  ['not-regex', "!~ '^pond.*$'", expectNames(/^(?!pond)/)],
  ['parameter', '= $1', POND, 'pond'],
  ['other-parameter', '= $1', expectNames(/^millpond$/), 'millpond'],
  ['like-parameter', 'LIKE $1', expectNames(/log$/), '%log'],
]

function filterByName(start: string): readonly Entry[] {
  return NAME_FILTERS.map(([name, filter, ...rest]) => [
    `name-${name}`,
    `${start} ${filter}`,
    ...rest,
  ])
}

function defineGroup(call: string, entries: readonly Entry[]): LookupGroup {
  return {
    call,
    lookups: entries.map(([name, sql, check, ...params]): Lookup => ({ name, sql, check, params })),
  }
}

const SCHEMA = "'${schema}'"
const TABLE_NAMES = 'SELECT table_name FROM information_schema.tables WHERE'
const OWN_TABLES = `${TABLE_NAMES} table_schema = ${SCHEMA}`
const COLUMNS = `SELECT column_name, ordinal_position FROM information_schema.columns WHERE table_schema = ${SCHEMA} AND table_name =`
const ONE_SCHEMA = expectRows(() => ['1'])

export const INFORMATION_SCHEMA_FILTERS: LookupGroup = defineGroup('information_schema filters', [
  [
    'schemata',
    `SELECT count(*) FROM information_schema.schemata WHERE schema_name = ${SCHEMA}`,
    ONE_SCHEMA,
  ],
  ['schema', OWN_TABLES, expectNames(ALL)],
  ['schema-reversed', `${TABLE_NAMES} ${SCHEMA} = table_schema`, expectNames(ALL)],
  ['schema-in', `${TABLE_NAMES} table_schema IN (${SCHEMA}, 'goldeneye_none')`, expectNames(ALL)],
  ['schema-parameter', `${TABLE_NAMES} table_schema = $1`, expectNames(ALL), '${schema}'],
  [
    'user-schemas',
    `${OWN_TABLES} AND table_schema NOT IN ('pg_catalog', 'information_schema')`,
    expectNames(ALL),
  ],
  ['catalog', `${OWN_TABLES} AND table_catalog = current_database()`, expectNames(ALL)],
  ['other-catalog', `${OWN_TABLES} AND table_catalog = 'goldeneye_none'`, expectRows(() => [])],
  ['table-type', `${OWN_TABLES} AND table_type = 'BASE TABLE'`, TABLES],
  [
    'views',
    `SELECT table_name FROM information_schema.views WHERE table_schema = ${SCHEMA}`,
    VIEWS,
  ],
  ...filterByName(`${OWN_TABLES} AND table_name`),
  ['columns', `${COLUMNS} 'pond'`, expectColumns()],
  ['columns-parameter', `${COLUMNS} $1`, expectColumns(), 'pond'],
  ['required-columns', `${COLUMNS} 'pond' AND is_nullable = 'NO'`, REQUIRED],
  [
    'primary-key',
    `SELECT column_name FROM information_schema.key_column_usage JOIN information_schema.table_constraints USING (table_schema, table_name, constraint_name) WHERE table_schema = ${SCHEMA} AND table_name = 'pond' AND constraint_type = 'PRIMARY KEY'`,
    expectOfTable(({ primaryKey }) => primaryKey),
  ],
])

const CLASSES = 'pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace'
const OWN_CLASSES = `SELECT c.relname FROM ${CLASSES} WHERE n.nspname = ${SCHEMA}`
const OF_POND = `n.nspname = ${SCHEMA} AND c.relname = 'pond'`
const ATTRIBUTES = `SELECT a.attname, a.attnum FROM ${CLASSES} JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid WHERE ${OF_POND} AND a.attnum > 0`

export const PG_CATALOG_FILTERS: LookupGroup = defineGroup('pg_catalog filters', [
  ['namespace', `SELECT count(*) FROM pg_namespace WHERE nspname = ${SCHEMA}`, ONE_SCHEMA],
  ['tables', `SELECT tablename FROM pg_tables WHERE schemaname = ${SCHEMA}`, TABLES],
  ['views', `SELECT viewname FROM pg_catalog.pg_views WHERE schemaname = ${SCHEMA}`, VIEWS],
  [
    'indexes',
    `SELECT indexname FROM pg_indexes WHERE schemaname = ${SCHEMA} AND tablename = 'pond' AND indexname LIKE 'by%'`,
    INDEXES,
  ],
  ['relkind', `${OWN_CLASSES} AND c.relkind = 'v'`, VIEWS],
  ['relkind-in', `${OWN_CLASSES} AND c.relkind IN ('r', 'p')`, TABLES],
  [
    'namespace-parameter',
    `SELECT c.relname FROM ${CLASSES} WHERE n.nspname = $1 AND c.relkind = 'r'`,
    TABLES,
    '${schema}',
  ],
  [
    'namespace-subquery',
    `SELECT relname FROM pg_class WHERE relkind = 'r' AND relnamespace IN (SELECT oid FROM pg_namespace WHERE nspname = ${SCHEMA})`,
    TABLES,
  ],
  [
    'privilege',
    `${OWN_CLASSES} AND c.relkind = 'r' AND has_table_privilege(c.oid, 'SELECT')`,
    TABLES,
  ],
  [
    'description',
    `${OWN_CLASSES} AND c.relkind = 'r' AND obj_description(c.oid, 'pg_class') IS NULL`,
    TABLES,
  ],
  ...filterByName(`${OWN_CLASSES} AND c.relkind IN ('r', 'v') AND c.relname`),
  ['regclass', "SELECT relname FROM pg_class WHERE oid = '${schema}.pond'::regclass", POND],
  ['to-regclass', "SELECT relname FROM pg_class WHERE oid = to_regclass('${schema}.pond')", POND],
  ['columns', `${ATTRIBUTES} AND NOT a.attisdropped`, expectColumns()],
  ['required-columns', `${ATTRIBUTES} AND a.attnotnull`, REQUIRED],
  [
    'primary-key',
    `SELECT k.contype FROM ${CLASSES} JOIN pg_catalog.pg_constraint k ON k.conrelid = c.oid WHERE ${OF_POND} AND k.contype = 'p'`,
    expectOfTable(({ primaryKey }) => (primaryKey.length > 0 ? ['p'] : [])),
  ],
])
