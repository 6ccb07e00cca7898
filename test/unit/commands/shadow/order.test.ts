import { expect, test } from 'vitest'
import {
  ReplayScheduler,
  type ReplayTask,
} from '../../../../src/commands/shadow/comparison/replay-scheduler.js'

/** Creates an Order whose turns record their names as they finish. */
function newOrder(nowMs = () => performance.now()) {
  const done: string[] = []
  const order = new ReplayScheduler(nowMs)
  const add = (name: string, turn: Partial<ReplayTask>, act: () => unknown = () => undefined) =>
    order.push({
      session: 1,
      sentAt: 0,
      answeredAt: 0,
      onlyReads: false,
      ...turn,
      run: async () => {
        await act()
        done.push(name)
      },
    })
  return { order, add, done }
}

function newLock() {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  return { released, release: () => release() }
}

test('each session keeps its order, and writes run one at a time', async () => {
  const { order, add, done } = newOrder()
  for (const name of ['a1', 'b1', 'a2', 'b2']) add(name, { session: name.startsWith('a') ? 1 : 2 })
  await order.room(true)
  expect(done).toEqual(['a1', 'b1', 'a2', 'b2'])
})

test('a statement that waits for a lock lets the lock holder continue', async () => {
  const { order, add, done } = newOrder()
  const lock = newLock()
  // Both overlapped on the production server, and the commit finished last.
  add('update', { session: 1, sentAt: 1, answeredAt: 4 }, () => lock.released)
  add('commit', { session: 2, sentAt: 3, answeredAt: 5 }, lock.release)
  await order.room(true)
  expect(done.toSorted()).toEqual(['commit', 'update'])
})

test('later statements overtake one that stays blocked', async () => {
  const { order, add, done } = newOrder()
  const lock = newLock()
  add('first', { session: 1, sentAt: 1, answeredAt: 2 }, () => lock.released)
  add('second', { session: 2, sentAt: 3, answeredAt: 4 }, lock.release)
  await order.room(true)
  expect(done.toSorted()).toEqual(['first', 'second'])
})

test('a read does not overtake an earlier write that is queued after another read', async () => {
  const { order, add, done } = newOrder(() => 0)
  const { released, release } = newLock()
  add('slow read', { onlyReads: true, sentAt: 1, answeredAt: 2 }, () => released)
  add('change', { sentAt: 3, answeredAt: 4 })
  add('read', { session: 2, onlyReads: true, sentAt: 5, answeredAt: 6 })
  release()
  await order.room(true)
  expect(done).toEqual(['slow read', 'change', 'read'])
})

test('large requests count toward the queue limit by their size', async () => {
  const { order, add, done } = newOrder()
  for (const name of ['a', 'b', 'c']) add(name, { bytes: 40 << 20 })
  await order.room()
  expect(done).toContain('a')
})

test('overlapping writes keep their order, and only the COMMIT that they wait for passes them', async () => {
  let now = 0
  const { order, add, done } = newOrder(() => now)
  const lock = newLock()
  add('blocked', { session: 1, sentAt: 1, answeredAt: 4 }, () => lock.released)
  now = 100
  add('write', { session: 2, sentAt: 2, answeredAt: 5 })
  add('commit', { session: 3, sentAt: 3, answeredAt: 6, unlocks: true }, lock.release)
  await order.room(true)
  expect(done.at(-1)).toBe('write')
})
