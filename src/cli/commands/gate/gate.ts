import { type GateOptions, runReleaseGate } from '../../../api/gate/gate.js'
import { printStderrLine } from '../../../terminal/lines.js'
import { printSummary } from '../../../terminal/summary.js'
import { VERBS } from '../verbs/verbs.js'

/** `goldeneye gate`. Returns the exit code. */
export async function runGateCommand(
  names: readonly string[],
  flags: GateOptions,
): Promise<number> {
  const result = await runReleaseGate(names, flags, {
    subcommands: VERBS,
    onCommand: (group, commandLine) => printStderrLine(`\n${group}: ${commandLine}`),
    onOutput: (text) => void process.stdout.write(text),
  })
  return printSummary(result)
}
