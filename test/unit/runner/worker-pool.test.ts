import { expect, test } from 'vitest'
import { runInWorkerPool } from '../../../src/runner/worker-pool.js'

async function begun(lastItem?: number): Promise<readonly number[]> {
  const done: number[] = []
  const further = [[5, 6], [7]]
  const stop = new AbortController()
  const lanes = { lanes: ['a', 'b'], signal: stop.signal, more: () => further.shift() ?? [] }
  await runInWorkerPool([1, 2, 3, 4], lanes, async (item) => {
    done.push(item)
    if (item === lastItem) stop.abort()
  })
  return done
}

test('idle workers request more items until none are left', async () => {
  expect(await begun()).toEqual([1, 2, 3, 4, 5, 6, 7])
})

test('no item starts after the signal is aborted', async () => {
  expect(await begun(3)).toEqual([1, 2, 3])
})
