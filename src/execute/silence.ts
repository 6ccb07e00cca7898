import type { Outcome } from '../core/outcome.js'

const SILENT_NS_MAX = 30_000_000_000n

/**
 * Decides when clients give up on an unresponsive endpoint. Otherwise each of their many attempts
 * would wait for a full timeout.
 */
export class Silence {
  /** Set once a login fails after a long time without any response. */
  isTooLong = false
  private answeredNs: bigint | undefined

  constructor(private readonly nowNs: () => bigint) {}

  see(outcome: Outcome | undefined, isLogin = false): void {
    const nowNs = this.nowNs()
    if (outcome?.kind !== 'unknown' || this.answeredNs === undefined) this.answeredNs = nowNs
    else if (isLogin || outcome.isOpened === false)
      this.isTooLong ||= nowNs - this.answeredNs > SILENT_NS_MAX
  }
}
