import { expect, test } from 'vitest'
import { failure, WriteProgress } from '../../../src/execute/write-progress.js'
import type { Outcome } from '../../../src/model/outcome.js'
import { statement } from '../../../src/model/statement.js'

const WRITE = statement('INSERT INTO t VALUES (1)')
const DONE: Outcome = { kind: 'done', affected: 1 }
const REFUSED = Array.from({ length: 1000 }, () => failure('no'))

function twoWritesAmong(answers: readonly Outcome[], { eachMs = 1n, hasAnyOfNode = false } = {}) {
  let ms = 0n
  const progress = new WriteProgress(2, { nowNs: () => ms * 1_000_000n, faults: { hasAnyOfNode } })
  const waited = progress.until({ writes: 'acknowledged', count: 2 })
  for (const outcome of answers) {
    ms += eachMs
    progress.sends('a', WRITE)
    progress.answered('a', WRITE, { outcomes: [outcome], status: 'I' })
  }
  return waited
}

test('nobody waits for writes on an endpoint that refuses all of them', async () => {
  expect(await twoWritesAmong(REFUSED)).toEqual(failure('the endpoint acknowledges no write'))
})

test('an endpoint that has written is waited for, however many writes fail meanwhile', async () => {
  expect(await twoWritesAmong([DONE, ...REFUSED, DONE])).toMatchObject({ kind: 'done' })
})

test('only after a fault of a node is an endpoint waited for that refuses writes for long', async () => {
  const after = (hasAnyOfNode: boolean) =>
    twoWritesAmong([DONE, ...REFUSED, DONE], { eachMs: 100n, hasAnyOfNode })
  expect(await after(true)).toMatchObject({ kind: 'done' })
  expect(await after(false)).toEqual(failure('the endpoint acknowledges no write'))
})
