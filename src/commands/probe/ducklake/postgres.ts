import { isSuccess, type Outcome, type Reply } from '../../../core/outcome.js'
import { type Statement, statement } from '../../../core/statement.js'
import { getLastOutcome, summarizeOutcome } from '../session.js'
import type { Clients, DuckLakeRequirement } from './requirement.js'

interface ExtensionNeed {
  readonly what: string
  readonly consequence: string
  /** The endpoint passes if all of these succeed and the last returns at least `rowsMin` rows. */
  readonly asks: readonly (string | Statement)[]
  readonly rowsMin?: number
  /** The extension's automatic fallback if the endpoint rejects this. */
  readonly instead?: string
  /** A client setting that works around a rejection. */
  readonly setting?: ClientSetting
}

/** An extension setting, and the query that the extension then sends instead. The query must return a row. */
interface ClientSetting {
  readonly sql: string
  readonly asks: string
}

const CANNOT_ATTACH = "ATTACH 'ducklake:postgres:...' fails"

const INFORMATION_SCHEMA: ClientSetting = {
  sql: 'SET pg_use_information_schema_introspection = true',
  asks: `SELECT column_name, data_type, ordinal_position, is_nullable
FROM information_schema.columns JOIN information_schema.schemata ON table_schema = schema_name
WHERE table_schema = '\${schema}' AND table_name = 'ge_snapshot'`,
}

/** Two names with this prefix collide on a server that truncates identifiers at 63 bytes. */
const LONG = 'c'.repeat(63)

const TEMPORARY = (name: string) =>
  `CREATE LOCAL TEMPORARY TABLE ${name} (a BIGINT, place VARCHAR) ON COMMIT DROP`

/** The catalogs that the extension reads on ATTACH, unless it is set to use information_schema. */
const CATALOGS: readonly ExtensionNeed[] = [
  {
    what: 'pg_class, pg_namespace, pg_attribute, pg_type',
    consequence: `${CANNOT_ATTACH}: it finds no tables`,
    asks: [
      `SELECT pg_class.oid, relpages, attname, typname, atttypmod, attnotnull
FROM pg_class
JOIN pg_namespace ON relnamespace = pg_namespace.oid
JOIN pg_attribute ON pg_class.oid = pg_attribute.attrelid
JOIN pg_type ON atttypid = pg_type.oid
WHERE attnum > 0 AND relkind IN ('r', 'v', 'm', 'f', 'p') AND nspname = '\${schema}' AND relname = 'ge_snapshot'`,
    ],
    rowsMin: 2,
  },
  {
    what: 'pg_constraint',
    consequence: `${CANNOT_ATTACH}: it looks for primary keys`,
    asks: ['SELECT conrelid, conname, contype, conkey FROM pg_constraint LIMIT 1'],
  },
  {
    what: 'pg_description',
    consequence: `${CANNOT_ATTACH}: it looks for comments`,
    asks: ['SELECT objoid, objsubid, description FROM pg_description LIMIT 1'],
  },
  {
    what: 'pg_enum',
    consequence: `${CANNOT_ATTACH}: it looks for types`,
    asks: ['SELECT enumtypid, enumsortorder, enumlabel FROM pg_enum LIMIT 1'],
  },
  {
    what: 'pg_indexes',
    consequence: `${CANNOT_ATTACH}: it looks for indexes`,
    asks: ['SELECT schemaname, tablename, indexname FROM pg_indexes LIMIT 1'],
  },
]

