import { minimizeFolders } from '../../../commands/minimize/corpus-minimize.js'
import type { MinimizeFlags } from '../../../commands/minimize/minimize-task.js'
import { printSummary } from '../../../report/terminal/summary.js'

/** `goldeneye corpus minimize`. Returns the exit code. */
export async function runCorpusMinimizeCommand(
  folders: readonly string[],
  flags: MinimizeFlags,
): Promise<number> {
  return printSummary(await minimizeFolders(folders, flags), flags.json ? 'stderr' : 'stdout')
}
