import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { exportSql } from '../../../../src/cases/export/sql.js'
import { splitStatements } from '../../../../src/sql/split.js'

const sqlOf = (text: string) => exportSql(parseCase(text, 'x.sql'))

test('inlines parameters, fills in placeholders, and writes sessions as comments', () => {
  const text = `-- goldeneye case 1
-- finding: GE-7f3a9c21   oracle: differential   kind: value
-- @session a
-- @node leader
-- @session b
-- @session a
CREATE TABLE \${schema}.t (i INTEGER, s VARCHAR);
ATTACH '\${dir:lake}/x.db' AS \${db:lake};
-- @session b
-- @delivery prepared results=binary
-- @params INTEGER '4711', VARCHAR 'it''s', VARCHAR NULL
-- @expect catalog
INSERT INTO u VALUES ($1, $2), (NULL, $3);
-- @close b
-- @batch
SELECT 'open
-- @end
SELECT '\${secret:key}';
`
  expect(sqlOf(text)).toMatchInlineSnapshot(`
    "-- GE-7f3a9c21: value mismatch (oracle differential)
    -- In a shell: duckdb < this.sql, or psql -f this.sql
    -- It has 2 sessions: a, b. To reproduce it, open a shell for each, and paste
    -- the statements in order, each into the shell of its session.
    -- session a on node leader
    -- goldeneye_case_lake is a folder on the server: create it first.
    -- \${secret:key} is a secret: replace it with its value.

    CREATE SCHEMA "goldeneye_case";
    SET search_path = 'goldeneye_case'; -- in every session
    -- to clean up: DROP SCHEMA "goldeneye_case" CASCADE;

    -- session a
    CREATE TABLE goldeneye_case.t (i INTEGER, s VARCHAR);
    ATTACH 'goldeneye_case_lake/x.db' AS goldeneye_case_lake;
    -- session b
    -- sent as: prepared results=binary
    -- this fails: catalog error
    INSERT INTO u VALUES (CAST('4711' AS INTEGER), CAST('it''s' AS VARCHAR)), (NULL, CAST(NULL AS VARCHAR));
    -- here: close session b
    -- an intentionally malformed query:
    -- SELECT 'open
    SELECT '\${secret:key}';
    "
  `)
})

test('exports a plain case unchanged', () => {
  expect(sqlOf('SELECT 1;\nSELECT 2 -- two\n;\n')).toBe(
    '-- a case\n-- In a shell: duckdb < this.sql, or psql -f this.sql\n\nSELECT 1;\nSELECT 2;\n',
  )
})

test('deliberately broken SQL does not swallow the next statement', () => {
  const broken = ["SELECT 'open", '/* open', 'SELECT "open', 'SELECT 1 $$open', ';', '-- x', '']
  for (const sql of broken) {
    const text = sqlOf(`-- goldeneye case 1\n-- @batch\n${sql}\n-- @end\nSELECT 42;\n`)
    expect(splitStatements(text).at(-1)?.text, sql).toBe('SELECT 42')
  }
})

test('COPY becomes INSERT, or is commented out with a reason', () => {
  const text = sqlOf(
    'COPY t FROM stdin;\n1\tit\'s\n\\.\n-- @data "2"\nCOPY t FROM stdin;\n-- @data hex 00\nCOPY t FROM stdin;\n',
  )
  expect(text.split('\n').slice(3, -1)).toEqual([
    '-- sent as: COPY FROM STDIN',
    'INSERT INTO t VALUES',
    "  ('1', 'it''s');",
    '-- sent as: COPY FROM STDIN',
    'INSERT INTO t VALUES',
    "  ('2');",
    '-- sent as: COPY FROM STDIN',
    '-- a script cannot contain the data of this COPY; see the case file:',
    '-- COPY t FROM stdin',
  ])
})
