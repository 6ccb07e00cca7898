import { expect, test } from 'vitest'
import type { StepRecord } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan, Step } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { endsConnection } from '../../../src/execute/ends-connection.js'

const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: '' }
const DONE: Outcome = { kind: 'done', affected: undefined }
const REFUSED: Outcome = { kind: 'error', errorClass: 'not-sent', sqlstate: undefined, message: '' }
const send = (more = {}): Step => ({
  kind: 'statement',
  session: 'a',
  statement: statement('SELECT 1', more),
})

function ends(steps: readonly Step[], outcomes: readonly (Outcome | undefined)[]): boolean {
  const plan: Plan = { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
  const records = outcomes.map(
    (outcome, stepIndex): StepRecord => ({
      stepIndex,
      session: 'a',
      invokedNs: 0n,
      completedNs: 0n,
      outcomes: outcome ? [outcome] : [],
      status: undefined,
    }),
  )
  return endsConnection(plan, records)
}

test.each<[boolean, string, readonly Step[], readonly (Outcome | undefined)[]]>([
  [true, 'closed while a statement runs', [send()], [LOST]],
  [true, 'closed between two statements', [send(), send()], [DONE, { ...LOST, isSent: false }]],
  [false, 'a normal response', [send()], [DONE]],
  [false, 'never connected', [send()], [{ ...LOST, isSent: false }]],
  [false, 'lost at an earlier statement', [send(), send()], [LOST, { ...LOST, isSent: false }]],
  [
    false,
    'closed by goldeneye because the result is too large',
    [send()],
    [{ ...LOST, isTooLarge: true }],
  ],
  [
    false,
    'lost before a statement that was not sent',
    [send(), send(), send()],
    [LOST, REFUSED, { ...LOST, isSent: false }],
  ],
  [
    true,
    'closed after an answer and a statement that was not sent',
    [send(), send(), send()],
    [DONE, REFUSED, { ...LOST, isSent: false }],
  ],
  [false, 'a timeout', [send()], [{ ...LOST, reason: 'timeout' }]],
  [false, 'canceled by the plan', [send({ wire: { cancelAfterMs: 1 } })], [LOST]],
  [
    false,
    'canceled by the previous step',
    [{ kind: 'cancel', session: 'a' }, send()],
    [undefined, LOST],
  ],
])('endsConnection returns %s for: %s', (expected, _, steps, outcomes) => {
  expect(ends(steps, outcomes)).toBe(expected)
})
