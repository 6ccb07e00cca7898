import { expect, test } from 'vitest'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import type { Target } from '../../../src/core/target.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { countStatementKinds } from '../../../src/runner/events/statement-kinds.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { rewriteStatements } from '../../unit/runner/rewriting-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('kinds', 1)
const UNSUPPORTED = 'DELETE FROM t WHERE no_such_function(1)'
const PLAN = planOfStatements(
  ['CREATE TABLE t (i INTEGER)', 'DELETE FROM t', UNSUPPORTED].map((sql) => statement(sql)),
)

async function countKinds(subject: Target) {
  const trial = await tryPlan(
    PLAN,
    { reference: duckdbs.reference, subject, profile: duckdb },
    [],
    duckdbs.settings,
  )
  return countStatementKinds(PLAN, [{ trial, refused: [], simplified: [] }])
}

test('an unsupported statement that stays in its case is a rejection, unless DuckDB rejects it too', async () => {
  const subject = rewriteStatements(
    duckdbs.honest,
    () =>
      ({ sql }) =>
        sql.replace(/^DELETE FROM t$/, UNSUPPORTED),
  )
  expect(await countKinds(subject)).toMatchObject([
    { kind: 'DELETE', succeeded: 0, hasRejections: true },
  ])
  expect(await countKinds(duckdbs.honest)).toMatchObject([{ succeeded: 1, hasRejections: false }])
})
