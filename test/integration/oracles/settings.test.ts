import { expect, test } from 'vitest'
import { settings } from '../../../oracles/settings/settings.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Target } from '../../../src/core/target.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { type Lie, lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('settings')

/** The cast fails unless the optimizer removes it. */
const UNUSED = "SELECT count(*) FROM (SELECT CAST('x' || a AS INTEGER) AS c FROM t)"

const TWICE = `CREATE TABLE t AS SELECT 1 AS a;\n${UNUSED};\n${UNUSED};`

async function judged(subject: Target, text = TWICE) {
  const { plan } = parseCase(text, 'a.sql')
  const sides = { reference: absentTarget, subject, profile: duckdb }
  const { evidence, verdicts } = await tryPlan(plan, sides, [settings], duckdbs.settings)
  return { history: evidence.subject, verdict: verdicts[0]?.verdict }
}

test('a query that fails without optimizers leaves the settings as they were', async () => {
  const { history, verdict } = await judged(duckdbs.honest)
  const { checks = [], records } = history
  expect(checks.map(({ outcome }) => outcome?.kind)).toContain('error')
  expect(records.map(({ outcomes }) => outcomes[0]?.kind)).toEqual(['done', 'rows', 'rows'])
  expect(verdict?.kind).toBe('agree')
})

test('an internal error under different settings is a mismatch', async () => {
  const isInternal: Lie = (_, outcome) =>
    outcome.kind === 'error' ? { ...outcome, errorClass: 'internal' } : undefined
  const { verdict } = await judged(lyingTarget(duckdbs.honest, isInternal))
  expect(verdict).toMatchObject({
    summary: 'a query fails with an internal error under different settings (optimizers)',
  })
})

test('a query that advances a sequence is not rerun', async () => {
  const { history } = await judged(duckdbs.honest, "CREATE SEQUENCE s;\nSELECT nextval('s');")
  expect(history.records.map(({ outcomes }) => outcomes[0]?.kind)).toEqual(['done', 'rows'])
  expect(history.checks).toBeUndefined()
})
