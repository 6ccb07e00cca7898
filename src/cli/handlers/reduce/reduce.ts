import { reduceInput } from '../../../commands/reduce/reduce.js'
import type { CommandOptions } from '../../../commands/shared/options.js'
import { printSummary } from '../../../report/terminal/summary.js'

/** `goldeneye reduce`. If no case is printed, the reason is the result, so --quiet does not hide it. */
export async function runReduceCommand(
  word: string,
  flags: CommandOptions<'reduce'>,
): Promise<number> {
  const result = await reduceInput(word, flags)
  return flags.quiet && result.finding ? result.exitCode : printSummary(result, 'stderr')
}
