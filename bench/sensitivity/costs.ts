import { cpuSeconds } from '../parts/figures.js'

/** Adds up the CPU seconds of each phase, including those of child processes. Phases must not overlap. */
export class Costs {
  readonly seconds = new Map<string, number>()

  async charge<T>(phase: string, work: () => Promise<T>): Promise<T> {
    const before = cpuSeconds()
    try {
      return await work()
    } finally {
      this.seconds.set(phase, (this.seconds.get(phase) ?? 0) + cpuSeconds() - before)
    }
  }
}
