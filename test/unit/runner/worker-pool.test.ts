import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { runInWorkerPool } from '../../../src/runner/loop/worker-pool.js'

const lanes = ['a', 'b']

test('an item is taken only once a worker is free, and no lane is used twice at once', async () => {
  const busy = new Set<string>()
  const busyWhenTaken: number[] = []
  const done: number[] = []
  function* generateItems() {
    for (let item = 1; item <= 7; item += 1) {
      busyWhenTaken.push(busy.size)
      yield item
    }
  }
  await runInWorkerPool(generateItems(), { lanes }, async (item, lane) => {
    expect(busy.has(lane)).toBe(false)
    busy.add(lane)
    await nextTurn()
    busy.delete(lane)
    done.push(item)
  })
  expect(done).toEqual([1, 2, 3, 4, 5, 6, 7])
  expect(Math.max(...busyWhenTaken)).toBe(1)
})

test('no item starts after the signal is aborted', async () => {
  const stop = new AbortController()
  const begun: number[] = []
  await runInWorkerPool([1, 2, 3, 4, 5], { lanes, signal: stop.signal }, async (item) => {
    begun.push(item)
    if (item === 3) stop.abort()
  })
  expect(begun).toEqual([1, 2, 3])
})

test('an error is thrown after the running items finish, and no further item starts', async () => {
  const done: number[] = []
  const running = runInWorkerPool([1, 2, 3], { lanes }, async (item) => {
    if (item === 2) throw new Error('failed')
    await nextTurn()
    done.push(item)
  })
  await expect(running).rejects.toThrow('failed')
  expect(done).toEqual([1])
})
