import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

const GROWTH_BYTES_MIN = 16 << 20
/** The threshold grows with the process, so that a large live database causes few collections. */
const GROWTH_SHARE = 0.1

/**
 * Frees dead DuckDB results. node-api cannot free a result and does not tell V8 its size, so the
 * results would otherwise wait for one of V8's rare full collections.
 */
export class NativeMemory {
  private collectedAtBytes = process.memoryUsage.rss()
  private collect: (() => void) | undefined

  /** Collects garbage if the process has grown enough since the last collection. */
  collectIfGrown(): void {
    const bytes = process.memoryUsage.rss()
    this.collectedAtBytes = Math.min(this.collectedAtBytes, bytes)
    if (bytes - this.collectedAtBytes < Math.max(GROWTH_BYTES_MIN, GROWTH_SHARE * bytes)) return
    this.collectedAtBytes = bytes
    this.collect ??= exposeCollector()
    this.collect()
  }
}

function exposeCollector(): () => void {
  setFlagsFromString('--expose-gc')
  return runInNewContext('gc') as () => void
}
