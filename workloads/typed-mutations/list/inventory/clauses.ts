import { type Family, listEntries, type WorkloadContext } from '../../../../src/building-blocks.js'
import { selectContexts } from '../contexts.js'
import { crossForms, type Form, onTable, TABLE } from '../rare-forms.js'
import { allowRejection, copyIn, KEYS, type Write } from '../writes.js'

const SOURCE = "(VALUES (1, 'x'), (3, 'y'), (4, 'z')) AS s(k, v)"
const KEYED = [
  'CREATE TABLE t# (k INTEGER PRIMARY KEY, v VARCHAR)',
  "INSERT INTO t# VALUES (1, 'a')",
]
const ATTACHED = ["ATTACH ':memory:' AS ${db:d#}", 'CREATE TABLE ${db:d#}.main.t AS SELECT 1 AS k']
const ON_FILES = ['attach-file'] as const

/** The clauses that no other table has. Each statement here has an effect that a difference would show. */
const BASIC_FORMS = listEntries<Form>({
  'ON CONFLICT without a target': {
    needs: KEYS,
    setup: KEYED,
    writes: [
      "INSERT INTO t# VALUES (1, 'b'), (2, 'c') ON CONFLICT DO UPDATE SET v = t#.v || excluded.v",
    ],
  },
  'aliases of a target': onTable(
    "WITH s AS (SELECT 2 AS k) UPDATE t# x SET v = 'x' FROM s WHERE x.k = s.k",
    'WITH s AS (SELECT 1 AS k) DELETE FROM t# AS x USING s WHERE x.k = s.k',
  ),
  'TRUNCATE TABLE': onTable('TRUNCATE TABLE t#'),
  'MERGE with WITH and RETURNING': {
    ...onTable(
      `WITH c AS (SELECT * FROM ${SOURCE}) MERGE INTO t# AS x USING c USING (k) WHEN MATCHED THEN UPDATE BY NAME WHEN NOT MATCHED THEN INSERT RETURNING k, v`,
    ),
    needs: ['returning'],
  },
  'MERGE with stars': onTable(
    `MERGE INTO t# USING ${SOURCE} USING (k) WHEN MATCHED THEN UPDATE SET * WHEN NOT MATCHED AND s.k < 0 THEN ERROR 'negative' WHEN NOT MATCHED AND s.k = 3 THEN INSERT * WHEN NOT MATCHED THEN INSERT VALUES (s.k, 'new')`,
  ),
  'COPY WITH options without AS': {
    ...onTable(
      copyIn(
        "COPY t# FROM STDIN WITH DELIMITER ';' NULL 'none' CSV QUOTE '|' ESCAPE '!' FORCE NULL v",
        '3;|none|\n4;|x;!|y|\n',
      ),
    ),
    needs: ['copy-from-stdin'],
  },
  'WITH DATA': { writes: ['CREATE TABLE t# AS SELECT 1 AS k WITH DATA'] },
  'short column definitions': {
    needs: KEYS,
    setup: KEYED,
    writes: [
      'CREATE TABLE u# (k INTEGER NULL REFERENCES t#, n INTEGER CONSTRAINT positive CHECK (n > 0), twice AS (n * 2))',
      'INSERT INTO u# VALUES (1, 2)',
    ],
  },
  'ALTER TABLE without COLUMN': onTable(
    'ALTER TABLE IF EXISTS t# ADD n INTEGER',
    'ALTER TABLE t# ALTER k SET TYPE BIGINT',
    'ALTER TABLE t# RENAME n TO m',
    'ALTER TABLE t# DROP v',
  ),
  'type change without a type': onTable('ALTER TABLE t# ALTER COLUMN k TYPE USING k * 1.5'),
  'short sequence options': {
    writes: ['CREATE SEQUENCE IF NOT EXISTS o# INCREMENT 2 START 5 NO CYCLE'],
  },
  'macro IF NOT EXISTS': { writes: ['CREATE MACRO IF NOT EXISTS o#(a) AS a + 1'] },
  'view IF EXISTS': {
    writes: [
      'CREATE VIEW IF NOT EXISTS o# AS SELECT 1 AS k',
      'ALTER VIEW IF EXISTS o# RENAME TO renamed#',
    ],
  },
})

