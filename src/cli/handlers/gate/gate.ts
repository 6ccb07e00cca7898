import { runReleaseGate } from '../../../commands/gate/gate.js'
import type { FlagsOf } from '../../../config/options/commands.js'
import { printStderrLine } from '../../../report/terminal/lines.js'
import { printSummary } from '../../../report/terminal/summary.js'

/** `goldeneye gate`. Returns the exit code. */
export async function runGateCommand(
  names: readonly string[],
  flags: FlagsOf<'gate'>,
): Promise<number> {
  const result = await runReleaseGate(names, flags, {
    onCommand: (group, commandLine) => printStderrLine(`\n${group}: ${commandLine}`),
    onOutput: (text) => void process.stdout.write(text),
  })
  return printSummary(result)
}
