import { expect, test } from 'vitest'
import { readAttach } from '../../../src/sql/attach.js'
import { mayBuildIndex } from '../../../src/sql/ddl/read-ddl.js'
import { changesSearchPath } from '../../../src/sql/setting.js'
import { endsTransaction } from '../../../src/sql/statement-kind.js'
import { readTarget } from '../../../src/sql/statement-target.js'

test.each([
  ['insert or ignore into s . "T" values (1)', 's."T"'],
  ['WITH c AS (DELETE FROM u RETURNING a) UPDATE t SET a = 1', 't'],
  ['/* a */ CREATE RECURSIVE VIEW ${db:a}.v (i) AS SELECT 1', '${db:a}.v'],
  ['ALTER TABLE IF EXISTS ONLY t ADD a INT', 't'],
  ['CREATE INDEX index ON t (a)', 'index'],
  ['DROP MACRO TABLE m', 'm'],
  ['DELETE FROM view', 'view'],
  ['COPY FROM DATABASE a TO b', undefined],
  ['COPY (SELECT 1) TO STDOUT', undefined],
  ['WITH c AS (SELECT 1) SELECT * FROM t FOR UPDATE NOWAIT', undefined],
])('the target of %s is %s', (sql, name) => {
  expect(readTarget(sql)?.text).toBe(name)
})

test.each([
  [endsTransaction, 'ROLLBACK WORK', 'ROLLBACK WORK TO a'],
  [changesSearchPath, "SET SESSION search_path = 'a'", "SET VARIABLE search_path = 'a'"],
  [mayBuildIndex, 'SELECT 1; CREATE UNIQUE INDEX i ON t (a)', 'DROP INDEX i'],
  [mayBuildIndex, 'ALTER TABLE t DROP b, ADD PRIMARY KEY (a)', 'ALTER TABLE t ADD b INT'],
  [(sql: string) => readAttach(sql)?.path === 'a.db', "ATTACH 'a.db' AS a", "SELECT 'a.db' AS a"],
])('comments and line breaks do not change predicate %#', (holds, yes, no) => {
  const spell = (sql: string) => [sql, ` ${sql}`.replaceAll(' ', '/* a */\n')]
  expect([yes, no].flatMap(spell).map((sql) => holds(sql))).toEqual([true, true, false, false])
})