const NEEDS: readonly ExtensionNeed[] = [
  {
    what: 'REPEATABLE READ',
    consequence: `${CANNOT_ATTACH} at its first commit, which uses this isolation level`,
    asks: ['BEGIN TRANSACTION ISOLATION LEVEL REPEATABLE READ'],
  },
  {
    what: 'version() and pg_settings',
    consequence: CANNOT_ATTACH,
    asks: ["SELECT version(), (SELECT COUNT(*) FROM pg_settings WHERE name LIKE 'rds%')"],
    rowsMin: 1,
    instead: 'the extension continues without a version',
  },
  {
    what: 'several statements in one query',
    consequence: `${CANNOT_ATTACH}: it reads the catalog this way`,
    asks: ['SELECT 1; SELECT 2'],
    rowsMin: 2,
  },
  ...CATALOGS.map((need) => ({ ...need, setting: INFORMATION_SCHEMA })),
  {
    what: 'to_regclass',
    consequence: 'the extension cannot look for stored secrets',
    asks: ["SELECT to_regclass('duckdb_secrets')"],
    rowsMin: 1,
    instead:
      'the extension looks for stored secrets in information_schema, or continues without them',
  },
  {
    what: 'COPY TO STDOUT in binary',
    consequence: 'no table can be read',
    asks: ['COPY (SELECT "snapshot_id" FROM "ge_snapshot") TO STDOUT (FORMAT "binary")'],
    setting: {
      sql: 'SET pg_use_text_protocol = true',
      asks: 'SELECT snapshot_id FROM ge_snapshot',
    },
  },
  {
    what: 'ctid',
    consequence: 'the first UPDATE or DELETE of set_option, flush, expire or cleanup fails',
    asks: ['SELECT ctid FROM ge_snapshot LIMIT 1'],
    rowsMin: 1,
  },
  {
    what: 'temporary tables ON COMMIT DROP',
    consequence: 'the first UPDATE outside of a commit fails',
    asks: ['BEGIN', TEMPORARY('ge_update'), 'COMMIT'],
  },
  {
    what: 'COPY FROM STDIN',
    consequence: 'the first UPDATE outside of a commit fails',
    asks: [
      'BEGIN',
      TEMPORARY('ge_copied'),
      // The extension sends new values as text, with a backspace for NULL.
      statement("COPY ge_copied FROM STDIN (FORMAT TEXT, NULL '\b')", {
        copyData: { text: '7\t\b\n' },
      }),
      'SELECT a FROM ge_copied WHERE a = 7 AND place IS NULL',
    ],
    rowsMin: 1,
  },
  {
    what: 'names over 63 bytes',
    consequence: 'inlined rows of a table with such a column cannot be read',
    asks: [`SELECT ${LONG}2 FROM (SELECT 1 AS ${LONG}1, 2 AS ${LONG}2) AS t`],
    rowsMin: 1,
    instead:
      'newer clients do not inline rows of a table with such a column, and older ones cannot read the rows they inlined',
  },
  {
    what: 'DISCARD ALL',
    consequence: 'a client cannot return a connection to its pool',
    asks: ['DISCARD ALL'],
    instead: 'the client opens a new connection instead',
  },
]

export async function checkExtensionRequirements(
  clients: Clients,
): Promise<readonly DuckLakeRequirement[]> {
  const needs: DuckLakeRequirement[] = []
  for (const need of NEEDS) needs.push(await checkRequirement(need, clients))
  return needs
}

async function checkRequirement(
  { what, consequence, asks, rowsMin = 0, instead, setting }: ExtensionNeed,
  clients: Clients,
): Promise<DuckLakeRequirement> {
  const { last, rows } = await runStatements(asks, clients)
  const need = { group: 'postgres', what, consequence } as const
  if (isSuccess(last) && rows >= rowsMin)
    return { ...need, state: 'there', seen: summarizeOutcome(last) }
  if (instead !== undefined) return { ...need, state: 'other', seen: `is missing: ${instead}` }
  const seen = isSuccess(last) ? `${rows} rows` : summarizeOutcome(last)
  const helps = setting && (await runStatements([setting.asks], clients)).rows > 0
  return { ...need, state: 'missing', seen, ...(helps && { setting: setting.sql }) }
}

async function runStatements(
  statements: ExtensionNeed['asks'],
  { b }: Clients,
): Promise<{ readonly last: Outcome; readonly rows: number }> {
  let reply: Reply = { outcomes: [], status: undefined }
  for (const one of statements) {
    reply = await b.reply(one)
    if (!isSuccess(getLastOutcome(reply))) break
  }
  await b.ask('ROLLBACK')
  const rows = reply.outcomes.flatMap((one) => (one.kind === 'rows' ? one.rows : []))
  return { last: getLastOutcome(reply), rows: rows.length }
}
