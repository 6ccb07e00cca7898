import { expect, test } from 'vitest'
import { readEnd } from '../../../src/compare/answers/ends.js'
import type { History } from '../../../src/core/history.js'
import { planOfStatements } from '../../../src/core/plan.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import { absentTarget } from '../../../src/targets/absent.js'

const FAILED: History = {
  target: absentTarget.facts,
  state: [],
  records: [
    {
      stepIndex: 0,
      session: 'a',
      outcomes: [{ kind: 'error', errorClass: 'parser', message: 'no' }],
      status: 'I',
      invokedNs: 0n,
      completedNs: 1n,
    },
  ],
}

test.each<[string, Partial<Statement>]>([
  ['failure', {}],
  ['failure', { wire: { client: 'node-postgres' } }],
  ['unclear', { delivery: 'extended', wire: { messages: 'PBESD' } }],
])('an error is a %s if the statement is sent as %j', (end, how) => {
  expect(readEnd(planOfStatements([statement('CREATE TABLE t (i INT)', how)]), FAILED, 0)).toBe(end)
})
