import { TargetLost } from '../../core/errors.js'
import { ReconnectingTarget } from './reconnecting-target.js'
import type { Sides } from './trial-settings.js'

/** Maximum attempts of an action during which a target is lost and comes back. */
const LOST_ATTEMPTS = 5

/** Retries an action if a target is lost during it and comes back, so that the loss does not end the run. */
export async function retryAfterTargetLoss<T>(
  { reference, subject }: Sides,
  signal: AbortSignal,
  act: () => Promise<T>,
): Promise<T> {
  const patient = [reference, subject].filter((side) => side instanceof ReconnectingTarget)
  // A target without a reconnect policy has already been retried for a few seconds.
  const isGone = () => patient.length === 0 || patient.some(({ gone }) => gone)
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await act()
    } catch (error) {
      const isOver = attempt === LOST_ATTEMPTS || signal.aborted
      if (!(error instanceof TargetLost) || isOver || isGone()) throw error
    }
  }
}
