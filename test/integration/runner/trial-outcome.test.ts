import { expect, test } from 'vitest'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { executeOnTarget } from '../../../src/execute/both-sides/one-side.js'
import { describeReferenceRejection } from '../../../src/execute/both-sides/trial-outcome.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('outcome', 1)

test('names the statement in a batch that the reference rejects', async () => {
  const plan = planOfStatements([statement('SELECT 1; COMMIT')])
  const { reference, settings } = two
  const side = { scope: settings.nextScope(), settings, oracles: [], profile: undefined }
  const history = await executeOnTarget(plan, reference, side)
  expect(describeReferenceRejection(plan, history)).toMatch(/^the reference rejects COMMIT: /)
})
