import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Statement } from '../../../src/model/statement.js'
import type { EventBody } from '../../../src/report/events.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { listCaseDifferences } from '../../../src/triage/differences.js'
import { FindingsLog } from '../../../src/triage/findings-log.js'
import { tryPlan } from '../../../src/trial/trial.js'
import { lyingTarget } from '../runner/lying-target.js'
import { twoDuckDBs } from '../runner/two-duckdbs.js'
import { FROM } from './recorded.js'

const two = twoDuckDBs('reach')

/** What the log says of a statement that the subject refuses, as a further sighting of a cause. */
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

test('a further sighting has the kind of its statement, also one that a skeleton hides', async () => {
  expect(await sightingOf('VACUUM')).toMatchObject([{ type: 'finding-seen', at: 'VACUUM' }])
})

test('a statement that stands in for the words of a driver gives no kind', async () => {
  const seen = await sightingOf('SET VARIABLE known = true', { postgres: 'DISCARD ALL' })
  expect(seen).toMatchObject([{ type: 'finding-seen', at: undefined }])
})
