import { afterAll, beforeEach } from 'vitest'
import { measureCpuSeconds } from './cpu-time.js'

// A setup file. It records the CPU time of each test file for `CostReport`, and with TEST_COSTS=1 also that of each test.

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

if (process.env.TEST_COSTS)
  beforeEach(({ task, onTestFinished }) => {
    const started = measureCpuSeconds()
    onTestFinished(() => {
      task.meta.cpuSeconds = measureCpuSeconds() - started
    })
  })
