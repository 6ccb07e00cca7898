import {
  type Combination,
  cross,
  type Entry,
  type Family,
  listEntries,
  type Named,
  toStatement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { type Context, selectContexts, sendInContext } from './contexts.js'
import { allowRejection, copyIn, DUCKDB, expectError, KEYS, type Write } from './writes.js'

/** Syntax that applications seldom send, and that a server therefore often routes or rewrites wrongly. */
export interface Form extends Entry {
  readonly setup?: readonly Write[]
  readonly writes: readonly Write[]
  /** Tries what the writes forbid. */
  readonly probe?: Write
  /** It makes objects depend on each other, which can leave a schema that cannot be dropped. */
  readonly needsScratch?: true
  /** The newer syntax that both sides must have. */
  readonly syntax?: 'trigger' | 'write-in-cte' | 'secure-view'
}

export const TABLE = "CREATE TABLE t# AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v)"
const MERGE = "MERGE INTO t# USING (VALUES (2, 'b'), (3, 'c')) AS s(k, v) USING (k)"

/** One row with the integer 3 and a NULL, in COPY's binary format. */
const BINARY_ROW = '5047434f50590aff0d0a00000000000000000000020000000400000003ffffffffffff'

const FORMS = listEntries<Form>({
  'DEFAULT VALUES and BY POSITION': onTable(
    'INSERT INTO t# DEFAULT VALUES',
    "INSERT INTO t# BY POSITION VALUES (3, 'c')",
  ),
  'MERGE BY SOURCE': onTable(
    `${MERGE} WHEN MATCHED THEN UPDATE WHEN NOT MATCHED BY TARGET THEN INSERT BY NAME WHEN NOT MATCHED BY SOURCE THEN DELETE`,
  ),
  'MERGE with conditions': onTable(
    `${MERGE} WHEN MATCHED AND s.k < 0 THEN ERROR WHEN MATCHED THEN DO NOTHING WHEN NOT MATCHED THEN INSERT DEFAULT VALUES`,
  ),
  'MERGE with two matching branches': onTable(
    "MERGE INTO t# USING (SELECT 2 AS a) AS s ON k <= a WHEN MATCHED AND k = 1 THEN UPDATE SET v = 'x' WHEN MATCHED AND k > 0 THEN DELETE",
  ),
  'COPY as CSV': {
    ...onTable(copyIn('COPY t# FROM STDIN (FORMAT csv, HEADER true)', 'k,v\n3,"a,""b"\n4,\n')),
    needs: ['copy-from-stdin'],
  },
  'COPY with old options': {
    ...onTable(
      copyIn(
        "COPY t# FROM STDIN DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL v ENCODING 'utf-8'",
        "k;v\nnone;none\n3;'x;!'y'\n",
      ),
    ),
    needs: ['copy-from-stdin'],
  },
  'COPY BINARY': {
    ...onTable({ ...toStatement('COPY t# FROM STDIN BINARY'), copyData: { hex: BINARY_ROW } }),
    needs: ['copy-from-stdin-binary'],
  },
  'COPY TO STDOUT as CSV': {
    needs: ['copy-to-stdout'],
    writes: [
      {
        ...allowRejection(
          `SELECT '' AS empty, NULL::VARCHAR AS unset, 'a,"b' || chr(10) AS quoted`,
        ),
        delivery: 'copy',
        wire: { syntax: 'csv' },
      },
    ],
  },
  'WITH NO DATA': { writes: ["CREATE TABLE t# (k, v) AS SELECT 1, 'a' WITH NO DATA"] },
  'collation and compression': {
    writes: [
      'CREATE TABLE t# (k INTEGER USING COMPRESSION rle, v VARCHAR COLLATE NOCASE) ON COMMIT PRESERVE ROWS',
      "INSERT INTO t# VALUES (1, 'a'), (1, 'A'), (2, 'b')",
      "DELETE FROM t# WHERE ascii(v) = 65 OR v = 'B'",
    ],
  },
  'named constraints': {
    needs: KEYS,
    writes: [
      'CREATE TABLE t# (k INTEGER, CONSTRAINT once UNIQUE (k), CONSTRAINT positive CHECK (k > 0))',
    ],
    probe: expectError('constraint', 'INSERT INTO t# VALUES (-1)'),
  },
  'foreign key actions': {
    needs: KEYS,
    setup: ['CREATE TABLE parent# (k INTEGER PRIMARY KEY)'],
    writes: [
      'CREATE TABLE t# (k INTEGER, FOREIGN KEY (k) REFERENCES parent# (k) ON UPDATE NO ACTION ON DELETE RESTRICT)',
    ],
    probe: expectError('constraint', 'INSERT INTO t# VALUES (1)'),
  },
  'index options': {
    ...onTable(
      'CREATE INDEX IF NOT EXISTS i# ON t# USING art (v DESC) WITH (unused = 1)',
      "COMMENT ON INDEX i# IS 'by text'",
    ),
    needs: KEYS,
  },
  'struct fields': {
    setup: ["CREATE TABLE t# AS SELECT {'a': 1, 'b': 'x'} AS s"],
    writes: ['ALTER TABLE t# ADD COLUMN s.c INTEGER', 'ALTER TABLE t# DROP COLUMN s.a'],
  },
  'DROP TABLE IF EXISTS': onTable('DROP TABLE IF EXISTS t#', 'DROP TABLE IF EXISTS t#'),
  'DROP SCHEMA CASCADE': {
    setup: ['CREATE SCHEMA ${schema:s#}', 'CREATE TABLE ${schema:s#}.t AS SELECT 1 AS k'],
    writes: ['DROP SCHEMA ${schema:s#} CASCADE'],
  },
  'ALTER VIEW': {
    setup: ['CREATE VIEW o# AS SELECT 1 AS k'],
    writes: ['ALTER VIEW o# RENAME TO renamed#'],
  },
  'enum from a query': { writes: ["CREATE TYPE o# AS ENUM (SELECT 'a')"] },
  'struct type': { writes: ['CREATE TYPE o# AS STRUCT(a INTEGER, b VARCHAR)'] },
  'write in WITH': {
    ...onTable('WITH gone AS (DELETE FROM t# WHERE k = 1 RETURNING k) SELECT k FROM gone'),
    syntax: 'write-in-cte',
  },
  trigger: {
    syntax: 'trigger',
    needsScratch: true,
    setup: [TABLE, 'CREATE TABLE audit# (k INTEGER)'],
    writes: [
      'CREATE TRIGGER g# AFTER INSERT ON t# REFERENCING NEW TABLE AS added FOR EACH STATEMENT INSERT INTO audit# SELECT k FROM added',
      "INSERT INTO t# VALUES (3, 'c')",
      'DROP TRIGGER g# ON t#',
    ],
  },
})

export function listRareForms(subject: WorkloadContext): Family {
  const contexts = selectContexts('autocommit', 'committed transaction', 'another node')
  const combinations = crossForms(FORMS, contexts, subject)
  return { name: 'rare forms', combinations, repeatsEntries: true }
}

/** These are DuckDB's forms, and only the final state shows their effect. */
export function crossForms(
  all: readonly Named<Form>[],
  contexts: readonly Named<Context>[],
  { sql }: WorkloadContext,
): readonly Combination[] {
  const forms = all
    .filter(({ syntax }) => !syntax || sql?.syntax.has(syntax))
    .map((form) => ({
      ...form,
      needs: [...DUCKDB, 'duckdb-catalog' as const, ...(form.needs ?? [])],
    }))
  return cross(forms, contexts).map(([form, context]) => ({
    parts: [form, context],
    isBasic: context.name === 'autocommit',
    needsScratch: form.needsScratch,
    write: () => {
      const { setup = [], writes, probe } = form
      const body = sendInContext(context, writes)
      return body && { lines: [...setup, ...body, ...(probe ? [probe] : [])] }
    },
  }))
}

export function onTable(...writes: readonly Write[]): Form {
  return { setup: [TABLE], writes }
}
