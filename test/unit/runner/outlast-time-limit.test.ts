import { expect, onTestFinished, test, vi } from 'vitest'
import { resolveSearch } from '../../../src/config/search-settings.js'
import { Interrupted } from '../../../src/core/errors.js'
import { computeWrapUpMs } from '../../../src/execute/cluster/wrap-up.js'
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
  await limit.outlast(async () => vi.advanceTimersByTime(50_000), { isRequired: true })
  expect(limit.cut.aborted).toBe(false)
  vi.advanceTimersByTime(5_000)
  expect(limit.cut.aborted).toBe(true)
})

test.each([
  ['a long case', false, 30_000],
  ['a signal', true, 3_000],
])('after %s, slow reports take nothing from the cleanup', async (_, isInterrupted, cleanupMs) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const interrupt = new AbortController()
  const limit = new TimeLimit(interrupt.signal)
  limit.opened()
  limit.start(60_000)
  await limit.outlast(async () => vi.advanceTimersByTime(600_000))
  if (isInterrupted) interrupt.abort()
  vi.advanceTimersByTime(isInterrupted ? 4_000 : 32_000)
  expect(limit.cut.aborted).toBe(true)
  limit.beginClosing()
  vi.advanceTimersByTime(cleanupMs - 1)
  expect(limit.end.aborted).toBe(false)
  vi.advanceTimersByTime(1)
  expect(limit.end.aborted).toBe(true)
})

test.each([
  [2, 2],
  [10, 8],
  [60, 44],
])('in a run of %i minutes, a series stops after %i', (durationMinutes, stopMinutes) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const limit = new TimeLimit(new AbortController().signal)
  limit.start(durationMinutes * 60_000)
  let minutes = 0
  for (; !limit.isUp(computeWrapUpMs(minutes * 60_000)); minutes += 1)
    vi.advanceTimersByTime(60_000)
  expect(minutes).toBe(stopMinutes)
})

test('overtime postpones the cut once, and does not lengthen the duration', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const limit = new TimeLimit(new AbortController().signal)
  limit.start(60_000)
  limit.allowOvertime(120_000)
  limit.allowOvertime(120_000)
  vi.advanceTimersByTime(60_000)
  expect(limit.isUp()).toBe(true)
  vi.advanceTimersByTime(124_999)
  expect(limit.cut.aborted).toBe(false)
  vi.advanceTimersByTime(1)
  expect(limit.cut.aborted).toBe(true)
})

test('only a run with the default duration gets overtime', () => {
  const all = [{}, { duration: '60s' }, { cases: '5' }].map((flags) =>
    resolveSearch(flags, { targets: {} }),
  )
  expect(all.map(({ overtimeMs }) => overtimeMs)).toEqual([120_000, undefined, undefined])
})
