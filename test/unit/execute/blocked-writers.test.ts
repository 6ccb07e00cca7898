import { expect, test } from 'vitest'
import type { Reply } from '../../../src/core/outcome.js'
import type { Plan, Step } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { BlockedWriters, listWaitersAfter } from '../../../src/execute/blocked-writers.js'

/**
 * `a:` is a statement in session a, `a!` is a statement that waits for a lock, and `a/` closes the
 * session.
 */
function planOf(text: string): Plan {
  const steps = text.split(' ').map(([session = 'a', kind]): Step => {
    if (kind === '/') return { kind: 'close', session }
    const more = kind === '!' ? { waits: true as const } : {}
    return { kind: 'statement', session, statement: statement('SELECT 1', more) }
  })
  return { sessions: [], steps, features: [] }
}

test.each([
  ['sends the next statement ahead if it waits', 'a: b! a:', 0, [1]],
  ['sends waiting statements of several sessions ahead', 'a: b! c! b:', 0, [1, 2]],
  ['sends at most one statement per session ahead', 'a: b! b!', 0, [1]],
  ["does not send a statement of the current step's session ahead", 'a: a! b!', 0, []],
  ['does not send ahead past a statement that does not wait', 'a: b: c!', 0, []],
  ['sends nothing ahead of a statement that itself waits', 'a: b! c!', 1, []],
  ['sends a waiting statement ahead of a close step', 'a/ b!', 0, [1]],
  ['sends nothing ahead after the last step', 'a: b!', 2, []],
])('%s', (_, text, index, waiters) => {
  expect(listWaitersAfter(planOf(text), index)).toEqual(waiters)
})

const DONE: Reply = { outcomes: [], status: 'I' }

test('records that a waiting statement is sent before its blocker and completes after it', async () => {
  const order: string[] = []
  let release: () => void = () => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  const send = async (index: number) => {
    order.push(`sent ${index}`)
    if (index === 0) release()
    else await released
    order.push(`answered ${index}`)
    return DONE
  }
  let ns = 0n
  const ahead = new BlockedWriters(send, () => ns++)
  await ahead.start([1, 2])
  const [lead, ...waited] = [await ahead.answer(0), await ahead.answer(1), await ahead.answer(2)]
  expect(order.slice(0, 3)).toEqual(['sent 1', 'sent 2', 'sent 0'])
  expect(order.slice(3).sort()).toEqual(['answered 0', 'answered 1', 'answered 2'])
  for (const one of waited) {
    expect(one.invokedNs).toBeLessThan(lead.invokedNs)
    expect(one.completedNs).toBeGreaterThan(lead.completedNs)
  }
})

test('throws the error of a statement sent ahead when its step is reached', async () => {
  const ahead = new BlockedWriters(
    (index) => (index === 1 ? Promise.reject(new Error('lost')) : Promise.resolve(DONE)),
    () => 0n,
  )
  await ahead.start([1])
  expect(await ahead.answer(0)).toEqual({ invokedNs: 0n, completedNs: 0n, ...DONE })
  await expect(ahead.answer(1)).rejects.toThrow('lost')
})
