import { expect, onTestFinished, test, vi } from 'vitest'
import { Interrupted } from '../../../src/core/errors.js'
import { TimeLimit } from '../../../src/runner/lifecycle/time-limit.js'

test('one case with a fault may outlast the time limit, and no second one starts', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const limit = new TimeLimit(new AbortController().signal)
  limit.start(60_000)
  await limit.outlast(async () => vi.advanceTimersByTime(50_000))
  await limit.outlast(async () => vi.advanceTimersByTime(50_000))
  expect(limit.cut.aborted).toBe(false)
  await expect(limit.outlast(async () => undefined)).rejects.toThrow(Interrupted)
  vi.advanceTimersByTime(5_000)
  expect(limit.cut.aborted).toBe(true)
})
