import type { CorpusCaseResult } from '../../../commands/corpus/check-cases.js'
import { checkCorpus } from '../../../commands/corpus/corpus-check.js'
import type { CommandOptions } from '../../../commands/shared/options.js'
import { formatCount } from '../../../report/numbers.js'
import { printLine } from '../../../report/terminal/lines.js'

/** `goldeneye corpus check`. Returns the exit code. */
export async function runCorpusCheckCommand(
  names: readonly string[],
  flags: CommandOptions<'corpus check'>,
): Promise<number> {
  const { exitCode, results, caseCount } = await checkCorpus(names, flags)
  printLine(formatCheckTotals(results, caseCount))
  return exitCode
}

const RESULT_LABELS: readonly (readonly [CorpusCaseResult['kind'], string])[] = [
  ['differs', 'differ'],
  ['cannot-run', 'cannot run'],
  ['undecided', 'undecided'],
  ['left-out', 'skipped for this server'],
  ['known', 'known'],
  ['agrees', 'agree'],
]

/**
 * Formats counts such as `0 differ, 2 cannot run, 113 agree`, plus the cases not reached. `count`
 * is the total number of cases.
 */
export function formatCheckTotals(checked: readonly CorpusCaseResult[], count: number): string {
  const parts = RESULT_LABELS.flatMap(([kind, words]) => {
    const number = checked.filter((one) => one.kind === kind).length
    return number > 0 || kind === 'differs' || kind === 'agrees'
      ? [`${formatCount(number)} ${words}`]
      : []
  })
  const rest = count - checked.length
  return [...parts, ...(rest > 0 ? [`${formatCount(rest)} not reached`] : [])].join(', ')
}
