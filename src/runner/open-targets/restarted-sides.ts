import { setTimeout as pause } from 'node:timers/promises'
import type { SideSpecs } from '../../config/side-specs.js'
import { clock } from '../../config/surroundings.js'
import { ReconnectingTarget } from '../../execute/both-sides/reconnecting-target.js'
import type { TargetIncident } from './opened-side.js'
import { type OpenedSides, openSides, type SidesCallbacks } from './sides.js'

/**
 * Opens the sides for a command that replays cases. With `--restart`, a crashed subject is
 * restarted before the next execution, and again at the end so that the cases' objects can be
 * dropped.
 */
export async function openRestartedSides(
  specs: SideSpecs,
  onIncident: (incident: TargetIncident) => void,
  { signal, ...callbacks }: SidesCallbacks & { readonly signal: AbortSignal },
): Promise<OpenedSides> {
  const opened = await openSides(specs, onIncident, callbacks)
  const { restart } = opened
  if (!restart) return opened
  const awayMsMax = specs.waitMs ?? opened.sides.profile.awayMsMax
  const patience = { nowMs: clock.nowMs, pause, restart, awayMsMax, signal }
  const sides = { ...opened.sides, subject: new ReconnectingTarget(opened.sides.subject, patience) }
  return {
    ...opened,
    sides,
    // Use a single worker: a statement that crashes the server would fail the other workers' cases.
    lanes: async () => [sides],
    close: async () => {
      if (sides.subject.isSuspect && !sides.subject.gone) await restart('doubt')
      await opened.close()
    },
  }
}
