import { setTimeout as pause } from 'node:timers/promises'
import type { SideSpecs } from '../../config/settings.js'
import { PatientTarget } from '../../trial/patient-target.js'
import { clock } from '../surroundings.js'
import type { TargetIncident } from './opened-side.js'
import { type OpenedSides, openSides } from './sides.js'

/**
 * Opens the sides for a command that runs given cases. With `--restart`, a subject that a statement has ended is started again
 * before the next execution, and once more in the end, so that what the cases have made can be dropped.
 */
export async function openRestartedSides(
  specs: SideSpecs,
  onIncident: (incident: TargetIncident) => void,
  signal: AbortSignal,
): Promise<OpenedSides> {
  const opened = await openSides(specs, onIncident)
  const { restart } = opened
  if (!restart) return opened
  const awayMsMax = specs.waitMs ?? opened.sides.profile.awayMsMax
  const patience = { nowMs: clock.nowMs, pause, restart, awayMsMax, signal }
  const sides = { ...opened.sides, subject: new PatientTarget(opened.sides.subject, patience) }
  return {
    ...opened,
    sides,
    // A statement that ends the server would fail the cases of all other lanes.
    lanes: async () => [sides],
    close: async () => {
      if (sides.subject.isSuspect && !sides.subject.gone) await restart('doubt')
      await opened.close()
    },
  }
}
