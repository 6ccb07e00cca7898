import { randomBytes } from 'node:crypto'
import type { Scope } from '../core/target.js'
import { buildScopeName } from '../targets/own-names.js'

/** The only place where the clocks of this process are read. */
export const clock = {
  nowMs: (): number => Date.now(),
  nowNs: (): bigint => process.hrtime.bigint(),
  /** Creates a monotonic clock that returns microseconds since the Unix epoch. */
  microseconds: (): (() => number) => {
    const [startMs, startNs] = [clock.nowMs(), clock.nowNs()]
    return () => startMs * 1000 + Number((clock.nowNs() - startNs) / 1000n)
  },
}

/** Identifies this process in the names of the objects that it creates on endpoints. */
export const THIS_RUN = randomBytes(3).toString('hex')

let count = 0

/**
 * Creates a scope such as `goldeneye_htkxx_3fa9b2_c1`. The name holds its own creation time, not
 * the run's, so an old name means an abandoned scope.
 */
export function nextScope(): Scope {
  count += 1
  return { schema: buildScopeName({ madeMs: clock.nowMs(), run: THIS_RUN, count }) }
}
