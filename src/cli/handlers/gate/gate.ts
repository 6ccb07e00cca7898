import { type GateOptions, runReleaseGate } from '../../../commands/gate/gate.js'
import { printStderrLine } from '../../../report/terminal/lines.js'
import { printSummary } from '../../../report/terminal/summary.js'
import type { Subcommands } from '../../definitions/verb.js'

/** `goldeneye gate`. Returns the exit code. */
export async function runGateCommand(
  names: readonly string[],
  flags: GateOptions,
  subcommands: Subcommands,
): Promise<number> {
  const result = await runReleaseGate(names, flags, {
    subcommands,
    onCommand: (group, commandLine) => printStderrLine(`\n${group}: ${commandLine}`),
    onOutput: (text) => void process.stdout.write(text),
  })
  return printSummary(result)
}
