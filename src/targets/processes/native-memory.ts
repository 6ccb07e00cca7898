import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** The share of the elapsed time that collections may take. */
const TIME_SHARE = 0.02

/**
 * Frees dead DuckDB results. node-api cannot free a result and does not tell V8 its size, so the
 * results would otherwise wait for one of V8's rare full collections.
 */
export class NativeMemory {
  private dueAtMs = 0
  private collect: (() => void) | undefined

  constructor(private readonly nowMs: () => number = () => performance.now()) {}

  /**
   * Collects garbage if the time budget allows, and returns whether it did. The resident size would
   * be a poor trigger: the allocator keeps freed memory, so each collection would need a larger
   * process than the last.
   */
  collectIfDue(): boolean {
    const startedMs = this.nowMs()
    if (startedMs < this.dueAtMs) return false
    this.collect ??= exposeCollector()
    this.collect()
    this.dueAtMs = startedMs + (this.nowMs() - startedMs) / TIME_SHARE
    return true
  }
}

function exposeCollector(): () => void {
  setFlagsFromString('--expose-gc')
  return runInNewContext('gc') as () => void
}
