import type { OwnLoad } from '../core/client.js'

const INTERVAL_MS = 10
/** A timer can be this late on any machine, so shorter delays are not recorded as pauses. */
const USUAL_MS = 2
/** Memory is sampled only every so many ticks, because reading it takes time. */
const MEMORY_SAMPLE_TICKS = 20

/** Measures how busy this process is. The caller must call `stop`. */
export class OwnLoadMeter {
  private readonly pauses: OwnLoad['pauses'][number][] = []
  private memoryBytesMax = 0
  private timer: NodeJS.Timeout | undefined
  private count = 0

  constructor(private readonly nowNs: () => bigint) {
    this.next()
  }

  stop(): OwnLoad {
    clearTimeout(this.timer)
    this.sampleMemory()
    return { pauses: this.pauses, memoryBytesMax: this.memoryBytesMax }
  }

  private next(): void {
    const startedNs = this.nowNs()
    this.timer = setTimeout(() => {
      const endedNs = this.nowNs()
      const ms = Number(endedNs - startedNs) / 1e6 - INTERVAL_MS
      if (ms > USUAL_MS) this.pauses.push({ endedNs, ms })
      this.count += 1
      if (this.count % MEMORY_SAMPLE_TICKS === 0) this.sampleMemory()
      this.next()
    }, INTERVAL_MS)
  }

  private sampleMemory(): void {
    this.memoryBytesMax = Math.max(this.memoryBytesMax, process.memoryUsage.rss())
  }
}
