import { minimizeFolders } from '../../../api/minimize/corpus-minimize.js'
import type { MinimizeFlags } from '../../../api/minimize/minimize-task.js'
import { printSummary } from '../../../terminal/summary.js'

/** `goldeneye corpus minimize`. Returns the exit code. */
export async function runCorpusMinimizeCommand(
  folders: readonly string[],
  flags: MinimizeFlags,
): Promise<number> {
  return printSummary(await minimizeFolders(folders, flags), flags.json ? 'stderr' : 'stdout')
}
