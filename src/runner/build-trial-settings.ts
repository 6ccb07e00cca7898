import { clock, nextScope } from '../config/surroundings.js'
import type { Workload } from '../core/workload.js'
import type { TrialSettings } from '../execute/both-sides/trial-settings.js'
import type { ClientPrograms } from '../execute/clients.js'
import { listAllWorkloads } from './registry.js'

/** Builds the settings with this process's clock and scopes, and the client programs of all workloads. */
export function buildTrialSettings(timeoutMs: number, signal?: AbortSignal): TrialSettings {
  return {
    timeoutMs,
    signal,
    nowNs: clock.nowNs,
    nextScope,
    programs: collectClientPrograms(listAllWorkloads()),
  }
}

export function collectClientPrograms(workloads: readonly Workload[]): ClientPrograms {
  const all = workloads.flatMap((one) => [one, ...(one.atOnce ? [one.atOnce] : [])])
  return new Map(all.flatMap(({ programs = [] }) => programs.map((one) => [one.name, one])))
}
