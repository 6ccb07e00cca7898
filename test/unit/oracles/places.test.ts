import { expect, test } from 'vitest'
import {
  listDatabaseChanges,
  listPossibleFinalStates,
} from '../../../oracles/catalog-convergence/database-changes.js'
import { statement } from '../../../src/core/statement.js'
import { failed } from './evidence.js'

test.each([
  ['08007', [false, true]],
  ['40003', [false, true]],
  ['42501', [false]],
])('a database may exist after an ATTACH that failed with %s: %j', (sqlstate, ends) => {
  const times = { invokedNs: 1n, completedNs: 2n, status: 'I' } as const
  const sent = { statement: statement("ATTACH ':memory:' AS ${db:a}"), ...times }
  const outcomes = [failed(sqlstate)]
  const changes = listDatabaseChanges([{ kind: 'statement', session: 's', ...sent, outcomes }])
  expect([...listPossibleFinalStates(changes)]).toEqual(ends)
})
