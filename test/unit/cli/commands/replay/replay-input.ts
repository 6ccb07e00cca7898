import { replayInputs } from '../../../../../src/api/replay/replay.js'
import type { GivenFlags } from '../../../../../src/cli/commands/flags.js'
import { readRun } from '../../../../../src/report/render.js'
import type { WindowOptions } from '../../../../../src/runner/replay/large-file.js'
import { writeFolder } from '../../../cases/import/inputs.js'

/** Replays a file or folder, by default against DuckDB, and returns the summary with the report's folder. */
export async function replayInput(
  path: string,
  flags: GivenFlags = {},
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
