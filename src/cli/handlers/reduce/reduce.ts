import { reduceInput } from '../../../commands/reduce/reduce.js'
import type { ReduceFlags } from '../../../commands/reduce/reduce-flags.js'
import { printSummary } from '../../../report/terminal/summary.js'

/** `goldeneye reduce`. If no case is printed, the reason is the result, so --quiet does not hide it. */
export async function runReduceCommand(word: string, flags: ReduceFlags): Promise<number> {
  const result = await reduceInput(word, flags)
  return flags.quiet && result.finding ? result.exitCode : printSummary(result, 'stderr')
}
