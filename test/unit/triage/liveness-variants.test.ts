import { expect, test } from 'vitest'
import { LIVENESS_CHECK } from '../../../src/core/liveness-check.js'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { buildSubqueryVariants } from '../../../src/triage/explain/blame/plan-variants.js'

test('attribution rewrites a query that crashes the server, but not the liveness check', () => {
  const plan = planOfStatements([statement('SELECT 1'), statement(LIVENESS_CHECK)])
  expect(buildSubqueryVariants(plan, { mismatch: 'crash', stepIndex: 0 })).toBeDefined()
  expect(buildSubqueryVariants(plan, { mismatch: 'crash', stepIndex: 1 })).toBeUndefined()
})
