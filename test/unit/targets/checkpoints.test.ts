import { expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { Checkpointer, Checkpoints } from '../../../src/targets/postgres-protocol/checkpoints.js'

const DONE: Outcome = { kind: 'done', affected: undefined }
const ALTER = 'ALTER TABLE t RENAME TO u'

test.each([
  [`a BEGIN; a ${ALTER}; a FROM u; a COMMIT; a FROM u`, ['a COMMIT']],
  [`a BEGIN; a ROLLBACK; a ${ALTER}`, [`a ${ALTER}`]],
  [`a BEGIN; b ${ALTER}`, [`b ${ALTER}`]],
])('if the status is always idle, %s is checkpointed after %j', async (script, expected) => {
  const sessions = { a: {}, b: {} }
  const checkpointed: string[] = []
  let last = ''
  const checkpointer = new Checkpointer(async () => {
    checkpointed.push(last)
    return DONE
  })
  const checkpoints = new Checkpoints(async () => checkpointer)
  for (const step of script.split('; ')) {
    last = step
    const session = step.startsWith('a') ? sessions.a : sessions.b
    await checkpoints.after(session, step.slice(2), { outcomes: [DONE], status: 'I' })
  }
  expect(checkpointed).toEqual(expected)
})
