import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Statement } from '../../../src/core/statement.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { EventBody } from '../../../src/report/events.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import { FindingsLog } from '../../../src/triage/group/findings-log.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { FROM } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('reach', 1)

/** Returns the events that are logged if the subject rejects this statement and the finding already exists. */
async function sightingOf(sql: string, more: Partial<Statement> = {}) {
  const subject = lyingTarget(two.honest, () => ({
    kind: 'error',
    errorClass: 'other',
    message: 'no',
  }))
  const sides = { reference: two.reference, subject, profile: duckdb }
  const { plan } = parseCase(`${sql};`, 'a.sql')
  const steps = plan.steps.map((step) =>
    step.kind === 'statement' ? { ...step, statement: { ...step.statement, ...more } } : step,
  )
  const trial = await tryPlan({ ...plan, steps }, sides, [differential], two.settings)
  const events: EventBody[] = []
  const log = new FindingsLog(sides, (event) => events.push(event))
  for (const difference of listCaseDifferences(trial, duckdb).all)
    log.again('GE-1', { difference, trial, from: FROM })
  return events
}

test('a repeated occurrence records its statement kind, even if the skeleton hides it', async () => {
  expect(await sightingOf('VACUUM')).toMatchObject([{ type: 'finding-seen', at: 'VACUUM' }])
})

test('a stand-in for a driver statement records no statement kind', async () => {
  const seen = await sightingOf('SET VARIABLE known = true', { postgres: 'DISCARD ALL' })
  expect(seen).toMatchObject([{ type: 'finding-seen', at: undefined }])
})