const OTHER_FORMS = listEntries<Form>({
  'empty enum': { writes: ['CREATE TYPE IF NOT EXISTS o# AS ENUM ()'] },
  // DuckDB 2.0 rejects a recursive view whose name has a schema, as the guard would give it.
  'recursive view': {
    writes: [
      'CREATE TEMP RECURSIVE VIEW o# (n) AS SELECT 1 UNION ALL SELECT 2',
      'SELECT n FROM o#',
      'DROP VIEW o#',
    ],
  },
  'removed comment': onTable("COMMENT ON TABLE t# IS 'old'", 'COMMENT ON TABLE t# IS NULL'),
  'index order and option values': {
    ...onTable(
      "CREATE INDEX i# ON t# (k NULLS FIRST) WITH (a, 'b' = 'x', c = NULL, d = -1)",
      'DROP INDEX IF EXISTS ${schema}.i#',
    ),
    needs: KEYS,
  },
  // A file in DuckDB's default storage version cannot hold such a macro.
  'macro with a typed parameter': inDatabase(
    'CREATE MACRO ${db:d#}.main.o(a INTEGER) AS a + 1',
    'SELECT ${db:d#}.main.o(1) AS k',
  ),
  'DROP FUNCTION IF EXISTS': dropTwice('FUNCTION', 'FUNCTION o#() AS 1'),
  'DROP MACRO TABLE IF EXISTS': dropTwice('MACRO TABLE', 'MACRO o#() AS TABLE SELECT 1 AS k'),
  'DROP SEQUENCE IF EXISTS': dropTwice('SEQUENCE', 'SEQUENCE o#'),
  'DROP TYPE IF EXISTS': dropTwice('TYPE', 'TYPE o# AS INTEGER'),
  // An owned sequence can leave a schema that cannot be dropped, so this one does not exist.
  'ALTER SEQUENCE IF EXISTS': onTable('ALTER SEQUENCE IF EXISTS ${schema}.missing# OWNED BY t#'),
  'names with a database': inDatabase(
    'CREATE SCHEMA IF NOT EXISTS ${db:d#}.s',
    'DROP SCHEMA IF EXISTS ${db:d#}.s',
    'CREATE SEQUENCE ${db:d#}.main.q',
    'DROP SEQUENCE ${db:d#}.main.q',
    'CREATE INDEX i ON ${db:d#}.main.t (k)',
    'DROP INDEX ${db:d#}.main.i',
  ),
  'COPY FROM DATABASE as a whole': inDatabase(
    "ATTACH ':memory:' AS ${db:copy#}",
    'COPY FROM DATABASE ${db:d#} TO ${db:copy#}',
  ),
  'ALTER DATABASE IF EXISTS': inDatabase(
    'ALTER DATABASE IF EXISTS ${db:d#} SET ALIAS TO ${db:renamed#}',
  ),
  CHECKPOINT: inDatabase(allowRejection('CHECKPOINT ${db:d#}')),
  'COPY through a file': {
    ...onTable(
      ...[
        "COPY t# TO '${dir:files}/t#.csv' CSV FORCE QUOTE *",
        "COPY (SELECT * FROM t#) TO '${dir:files}/query#.csv' (FORMAT csv)",
        "COPY t# FROM '${dir:files}/t#.csv'",
        "COPY t# FROM '${dir:files}/query#.csv'",
      ].map(allowRejection),
    ),
    needs: ON_FILES,
  },
  'COPY WITH and no option': {
    ...onTable(copyIn('COPY t# FROM STDIN WITH', '3\tc\n')),
    needs: ['copy-from-stdin'],
  },
  'secure view': { syntax: 'secure-view', writes: ['CREATE SECURE VIEW o# AS SELECT 1 AS k'] },
  'trigger before DELETE': fireTrigger(
    'IF NOT EXISTS g# BEFORE DELETE ON t# UPDATE audit# SET k = k + 10',
    'DELETE FROM t# WHERE k = 1',
  ),
  'trigger on a column': fireTrigger(
    'g# AFTER UPDATE OF v ON t# DELETE FROM audit#',
    "UPDATE t# SET v = 'x'",
  ),
  'trigger with old rows': fireTrigger(
    'g# AFTER UPDATE ON t# REFERENCING OLD TABLE AS earlier MERGE INTO audit# USING earlier USING (k) WHEN NOT MATCHED THEN INSERT VALUES (earlier.k)',
    'UPDATE t# SET k = k + 5',
  ),
  'trigger for each row': fireTrigger(
    'g# AFTER INSERT ON t# FOR EACH ROW INSERT INTO audit# VALUES (new.k)',
    "INSERT INTO t# VALUES (3, 'c'), (4, 'd')",
  ),
})

export function listClauses(subject: WorkloadContext): Family {
  const list = (forms: typeof BASIC_FORMS) =>
    crossForms(forms, selectContexts('autocommit'), subject)
  const others = list(OTHER_FORMS).map((one) => ({ ...one, isBasic: false }))
  const combinations = [...list(BASIC_FORMS), ...others]
  return { name: 'clauses', combinations, repeatsEntries: true, isInventory: true }
}

/** The second DROP finds nothing, and only an object that is gone can be created again. */
function dropTwice(keyword: string, definition: string): Form {
  const [create, drop] = [`CREATE ${definition}`, `DROP ${keyword} IF EXISTS o#`]
  return { setup: [create], writes: [drop, drop, create] }
}

function inDatabase(...writes: readonly Write[]): Form {
  return { needs: ['attach-memory'], setup: ATTACHED, writes }
}

function fireTrigger(definition: string, write: string): Form {
  return {
    syntax: 'trigger',
    needsScratch: true,
    setup: [TABLE, 'CREATE TABLE audit# AS SELECT 1 AS k'],
    writes: [`CREATE TRIGGER ${definition}`, write, 'DROP TRIGGER IF EXISTS g# ON t#'],
  }
}
