import { expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { buildErrorOutcome, WriteProgress } from '../../../src/execute/write-progress.js'

const WRITE = statement('INSERT INTO t VALUES (1)')
const DONE: Outcome = { kind: 'done', affected: 1 }
const REFUSED = Array.from({ length: 1000 }, () => buildErrorOutcome('no'))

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

test('stops waiting if the server rejects every write', async () => {
  expect(await twoWritesAmong(REFUSED)).toEqual(
    buildErrorOutcome('the server does not acknowledge any writes'),
  )
})

test('keeps waiting after one acknowledged write, however many fail in the meantime', async () => {
  expect(await twoWritesAmong([DONE, ...REFUSED, DONE])).toMatchObject({ kind: 'done' })
})

test('waits through a long run of rejected writes only after a node fault', async () => {
  const after = (hasAnyOfNode: boolean) =>
    twoWritesAmong([DONE, ...REFUSED, DONE], { eachMs: 100n, hasAnyOfNode })
  expect(await after(true)).toMatchObject({ kind: 'done' })
  expect(await after(false)).toEqual(
    buildErrorOutcome('the server does not acknowledge any writes'),
  )
})
