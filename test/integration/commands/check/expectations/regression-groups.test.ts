import { expect, test } from 'vitest'
import { differential } from '../../../../../oracles/differential/differential.js'
import { state } from '../../../../../oracles/state/state.js'
import { parseCase } from '../../../../../src/cases/case-file.js'
import { checkTrial } from '../../../../../src/commands/check/expectations/check-trial.js'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import { listRegressions } from '../../../../../src/commands/check/expectations/regressions.js'
import { tryPlan } from '../../../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import { listCaseDifferences } from '../../../../../src/triage/group/differences.js'
import { mistakenTarget } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('groups', 1)
const TABLES = 'CREATE TABLE t AS SELECT 1 AS i; CREATE TABLE u AS SELECT 1 AS i;'

/** The subject reads 7 as 8, and fails at 9. */
function run(sql: string) {
  const subject = mistakenTarget(two.honest, (text) =>
    text.replace(/\b7\b/, '8').replace(/\b9\b/, 'nine'),
  )
  return tryPlan(
    parseCase(TABLES + sql, 'case').plan,
    { reference: two.reference, subject, profile: duckdb },
    [differential, state],
    two.settings,
  )
}

test.each([
  ['INSERT INTO t VALUES (7); UPDATE u SET i = 7;', 2],
  ['INSERT INTO t VALUES (7); INSERT INTO u VALUES (7);', 1],
  ['INSERT INTO t VALUES (9); DELETE FROM u WHERE i < 9; FROM t; FROM u;', 2],
])('%s has %d groups of regressions', async (sql, count) => {
  const trial = await run(sql)
  const results = checkTrial(trial, duckdb)
  const all = listRegressions(
    { run: { trial, results }, changes: compareResults(new Map(), results) },
    duckdb,
  )
  expect(new Set(all.map(({ group }) => group)).size).toBe(count)
})

test('later reads of a diverged table are consequences, and wrong reads of an intact one are not', async () => {
  const trial = await run(
    'UPDATE t SET i = 7; FROM t; SELECT sum(i) FROM t; SELECT i + 7 FROM u; SELECT i * 7 FROM u;',
  )
  expect(listCaseDifferences(trial, duckdb).all.map(({ mismatch }) => mismatch.stepIndex)).toEqual([
    3, 5, 6,
  ])
})
