import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { mapStatements } from '../../../src/core/plan.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { listBasicsResults } from '../../../src/runner/events/basics-events.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('basics', 1)

test('each failed basic is logged with the difference of its own table', async () => {
  const text = ['100', '100', '7'].map(
    (value, at) => `CREATE TABLE t_c${at + 1} AS SELECT ${value} AS i;`,
  )
  const plan = mapStatements(parseCase(text.join('\n'), 'a.sql').plan, (one) => {
    const number = Number(/_c(\d)/.exec(one.sql)?.[1])
    return {
      ...one,
      combination: { name: `c${number}`, family: 'f', number, steps: 1, isBasic: true },
    }
  })
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('SELECT 100', 'SELECT 101'))
  const trial = await tryPlan(
    plan,
    { reference: two.reference, subject, profile: duckdb },
    [differential, state],
    two.settings,
  )
  const basics = listBasicsResults(plan, { trial, profile: duckdb }).flatMap((event) =>
    event.type === 'basics-updated' ? (event.basics ?? []) : [],
  )
  expect(
    basics.map(({ result, difference }) => [result, difference?.mismatch.facts?.name]),
  ).toEqual([
    ['failed', '${schema}.t_c1'],
    ['failed', '${schema}.t_c2'],
    ['passed', undefined],
  ])
})
