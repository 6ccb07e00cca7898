import { afterAll, beforeEach } from 'vitest'
import { measureCpuSeconds } from './cpu-time.js'
import { SLOW_TAG } from './levels.js'

// A setup file. It records the CPU time of each test file and each slow test for `CostReport`, and
// with TEST_COSTS=1 that of every test.

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number
  }
}

const before = measureCpuSeconds()

// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a destructured context.
afterAll(({}, file) => {
  file.meta.cpuSeconds = measureCpuSeconds() - before
})

beforeEach(({ task, onTestFinished }) => {
  if (!process.env.TEST_COSTS && !task.tags?.includes(SLOW_TAG)) return
  const started = measureCpuSeconds()
  onTestFinished(() => {
    task.meta.cpuSeconds = measureCpuSeconds() - started
  })
})
