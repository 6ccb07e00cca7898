import type { Capability } from '../../core/profile.js'
import { type Statement, statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'

/** The statements to send before a fault, while the node is away, and on the recovered node. */
export type AroundFault<T = Statement> = Readonly<
  Record<'before' | 'during' | 'after', readonly T[]>
>

/** Objects that depend on no other group, so that a server may lack any one of them. */
interface ObjectGroup extends Partial<AroundFault<string | Statement>> {
  readonly needs?: readonly Capability[]
}

const violate = (sql: string): Statement => ({ ...statement(sql), expect: 'constraint' })

function buildDatabaseGroup(alias: string, path: string): ObjectGroup {
  const database = `\${db:${alias}}`
  const [table, type] = [`${database}.main.${alias}_rows`, `${database}.main.${alias}_size`]
  return {
    before: [
      `ATTACH '${path}' AS ${database}`,
      `CREATE TYPE ${type} AS ENUM ('small', 'large')`,
      `CREATE TABLE ${table} (id INTEGER PRIMARY KEY)`,
      `INSERT INTO ${table} VALUES (1), (2)`,
    ],
    during: [`DELETE FROM ${table} WHERE id = 1`],
    after: [`INSERT INTO ${table} VALUES (1)`],
  }
}

const GROUPS: readonly ObjectGroup[] = [
  {
    before: [
      'CREATE TABLE kept_parent (id INTEGER PRIMARY KEY, code VARCHAR NOT NULL UNIQUE, amount INTEGER DEFAULT 7 CHECK (amount > 0))',
      'CREATE TABLE kept_child (parent INTEGER REFERENCES kept_parent (id))',
      "INSERT INTO kept_parent (id, code) VALUES (1, 'a'), (2, '')",
      'INSERT INTO kept_child VALUES (1), (1), (NULL)',
    ],
    during: ["INSERT INTO kept_parent (id, code) VALUES (3, 'c')"],
    after: [
      "INSERT INTO kept_parent (id, code) VALUES (4, 'd')",
      violate("INSERT INTO kept_parent VALUES (1, 'e', 1)"),
      violate("INSERT INTO kept_parent VALUES (5, 'c', 1)"),
      violate("INSERT INTO kept_parent VALUES (6, 'f', 0)"),
      violate('INSERT INTO kept_child VALUES (9)'),
    ],
  },
  {
    // The indexes come before the rows: DuckDB can abort if it builds one over deleted rows.
    before: [
      'CREATE TABLE kept_indexed (id INTEGER, label VARCHAR)',
      'CREATE UNIQUE INDEX kept_unique ON kept_indexed (id)',
      'CREATE INDEX kept_expression ON kept_indexed (lower(label))',
      "INSERT INTO kept_indexed VALUES (1, 'A'), (2, 'B'), (3, NULL)",
      'DELETE FROM kept_indexed WHERE id = 2',
    ],
    during: ["UPDATE kept_indexed SET label = 'C' WHERE id = 3"],
    after: [
      violate("INSERT INTO kept_indexed VALUES (1, 'D')"),
      "INSERT INTO kept_indexed VALUES (2, 'E')",
      'SELECT label FROM kept_indexed WHERE id = 3',
    ],
  },
  {
    before: [
      'CREATE TABLE kept_altered (id INTEGER, gone INTEGER, earlier VARCHAR)',
      "INSERT INTO kept_altered VALUES (1, 2, 'x')",
      'ALTER TABLE kept_altered DROP COLUMN gone',
      "COMMENT ON TABLE kept_altered IS 'a table'",
      "COMMENT ON COLUMN kept_altered.id IS 'a column'",
      'CREATE TABLE kept_dropped (id INTEGER)',
    ],
    during: [
      'ALTER TABLE kept_altered RENAME COLUMN earlier TO later',
      'ALTER TABLE kept_altered ADD COLUMN added INTEGER DEFAULT 5',
      'DROP TABLE kept_dropped',
      'CREATE TABLE kept_new AS SELECT 1 AS id',
    ],
    after: ['SELECT id, later, added FROM kept_altered'],
  },
  {
    before: [
      'CREATE SCHEMA ${schema:kept_empty}',
      'CREATE SCHEMA ${schema:kept}',
      'CREATE TABLE ${schema:kept}."Kept Empty" (id INTEGER)',
      'CREATE TABLE kept_viewed AS SELECT 1 AS id',
      'CREATE VIEW kept_view (twice) AS SELECT id * 2 FROM kept_viewed',
      "COMMENT ON VIEW kept_view IS 'a view'",
    ],
    after: ['SELECT twice FROM kept_view'],
  },
  {
    // A server may skip values after a crash, but must not hand one out twice.
    before: [
      'CREATE SEQUENCE kept_unused INCREMENT BY 3 MINVALUE 5 MAXVALUE 50 START 8 CYCLE',
      "COMMENT ON SEQUENCE kept_unused IS 'a sequence'",
      'CREATE SEQUENCE kept_ids',
      "CREATE TABLE kept_numbered (id BIGINT DEFAULT nextval('kept_ids'), label VARCHAR)",
      "INSERT INTO kept_numbered (label) VALUES ('a'), ('b')",
    ],
    after: [
      "INSERT INTO kept_numbered (label) VALUES ('c')",
      'SELECT count(DISTINCT id) AS ids FROM kept_numbered',
    ],
  },
  {
    needs: ['duckdb-types'],
    before: [
      "CREATE TYPE kept_mood AS ENUM ('sad', 'glad')",
      'CREATE TYPE kept_point AS STRUCT(x INTEGER, y INTEGER)',
      'CREATE MACRO kept_add(a, b := 5) AS a + b',
      'CREATE MACRO kept_rows(n) AS TABLE SELECT n AS id',
      'CREATE TABLE kept_computed (id INTEGER, label VARCHAR COLLATE NOCASE, twice INTEGER AS (id * 2))',
      "INSERT INTO kept_computed (id, label) VALUES (1, 'A')",
    ],
    after: [
      'SELECT kept_add(id) AS total FROM kept_rows(1)',
      "INSERT INTO kept_computed (id, label) VALUES (2, 'a')",
      "SELECT twice FROM kept_computed WHERE label = 'a'",
    ],
  },
  {
    needs: ['duckdb-types'],
    before: [
      "CREATE TABLE kept_values (huge HUGEINT, exact DECIMAL(38, 10), ratio DOUBLE, bytes BLOB, nanos TIMESTAMP_NS, span INTERVAL, list VARCHAR[], pair STRUCT(x INTEGER), lookup MAP(VARCHAR, INTEGER), size ENUM('s', 'l'), body VARCHAR)",
      String.raw`INSERT INTO kept_values VALUES (170141183460469231731687303715884105727, 0.0000000001, 'NaN', '\x00\xFF', '2000-01-01 00:00:00.123456789', '1 month 2 days', ['', NULL], {'x': NULL}, MAP {'k': 1}, 'l', repeat('long ', 2000))`,
    ],
  },
  { needs: ['attach-file'], ...buildDatabaseGroup('kept_file', '${dir:kept}/kept.duckdb') },
  { needs: ['attach-memory'], ...buildDatabaseGroup('kept_memory', ':memory:') },
]

/** Creates, changes and uses one of every kind of object that DuckDB persists, so that a single fault tests them all. */
export function listPersistedObjects(supports: WorkloadContext['supports']): AroundFault {
  const groups = GROUPS.filter(({ needs = [] }) => needs.every(supports))
  const list = (phase: keyof AroundFault): readonly Statement[] =>
    groups
      .flatMap((group) => group[phase] ?? [])
      .map((one) => (typeof one === 'string' ? statement(one) : one))
  return { before: list('before'), during: list('during'), after: list('after') }
}
