import type { WindowOptions } from '../../../../src/commands/replay/files/large-file.js'
import { replayInputs } from '../../../../src/commands/replay/replay.js'
import type { CommandOptions } from '../../../../src/commands/shared/options.js'
import { readRun } from '../../../../src/report/render.js'
import { writeFolder } from '../../cases/import/inputs.js'

/** Replays a file or folder, by default against DuckDB, and returns the summary with the report's folder. */
export async function replayInput(
  path: string,
  flags: CommandOptions<'replay'> = {},
  windows: WindowOptions = {},
) {
  const defaults = {
    subject: 'duckdb',
    out: writeFolder({}),
    quiet: true,
    reduceBudget: '0',
  }
  const { report } = await replayInputs([path], { ...defaults, ...flags }, windows)
  const folder = report?.folder ?? ''
  return { ...readRun(folder), folder }
}
