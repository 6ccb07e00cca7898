import type { WindowOptions } from '../../../commands/replay/files/large-file.js'
import { type ReplayHooks, replayInputs } from '../../../commands/replay/replay.js'
import { inspectCase, validateInspectionFlags } from '../../../commands/replay/step/watches.js'
import type { CommandOptions } from '../../../commands/shared/options.js'

/** `goldeneye replay <file...>`. Returns the exit code. */
export async function runReplayCommand(
  words: readonly string[],
  flags: CommandOptions<'replay'>,
  windows: WindowOptions = {},
): Promise<number> {
  const { step = false, keep = false } = flags
  const prepareInspection: ReplayHooks['prepareInspection'] = (cases, specs) => {
    validateInspectionFlags(
      { step, keep },
      { cases, specs, isTerminal: process.stdin.isTTY === true },
    )
    return (one, run) => inspectCase(one, run, { step, keep, specs })
  }
  const options = step ? { reduceBudget: '0', ...flags, quiet: true } : flags
  const hooks = step || keep ? { ...windows, prepareInspection } : windows
  return (await replayInputs(words, options, hooks)).exitCode
}
