import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, newProject } from './check-project.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const WRITES = `-- goldeneye case 1
-- @session a
CREATE TABLE t (k INTEGER PRIMARY KEY, v VARCHAR);
-- @delivery prepared
-- @params INTEGER '1', VARCHAR 'a'
INSERT INTO t VALUES ($1, $2), (2, NULL);
BEGIN;
UPDATE t SET v = 'b' WHERE k = 2;
-- @session b
SELECT * FROM t;
-- @expect constraint
INSERT INTO t VALUES (1, 'c');
-- @session a
COMMIT;
DELETE FROM t WHERE k = 1 RETURNING *;`

const QUERIES = `CREATE TABLE t (k INTEGER, d DOUBLE);
INSERT INTO t VALUES (1, 0.1), (1, 0.2), (2, NULL);
SELECT k, sum(d) FROM t WHERE k > 0 GROUP BY k;
SELECT * FROM t ORDER BY k LIMIT 1;`

test.each([
  [['run', 'writes', '--cases', '3', '--duration', '1h'], 3],
  [['run', 'reads', '--cases', '2'], 2],
  [['replay', 'corpus/a.sql'], 1],
])('%j executes each case once on each side', async (command, cases) => {
  const place = newProject()
  writeFixedWorkloads(place, { writes: WRITES, reads: QUERIES })
  const subject = `postgres://u@127.0.0.1:${(await startServer()).port}/db`
  await expectExit(place, [...command, '--subject', subject, '--log-level', 'debug'], 0)
  const lines = readFileSync(join(place.folder, 'reports/latest/goldeneye.log'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  const count = (message: string, sql = /^/) =>
    ['reference', 'subject'].map(
      (side) =>
        lines.filter((one) => one.side === side && one.msg === message && sql.test(one.sql)).length,
    )
  // An execution ends by reading its final state.
  expect(count('state: started')).toEqual([cases, cases])
  // Only the reference is asked which results a query allows, so queries are not counted.
  const [onReference, onSubject] = count('statement: started', /^(?:CREATE|INSERT)/)
  expect(onSubject).toBeGreaterThan(0)
  expect(onReference).toBe(onSubject)
})
