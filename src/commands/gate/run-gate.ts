import { clock } from '../../config/surroundings.js'
import { EXIT } from '../../core/exit-codes.js'
import {
  buildGateRecord,
  type GateCommand,
  type GateGroup,
  type GateRecord,
} from '../../report/gate/record.js'
import { pickWorstExitCode } from '../../report/gate/verdicts.js'
import { readOwnBuild } from '../../targets/processes/own-build.js'
import type { GateContext, GateListener } from './context.js'
import { runGoldeneyeCommand } from './goldeneye-command.js'
import type { CheckGroup } from './groups.js'
import { runShellCommand } from './shell/shell-command.js'

/** Runs the groups in order. A failure does not stop the gate, but a signal does. */
export async function runGate(
  groups: readonly CheckGroup[],
  context: GateContext & GateListener,
  images: GateRecord['images'],
): Promise<GateRecord> {
  const startedMs = clock.nowMs()
  const done: GateGroup[] = []
  for (const group of groups) {
    done.push(await runGroup(group, context))
    if (isInterrupted(done.at(-1)?.exitCode)) break
  }
  return buildGateRecord({
    ...readOwnBuild(),
    platform: `${process.platform} ${process.arch}, node ${process.version}`,
    startedAt: new Date(startedMs).toISOString(),
    elapsedMs: clock.nowMs() - startedMs,
    images,
    groups: done,
  })
}

async function runGroup(
  { name, commands }: CheckGroup,
  context: GateContext & GateListener,
): Promise<GateGroup> {
  const done: GateCommand[] = []
  for (const command of commands) {
    done.push(
      command.kind === 'shell'
        ? await runShellCommand(command, name, context)
        : await runGoldeneyeCommand(command, name, context),
    )
    if (isInterrupted(done.at(-1)?.exitCode)) break
  }
  return { name, exitCode: pickWorstExitCode(done.map(({ exitCode }) => exitCode)), commands: done }
}

function isInterrupted(exitCode = 0): boolean {
  return exitCode >= EXIT.interrupted
}
