import type { ClientPrograms } from '../../src/execute/clients.js'
import { collectClientPrograms } from '../../src/runner/build-trial-settings.js'
import { WORKLOADS } from '../../src/runner/registry.js'

/** The client programs of all built-in workloads. */
export const PROGRAMS: ClientPrograms = collectClientPrograms(WORKLOADS)
