import { expect, test } from 'vitest'
import { failure, WriteProgress } from '../../../src/execute/write-progress.js'
import type { Outcome } from '../../../src/model/outcome.js'
import { statement } from '../../../src/model/statement.js'

const WRITE = statement('INSERT INTO t VALUES (1)')
const DONE: Outcome = { kind: 'done', affected: 1 }
const REFUSED = Array.from({ length: 1000 }, () => failure('no'))

function twoWritesAmong(
  answers: readonly Outcome[],
  progress = new WriteProgress(2),
): Promise<Outcome> {
  const waited = progress.until({ writes: 'acknowledged', count: 2 })
  for (const outcome of answers) {
    progress.sends('a', WRITE)
    progress.answered('a', WRITE, { outcomes: [outcome], status: 'I' })
  }
  return waited
}

test('nobody waits for writes on an endpoint that refuses all of them', async () => {
  expect(await twoWritesAmong(REFUSED)).toEqual(failure('the endpoint acknowledges no write'))
})

test('nobody waits for an endpoint that stops writing before the first fault', async () => {
  expect(await twoWritesAmong([DONE, ...REFUSED])).toEqual(
    failure('the endpoint acknowledges no write'),
  )
})

test('refused writes between acknowledged ones do not add up', async () => {
  const some = REFUSED.slice(0, 300)
  expect(await twoWritesAmong([...some, DONE, ...some, DONE])).toMatchObject({ kind: 'done' })
})

test('an endpoint that has written before a fault is waited for, however many writes fail meanwhile', async () => {
  const progress = new WriteProgress(2)
  await twoWritesAmong([DONE, DONE], progress)
  expect(await twoWritesAmong([DONE, ...REFUSED, DONE], progress)).toMatchObject({ kind: 'done' })
})
