import { expect, test } from 'vitest'
import { getShownSql } from '../../../src/core/catalog-query.js'
import type { Plan } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'

test('the SQL that is shown for an imitated driver is what the server got', () => {
  const sent = statement('SELECT 1', { postgres: 'SHOW transaction_isolation' })
  const plan: Plan = {
    sessions: [
      { name: 'a', node: 'any' },
      { name: 'b', node: 'any', driver: { name: 'pgjdbc', startup: {} } },
    ],
    steps: ['a', 'b'].map((session) => ({ kind: 'statement', session, statement: sent })),
    features: [],
  }
  expect([0, 1].map((at) => getShownSql(plan, at))).toEqual([
    'SELECT 1',
    'SHOW transaction_isolation',
  ])
})
