import { expect, test } from 'vitest'
import { Order, type Turn } from '../../../../src/traffic/shadow/order.js'

/** A place for turns, which say what they have done. */
function newOrder(nowMs = () => performance.now()) {
  const done: string[] = []
  const order = new Order(nowMs)
  const add = (name: string, turn: Partial<Turn>, act: () => unknown = () => undefined) =>
    order.push({
      ...{ session: 1, sentAt: 0, answeredAt: 0, onlyReads: false, ...turn },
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

test('each session keeps its order, and changes come one after the other', async () => {
  const { order, add, done } = newOrder()
  for (const name of ['a1', 'b1', 'a2', 'b2']) add(name, { session: name.startsWith('a') ? 1 : 2 })
  await order.room(true)
  expect(done).toEqual(['a1', 'b1', 'a2', 'b2'])
})

test('what waits for a lock lets the transaction go on that holds it', async () => {
  const { order, add, done } = newOrder()
  const lock = newLock()
  // Both were under way at once on today's server, and the commit was answered last.
  add('update', { session: 1, sentAt: 1, answeredAt: 4 }, () => lock.released)
  add('commit', { session: 2, sentAt: 3, answeredAt: 5 }, lock.release)
  await order.room(true)
  expect(done.toSorted()).toEqual(['commit', 'update'])
})

test('a statement that stays blocked is passed by later ones', async () => {
  const { order, add, done } = newOrder()
  const lock = newLock()
  add('first', { session: 1, sentAt: 1, answeredAt: 2 }, () => lock.released)
  add('second', { session: 2, sentAt: 3, answeredAt: 4 }, lock.release)
  await order.room(true)
  expect(done.toSorted()).toEqual(['first', 'second'])
})

test('a read does not pass an earlier change that waits behind a read', async () => {
  const { order, add, done } = newOrder(() => 0)
  const { released, release } = newLock()
  add('slow read', { onlyReads: true, sentAt: 1, answeredAt: 2 }, () => released)
  add('change', { sentAt: 3, answeredAt: 4 })
  add('read', { session: 2, onlyReads: true, sentAt: 5, answeredAt: 6 })
  release()
  await order.room(true)
  expect(done).toEqual(['slow read', 'change', 'read'])
})

test('large requests fill the room as many do', async () => {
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
