import { clock } from '../../../config/surroundings.js'
import type { GateCommand } from '../../../report/gate/record.js'
import { formatCommandLabel } from '../../../report/gate/shell-text.js'
import type { GateContext, GateListener } from '../context.js'
import type { ShellCommand } from './definition.js'
import { judgeShellCommand } from './judge.js'
import { expectJunitFile } from './junit-file.js'
import { OutputCapture } from './output.js'
import { runInProcessGroup } from './process-group.js'
import { createShellMasker } from './secrets.js'

/** Runs a user's own command, and records its exit code, output and JUnit results. */
export async function runShellCommand(
  command: ShellCommand,
  group: string,
  context: Pick<GateContext, 'env' | 'passwords' | 'seed'> & GateListener,
): Promise<GateCommand> {
  const { script, junitFile, timeoutMs } = command
  const mask = createShellMasker(command, context)
  const again = mask(script)
  context.onCommand(group, again)
  const expected = junitFile && { file: mask(junitFile), read: expectJunitFile(junitFile, mask) }
  const output = new OutputCapture(mask, context.onOutput)
  const startedMs = clock.nowMs()
  const result = await runInProcessGroup(script, {
    env: context.env,
    timeoutMs,
    onOutput: (text) => output.write(text),
  })
  const elapsedMs = clock.nowMs() - startedMs
  const junit = expected ? { file: expected.file, ...expected.read() } : undefined
  const { exitCode, reason } = judgeShellCommand(result, junit, timeoutMs)
  return {
    again,
    exitCode,
    elapsedMs,
    conclusion: `${formatCommandLabel(again)}: ${reason}`,
    shell: {
      seed: context.seed,
      exitCode: result.exitCode,
      signal: result.signal,
      output: output.finish(),
      junit,
    },
  }
}
