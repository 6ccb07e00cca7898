import { type GateOptions, runReleaseGate } from '../../../api/gate/gate.js'
import { printStderrLine } from '../../../terminal/lines.js'
import { printSummary } from '../../../terminal/summary.js'
import type { Subcommands } from '../verbs/verb.js'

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
