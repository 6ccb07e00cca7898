import { expect, test } from 'vitest'
import type { MutantName } from '../../src/mutants/mutants.js'
import { expectExit, readSuite } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { readStoredCase } from './stored-case.js'

// In each case, the old bug and the new one strike the same statements or the same table.

const VALUES = Array.from({ length: 12 }, (_, n) => `SELECT 'nan'::DOUBLE AS d, ${n} AS n;`).join(
  '\n',
)

const WRITES = `CREATE TABLE t (n INTEGER);
BEGIN;
${'INSERT INTO t VALUES (1);\nSELECT count(*) AS n FROM t;\n'.repeat(10)}COMMIT;`

const REPLICATION = `-- @volatile v
-- @node leader
CREATE TABLE t (v UUID, n INTEGER);
INSERT INTO t VALUES (uuid(), 0);
${'UPDATE t SET n = n + 1;\n'.repeat(17)}`

const TRANSACTIONS = readStoredCase('snapshot-per-statement').text

test.each<readonly [oldBug: MutantName, newBug: MutantName, nodes: number, sql: string]>([
  ['snapshot-per-statement', 'rollback-ignored', 1, TRANSACTIONS],
  ['row-lost-often', 'nan-as-null', 1, VALUES],
  ['status-always-idle', 'row-lost-often', 1, WRITES],
  ['volatile-per-node', 'entry-skipped', 2, REPLICATION],
])('a recorded %s does not hide %s from check', async (oldBug, newBug, nodes, sql) => {
  const place = newPlace()
  writeFixedWorkloads(place, { fixed: sql })
  const check = ['check', '--reduce-budget', '0', '--subject']
  const subject = `lab:nodes=${nodes},mutant=${oldBug}`
  const record = ['--update', '--workload', 'fixed', '--cases', '1', '--accept-divergence']
  // Concurrent clients show a different mix of anomalies in each run.
  const runs = sql === TRANSACTIONS ? ['--runs', '10'] : []
  await expectExit(place, [...check, subject, ...record, ...runs], 0)
  const suite = readSuite(place)
  expect(`${suite['fixed/000.expected']}${suite['shared-failures.txt']}`).toMatch(
    /^(?:fail|unstable) /m,
  )
  await expectExit(place, [...check, subject], 0)
  await expectExit(place, [...check, `${subject}+${newBug}`], 1)
})
