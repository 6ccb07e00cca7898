import type { GivenFlags } from '../../../../../src/cli/commands/flags.js'
import { runReplayCommand } from '../../../../../src/cli/commands/replay/replay.js'
import { readRun } from '../../../../../src/report/render.js'
import type { WindowOptions } from '../../../../../src/runner/replay/large-file.js'
import { writeFolder } from '../../../cases/import/inputs.js'

/** Replays a file or folder, by default against DuckDB, and returns the summary with the report's folder. */
export async function replayInput(
  path: string,
  flags: GivenFlags = {},
  windows: WindowOptions = {},
) {
  let folder = ''
  const onFolder = (name: string) => {
    folder = name
  }
  const defaults = {
    subject: 'duckdb',
    out: writeFolder({}),
    quiet: true,
    reduceBudget: '0',
    onFolder,
  }
  await runReplayCommand([path], { ...defaults, ...flags }, windows)
  return { ...readRun(folder), folder }
}
