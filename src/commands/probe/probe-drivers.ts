import { differential } from '../../../oracles/differential/differential.js'
import { DRIVERS, loadRecording } from '../../../workloads/drivers/recordings.js'
import { buildRecordingPlan } from '../../../workloads/drivers/world.js'
import { clock, nextScope } from '../../config/surroundings.js'
import { formatBuild } from '../../core/build.js'
import type { CommandResult } from '../../report/command-result.js'
import { readOwnBuild } from '../../targets/processes/own-build.js'
import { probePage, probeText } from './document.js'
import { DRIVER_TRAITS } from './driver-traits.js'
import { buildDriversDocument, formatDriversJson, probeDrivers } from './drivers.js'
import { type ProbeFlags, requireWireProtocol, runProbeCommand } from './probe.js'
import { buildDriversClaim, concludeProbe } from './probe-claims.js'

const TIMEOUT_MS = 10_000

/**
 * `goldeneye probe drivers`: checks for which drivers the endpoint responds like PostgreSQL.
 */
export async function probeDriversOf(flags: ProbeFlags): Promise<CommandResult> {
  requireWireProtocol(flags)
  return runProbeCommand(flags, async ({ reference, subject, profile, ...opened }) => {
    const { print, write, progress, signal, date, hasColours } = opened
    const supports = profile.capabilities.has.bind(profile.capabilities)
    const isUtc = subject.target.reported?.get('TimeZone') === 'UTC'
    const recorded = DRIVERS.map((name) => {
      const [recording, habits = {}] = [loadRecording(name), DRIVER_TRAITS[name]]
      const plan = buildRecordingPlan(recording, supports, isUtc ? undefined : habits.setsZone)
      return { name: recording.driver.name, plan, habits }
    })
    const drivers = await probeDrivers(recorded, {
      sides: { reference: reference.target, subject: subject.target, profile },
      oracle: differential,
      settings: { timeoutMs: TIMEOUT_MS, nowNs: clock.nowNs, nextScope, signal },
      onDriver: (driver, done) =>
        progress(`${done}/${recorded.length} drivers  ${driver}`, done === recorded.length),
    })
    const { name, version: serverVersion } = subject.target.facts
    const endpoint = { name, version: serverVersion, profile: profile.name }
    const report = { endpoint, reference: reference.target.facts.version, date, drivers }
    const claim = buildDriversClaim(report)
    const { document, result } = concludeProbe(buildDriversDocument(report), claim)
    write('html', () => probePage(document, formatBuild(readOwnBuild())))
    write('jsonFile', () => formatDriversJson(report))
    print(probeText(document, hasColours))
    return result
  })
}
