import { mergeRepairCommands } from '../../config/lake-storage.js'
import { getLoginTarget } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { LAUNCHER } from '../../core/launcher.js'
import type { FaultState } from '../../core/node-control.js'
import { EVENT_VERSION, type RunEvent } from '../../report/events.js'
import { createMasker } from '../../report/mask.js'
import { eventsOfType } from '../../report/summary.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import {
  describeFault,
  findRepairCommand,
  printRepairCommands,
} from '../../runner/open-targets/fault-journal.js'
import { lookUpRunState } from '../../runner/open-targets/own-run.js'
import { runCommand } from '../../targets/processes/user-command.js'
import { removeLeftoversOf } from '../clean/clean.js'
import { isRunComplete } from './resume.js'
import type { ResumedRun } from './resumed-run.js'
import type { RunRequest } from './run-request.js'

/** Runs the repair commands for the faults that a killed run left. Returns the request with the repairs added to its log. */
export async function repairFaults(request: RunRequest): Promise<RunRequest> {
  const { specs, search, resumed } = request
  if (!resumed) return request
  const { unrepaired } = resumed.summary
  const commands = mergeRepairCommands(specs)
  printRepairCommands(unrepaired, commands)
  const isAlive = listOwners(resumed).some((owner) => lookUpRunState(owner).kind === 'alive')
  if (isAlive || isRunComplete(resumed, search.durationMs)) return request
  const events: RunEvent[] = [...resumed.events]
  for (const fault of unrepaired) {
    const command = findRepairCommand(fault, commands)
    if (command === undefined || !(await runRepair(fault, command))) continue
    const envelope = { v: EVENT_VERSION, seq: events.length, t: events.at(-1)?.t ?? 0 } as const
    events.push({ ...envelope, type: 'incident', ...describeFault({ ...fault, isRepaired: true }) })
  }
  return { ...request, resumed: { ...resumed, events } }
}

async function runRepair({ node }: FaultState, command: string): Promise<boolean> {
  try {
    await runCommand(command)
    printStderrLine(`ran the repair command for ${node}`)
    return true
  } catch (error) {
    const mask = createMasker([process.env.PGPASSWORD ?? ''])
    printStderrLine(mask(`could not repair ${node}: ${(error as Error).message}`))
    return false
  }
}

/** Drops the schemas that earlier processes of a resumed run left on the subject. */
export async function removeLeftovers({ flags, specs, resumed }: RunRequest): Promise<void> {
  const owners = resumed ? listOwners(resumed) : []
  const hasServer = ['pg', 'quack'].includes(getLoginTarget(specs.subject).kind)
  const hasStorage = specs.subject.kind === 'ducklake' && specs.lakeStorage !== undefined
  if (owners.length === 0 || !(hasServer || hasStorage)) return
  try {
    await removeLeftoversOf(owners, flags)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    printStderrLine(`could not remove what the killed run left; use ${LAUNCHER} clean`)
  }
}

function listOwners({ events }: ResumedRun): readonly string[] {
  return eventsOfType(events, 'target-described').flatMap(({ owner }) => owner ?? [])
}
